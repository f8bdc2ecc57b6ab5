/** What a computer that is always on does for its groups, and which one can be it. */
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Option } from '../../ui/toggle.tsx';
import './always-on-dialog.css';

export function AlwaysOnDialog({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog title={t.alwaysOn.title} onClose={onClose}>
      <p>{t.alwaysOn.words}</p>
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

/** Makes this computer one that is always on, or ends that. */
function AlwaysOnOption() {
  const { chooseSettings } = useActions();
  const settings = useChat((state) => state.app.settings);
  return (
    <Option
      checked={settings.alwaysOn === true}
      onChange={(alwaysOn) => chooseSettings({ ...settings, alwaysOn })}
      words={t.alwaysOn.switch}
      hint={t.online.steps.always.hint}
    />
  );
}
