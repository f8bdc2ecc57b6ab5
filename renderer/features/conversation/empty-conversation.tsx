/** Empty state for a conversation without messages. It is laid out above the system notes, not over them. */
import { UserPlus } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ChatState } from '../../store/chat-state.ts';
import type { ConversationState } from '../../store/conversation/conversation.ts';
import { rowAt, totalRowCount } from '../../store/conversation/rows.ts';
import { groupTitle, removerName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isCommandEnabled } from '../../store/ui-commands.ts';
import { Button } from '../../ui/button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { useInvitationsToSelectedGroup } from '../contacts/invitation-slots.tsx';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { humansOf } from '../../../shared/mailbox/server-member.ts';

/** Maximum number of system rows beside which the empty state is shown; more would fill the screen. */
const SYSTEM_ROWS_MAX = 12;
const INVITED_NAMES_MAX = 5;

export function EmptyConversation({ conversation }: { readonly conversation: ConversationState }) {
  const { run } = useActions();
  const hasOthers = useChat(hasOtherMembers);
  const partner = useChat((state) =>
    state.status?.direct === undefined ? null : groupTitle(state),
  );
  const invited = useInvitationsToSelectedGroup().map(({ to }) => sanitizeLine(to.name));
  const isHealing = useChat(({ status }) => status?.healing === 'fetching');
  const isRemoved = useChat(({ status }) => status !== null && removerName(status) !== null);
  if (isHealing || isRemoved || !isEmpty(conversation)) return null;
  if (partner !== null) {
    return (
      <div className="list-empty">
        <h2>{t.direct.empty.title(partner)}</h2>
        <p>{t.direct.empty.body}</p>
      </div>
    );
  }
  const texts = hasOthers ? t.conversation.empty : t.conversation.emptyAlone;
  const isAwaiting = !hasOthers && invited.length > 0;
  const named = invited.slice(0, INVITED_NAMES_MAX);
  return (
    <div className="list-empty">
      <h2>{texts.title}</h2>
      <p>
        {isAwaiting
          ? t.conversation.emptyAlone.invited(named, invited.length - named.length)
          : texts.body}
      </p>
      <Button look={hasOthers || isAwaiting ? 'plain' : 'primary'} onClick={() => run('invite')}>
        <UserPlus size={16} aria-hidden />
        {t.invite.title}
      </Button>
    </div>
  );
}

/** On touch screens, shows an Invite button until a second person joins; otherwise Invite is only in the header's menu. */
export function InviteBar({ conversation }: { readonly conversation: ConversationState }) {
  const { run } = useActions();
  const isTouch = useIsTouch();
  const isOffered = useChat(
    (state) =>
      state.status !== null && !hasOtherMembers(state) && isCommandEnabled(state, 'invite'),
  );
  if (!isTouch || !isOffered || isEmpty(conversation)) return null;
  return (
    <div className="invite-bar">
      <Button look="soft" onClick={() => run('invite')}>
        <UserPlus size={16} aria-hidden />
        {t.invite.title}
      </Button>
    </div>
  );
}

function hasOtherMembers({ status }: ChatState): boolean {
  return status !== null && humansOf(status).length > 1;
}

function isEmpty(conversation: ConversationState): boolean {
  const total = totalRowCount(conversation);
  if (total > SYSTEM_ROWS_MAX) return false;
  const rows = Array.from({ length: total }, (_, i) => rowAt(conversation, i + 1));
  return rows.every(({ kind }) => kind === 'system');
}
