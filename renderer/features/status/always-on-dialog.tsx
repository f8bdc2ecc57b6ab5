/** Explains how an always-on computer helps its groups, and which computers can serve as one. */
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import './always-on-dialog.css';

export function AlwaysOnDialog({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog title={t.alwaysOn.title} onClose={onClose}>
      <p>{t.alwaysOn.body}</p>
      <AlwaysOnOption />
      <dl className="always-on-others">
        {t.alwaysOn.others.map(({ what, how }) => (
          <div key={what}>
            <dt>{what}</dt>
            <dd>{how}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}

/** Toggles always-on mode for this computer. */
function AlwaysOnOption() {
  const { chooseSettings } = useActions();
  const settings = useChat((state) => state.app.settings);
  return (
    <ToggleField
      checked={settings.alwaysOn === true}
      onChange={(alwaysOn) => chooseSettings({ ...settings, alwaysOn })}
      label={t.alwaysOn.switch}
      hint={t.online.steps.always.hint}
    />
  );
}
