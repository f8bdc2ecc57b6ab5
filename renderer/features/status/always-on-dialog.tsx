/** Explains how an always-on computer helps its groups, and which computers can serve as one. */
import { t } from '../../../shared/i18n/texts.ts';
import { useSettings } from '../../hooks/use-settings.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import './always-on-dialog.css';

export function AlwaysOnDialog({ onClose }: { readonly onClose: () => void }) {
  const [settings, choose] = useSettings();
  return (
    <Dialog title={t.alwaysOn.title} onClose={onClose}>
      <p>{t.alwaysOn.body}</p>
      <ToggleField
        checked={settings.alwaysOn === true}
        onChange={(alwaysOn) => choose({ alwaysOn })}
        label={t.alwaysOn.switch}
        hint={t.online.steps.always.hint}
      />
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
