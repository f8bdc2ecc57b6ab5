/** A text to send to a member through another channel. A phone offers its share sheet; else the text is copied and shown. */
import { Check, Copy, Share2 } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';

export function NoteToSend(props: {
  readonly by: string;
  readonly words: string;
  readonly text: string;
}) {
  const { by, text, words } = props;
  const { copyText } = useActions();
  const [isCopied, setCopied] = useState<boolean | null>(null);
  const canShare = useIsTouch() && 'share' in navigator;
  const Icon = canShare ? Share2 : isCopied === true ? Check : Copy;
  const copy = (): Promise<void> => copyText({ text }).then(setCopied);
  const share = (): Promise<void> =>
    navigator
      .share({ text })
      .catch(({ name }: Error) => (name === 'AbortError' ? undefined : copy()));
  return (
    <div className="joining-note">
      <button type="button" className="button" onClick={() => void (canShare ? share() : copy())}>
        <Icon size={16} aria-hidden />
        {words}
      </button>
      <div role="status">
        {isCopied !== null && (
          <>
            <p>
              {isCopied && `${t.words.copied}. `}
              {t.joining.sendNote(by)}
            </p>
            <blockquote>{text}</blockquote>
          </>
        )}
      </div>
    </div>
  );
}
