/** Says that the club is moving, that a further group can follow it, or that its server has been gone for a day. */
import { Server, ServerOff } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { relayName } from '../../../shared/mailbox/relay-text.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useMinute } from '../../hooks/use-today.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';

export function ClubServerNotice() {
  const { openDialog } = useActions();
  const now = useMinute();
  const move = useChat(({ app }) => selectedGroup(app)?.clubMove);
  const isPage = useChat(({ app }) => app.capabilities.relays === 'club');
  const seenAt = useChat(({ status }) => status?.mailbox?.serverSeenAt) ?? now;
  const leftBehind = useChat(groupLeftBehind);
  if (move === 'running' || move === 'refused')
    return (
      <NoticeBanner kind="club-server" Icon={Server} role="status">
        <p>{t.club.move[move]}</p>
      </NoticeBanner>
    );
  if (leftBehind?.relayToFollow !== undefined)
    return <FollowOffer group={leftBehind} relay={leftBehind.relayToFollow} />;
  if (now - seenAt < DAY_MS) return null;
  return (
    <NoticeBanner kind="club-server" Icon={ServerOff} role="status">
      <p>
        {t.club.lost.since} {isPage ? t.club.lost.inPage : t.club.lost.inApp}
      </p>
      {isPage && (
        <Button onClick={() => openDialog({ kind: 'backup' })}>{t.club.lost.button}</Button>
      )}
    </NoticeBanner>
  );
}

/** The selected group if it can follow its club; in a group on the new server, one that can and is not archived. */
function groupLeftBehind({ app, status }: ChatState): GroupCard | undefined {
  return app.groups.find(
    ({ isArchived, ref, relayToFollow }) =>
      relayToFollow !== undefined &&
      (ref === app.selected ||
        (isArchived !== true && relayUrlsOf(status).includes(relayToFollow))),
  );
}

function FollowOffer({ group, relay }: { readonly group: GroupCard; readonly relay: string }) {
  const { chooseRelays, selectGroup } = useActions();
  const { isBusy, problem, run } = useCommand();
  const name = sanitizeLine(group.name);
  const follow = () =>
    run(
      () => chooseRelays({ group: group.ref, customUrls: relay }),
      () => void selectGroup({ group: group.ref }),
    );
  return (
    <NoticeBanner kind="club-server" Icon={Server} role="status">
      <p>{problem ?? t.club.move.leftBehind(name, relayName(relay))}</p>
      <Button aria-disabled={isBusy} onClick={() => void follow()}>
        {t.club.move.follow(name)}
      </Button>
    </NoticeBanner>
  );
}
