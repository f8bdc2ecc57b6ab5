/** The reactions below a message. A click toggles the user's own reaction. */
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import type { EmojiReaction } from '../../../shared/view/row.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { authorName, canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import '../emoji/reactions.css';
import type { PeerStatus } from '../../../shared/status/peer.ts';

/** More people than this are counted, not named. */
const NAMED_MAX = 12;

export function Reactions(props: {
  readonly messageId: MessageId;
  readonly reactions: readonly EmojiReaction[];
  readonly selfPerson: PersonKey;
  /** Whether the buttons are in the tab order. */
  readonly isTabbable: boolean;
}) {
  const { isTabbable, messageId, reactions, selfPerson } = props;
  const { react } = useActions();
  const status = useChat((state) => state.status);
  const isDisabled = !canSendToGroup(status);
  return (
    <ul className="reactions" aria-label={t.message.reactions}>
      {reactions.map(({ by, emoji }) => {
        const names = namesOf(status, by, selfPerson);
        const isOwn = by.includes(selfPerson);
        return (
          <li key={emoji}>
            <button
              type="button"
              className="reaction"
              tabIndex={isTabbable ? 0 : -1}
              aria-pressed={isOwn}
              title={names}
              disabled={isDisabled}
              onClick={() => void react({ message: messageId, emoji, isOn: !isOwn })}
            >
              <span className="reaction-emoji">{emoji}</span> {by.length}
              <span className="sr-only"> {t.message.reactedAloud(names)}</span>
            </button>
          </li>
        );
      })}
    </ul>
  );
}

/** “Ann, Ben and you”. */
function namesOf(
  status: PeerStatus | null,
  by: readonly PersonKey[],
  selfPerson: PersonKey,
): string {
  const others = by.filter((key) => key !== selfPerson).map((key) => authorName(status, key));
  const named = others.slice(0, NAMED_MAX);
  const more = others.length - named.length;
  return t.and([
    ...named,
    ...(more > 0 ? [t.message.moreNames(more)] : []),
    ...(by.includes(selfPerson) ? [t.common.you] : []),
  ]);
}
