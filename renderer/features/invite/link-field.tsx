/** An invite link in one line, however long it is. Focusing it selects all of it. */
import { t } from '../../../shared/i18n/texts.ts';

export function LinkField(props: {
  readonly link: string;
  /** The link is about to be replaced, so it must not be copied. */
  readonly isHeldBack: boolean;
  readonly onCopy: () => void;
}) {
  return (
    <input
      className="field-input mono"
      aria-label={t.invite.link}
      readOnly
      disabled={props.isHeldBack}
      value={props.link}
      onFocus={(event) => event.target.select()}
      onCopy={props.onCopy}
    />
  );
}
