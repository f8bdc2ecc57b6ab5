/** Tells a newcomer who can read their messages, and after a click who learns of their computer. */
import { t } from '../../../shared/i18n/texts.ts';
import './privacy-note.css';

export function WhoSeesWhat({ words }: { readonly words: string }) {
  return (
    <div className="field-hint who-sees-what">
      <p>{t.invitation.private}</p>
      <details>
        <summary>{t.invitation.whoSees}</summary>
        <p>{words}</p>
      </details>
    </div>
  );
}
