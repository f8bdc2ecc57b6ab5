/** The app's dialog in which the user picks the window or screen to show. A browser has its own. */
import { AppWindow } from 'lucide-react';
import { callTexts } from '../../../shared/i18n/call-texts.ts';
import type { ScreenSource } from '../../../shared/ipc/calls.ts';
import { Dialog } from '../../ui/dialog.tsx';

export function ScreenPicker(props: {
  readonly sources: readonly ScreenSource[];
  readonly onPick: (id: string) => void;
  readonly onClose: () => void;
}) {
  return (
    <Dialog title={callTexts().whichScreen} onClose={props.onClose}>
      <ul className="call-sources">
        {props.sources.map(({ id, name, preview }) => (
          <li key={id}>
            <button
              type="button"
              title={name}
              // The second half of a double click on the button below the dialog is no choice.
              onClick={({ detail }) => detail < 2 && props.onPick(id)}
            >
              {preview === '' ? <AppWindow aria-hidden /> : <img src={preview} alt="" />}
              <bdi>{name}</bdi>
            </button>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
