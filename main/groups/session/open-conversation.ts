/** Opens a session's `Conversation` on its peer's log. */
import { personKeyOf, personOf, selfMemberOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { pendingOrderOf } from '../../../shared/view/pending-order.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { Conversation, type ConversationDeps } from '../conversation/conversation.ts';
import type { PeerWithGroup } from '../opener/group-opener.ts';
import type { SessionContext } from '../session-context.ts';
import type { SessionParts } from './peer-event-handler.ts';

export function openConversation(
  context: SessionContext,
  { readTracker }: SessionParts,
  { onFailed, origin, peerHandle, selfPerson, wasTruncated }: PeerWithGroup,
  { listener, views }: Pick<ConversationDeps, 'listener' | 'views'>,
): Conversation {
  const first = peerHandle.status();
  const status = (): PeerStatus => context.lastStatus ?? first;
  return new Conversation({
    listener,
    onFailed,
    selfPerson,
    views,
    folder: context.settingsStore.folderOf(context.ref),
    origin: bytesOfHex(origin),
    wasTruncated,
    holes: first.holes,
    readState: readTracker.storedState(),
    commit: first.commit,
    admissionSeq: () => selfMemberOf(context.currentStatus ?? first)?.joinSeq ?? null,
    order: () => pendingOrderOf(status()),
    personOf: (device) => personOf(device, status().members),
    isPermitted: (message) => peerHandle.memory.history.isPermitted(message),
    isAdmin: (person) => status().members.some((one) => one.admin && personKeyOf(one) === person),
    topics: () => status().topics ?? [],
    isBehind: () => context.mayBeBehind,
    clocks: () => rememberClocks(context, peerHandle.memory.clocks),
    read: async (from) => {
      const instance = await peerHandle.whenRunning();
      return {
        packed: await instance.history.packedEntries(from),
        rulings: instance.rulingsFrom(from),
        clocks: rememberClocks(context, instance.clocks),
      };
    },
  });
}

/** Saves the peer's current measurements, and returns them together with the earlier ones: the author of an old message may be offline now. */
function rememberClocks(context: SessionContext, { ahead, now }: Clocks): Clocks {
  const known = { ...context.groupSettings?.clocks, ...ahead };
  const clocks = Object.fromEntries(Object.entries(known).filter(([, offset]) => offset !== 0));
  context.updateSettingsLater({ clocks });
  return { now, ahead: known };
}
