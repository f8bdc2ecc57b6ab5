/** Tells a new user who can read their messages and, when expanded, who can learn about their computer. */
import { t } from '../../../shared/i18n/texts.ts';
import './privacy-hint.css';

export function PrivacyHint({ words }: { readonly words: string }) {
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
