/** One-line quote of the message being replied to. A click jumps to it. */
import { CornerUpLeft } from 'lucide-react';
import { useEffect, useEffectEvent } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { rowAsText } from '../../../shared/i18n/row-text.ts';
import { withLabels } from '../../../shared/mentions.ts';
import { concealmentOf } from '../../../shared/view/concealment.ts';
import { messageById } from '../../store/conversation/references.ts';
import { isText, type ShownMessage, type ShownText } from '../../store/conversation/rows.ts';
import { authorName, selectBlocks, senderName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { PreviewLine } from '../../text/preview-line.tsx';
import './quote.css';

export function Quote(props: {
  readonly id: MessageId;
  /** Whether the quote is in the tab order; if not, it is reached through its message. */
  readonly isTabbable: boolean;
}) {
  const { id, isTabbable } = props;
  const { goToMessage } = useActions();
  const message = useExcerptedMessage(id);
  const name = useChat(({ status }) => (message ? senderName(status, message) : ''));
  const isLoaded = message !== null && message !== undefined;
  return (
    <button
      type="button"
      className="quote"
      tabIndex={isTabbable ? 0 : -1}
      title={isLoaded ? t.message.show : undefined}
      onClick={() => goToMessage(id)}
    >
      <CornerUpLeft size={12} aria-hidden />
      {isLoaded && (
        <>
          <span className="sr-only">{t.message.answersAloud} </span>
          <bdi className="quote-author truncate">{name}</bdi>
        </>
      )}
      <QuotedText message={message} />
    </button>
  );
}

/** A message as any other place than its own row may show it. */
type ExcerptedMessage =
  | ShownMessage
  | { readonly author: PersonKey; readonly content: { readonly kind: 'blocked' } };

/** Like {@link useMessage}, for a quote, a pin or a title. A blocked member's message comes without its content. */
export function useExcerptedMessage(id: MessageId): ExcerptedMessage | null | undefined {
  const message = useMessage(id);
  const isBlocked = useChat(
    (chat) => message && concealmentOf(message, selectBlocks(chat)) === 'blocked',
  );
  return message && isBlocked === true
    ? { author: message.author, content: { kind: 'blocked' } }
    : message;
}

/** Looks up a message for its own row or dialog, loading it if needed; null if this peer lacks it, undefined while loading. */
export function useMessage(id: MessageId): ShownMessage | null | undefined {
  const { ensureMessageLoaded } = useActions();
  const message = useChat(useShallow((state) => messageById(state, id)));
  const isUnknown = message === undefined;
  useEffect(() => {
    if (isUnknown) ensureMessageLoaded(id);
  }, [id, isUnknown, ensureMessageLoaded]);
  return message;
}

/**
 * The message that a dialog shows; null while it loads. Calls `onGone` once the message is deleted or hidden, or its content no
 * longer passes `isSupported`.
 */
export function useTextMessage(
  id: MessageId,
  isSupported: (content: ShownText['content']) => boolean,
  onGone: () => void,
): ShownText | null {
  const row = useMessage(id);
  const message = row && isText(row) ? row : null;
  const isGone = row !== undefined && (message === null || !isSupported(message.content));
  const notify = useEffectEvent(onGone);
  useEffect(() => {
    if (isGone) notify();
  }, [isGone]);
  return message;
}

function QuotedText({ message }: { readonly message: ExcerptedMessage | null | undefined }) {
  const text = useChat(({ status }) => (message ? quotedTextOf(status, message) : ''));
  const className = 'quote-text truncate';
  if (!message)
    return <bdi className={className}>{message === null ? t.message.notHere : '…'}</bdi>;
  if (message.content.kind !== 'text') return <bdi className={className}>{text}</bdi>;
  return <PreviewLine className={className} text={text} />;
}

function quotedTextOf(status: PeerStatus | null, { content }: ExcerptedMessage): string {
  if (content.kind === 'blocked') return t.direct.blocking.folded;
  const text = rowAsText(content, (who) => authorName(status, who));
  return content.kind === 'text' ? withLabels({ ...content, text }, status?.members ?? []) : text;
}
