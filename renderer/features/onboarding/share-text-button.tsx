/** A text to send to a member through another channel. A phone offers its share sheet; else the text is copied and shown. */
import { t } from '../../../shared/i18n/texts.ts';
import { useShare } from '../../hooks/use-share.ts';
import { Button } from '../../ui/button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';

export function ShareTextButton(props: {
  readonly recipientName: string;
  readonly label: string;
  readonly text: string;
}) {
  const { recipientName, text, label } = props;
  const { Icon, isCopied, share } = useShare(useIsTouch() && 'share' in navigator);
  return (
    <div className="joining-note">
      <Button onClick={() => void share({ text })}>
        <Icon size={16} aria-hidden />
        {label}
      </Button>
      <div role="status">
        {isCopied !== null && (
          <>
            <p>
              {isCopied && `${t.common.copied}. `}
              {t.joining.sendNote(recipientName)}
            </p>
            <blockquote>{text}</blockquote>
          </>
        )}
      </div>
    </div>
  );
}
