/** The line above the first detached message: it says why earlier messages are missing. */
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import './history-gap-line.css';

export function HistoryGapLine() {
  const words = useChat(({ status }) => {
    const fraction = status?.mailbox?.historyFraction;
    if (fraction !== undefined) return t.conversation.earlierLoading(Math.floor(100 * fraction));
    const progress = status?.progress ?? null;
    if (progress === null) return t.conversation.earlierMissing;
    const share = Math.min(1, progress.at / Math.max(1, progress.target));
    return t.conversation.earlierLoading(Math.floor(100 * share));
  });
  return (
    <div className="divider divider-history-gap" role="note" aria-label={words}>
      <span>{words}</span>
    </div>
  );
}
