/** What a `Conversation` reads from its peer, and from the group's settings. */
import type { PeerStatus } from '../../../../shared/model.ts';
import { personOf } from '../../../../shared/persons.ts';
import { pendingOrderOf } from '../../../../shared/view/pending-order.ts';
import { wallNow } from '../../clock.ts';
import type { ClockOffsets } from '../clock-offsets.ts';
import type { ConversationDeps } from '../conversation.ts';
import { ownMemberOf } from '../group-card.ts';
import type { PeerHandle } from '../peer-handle.ts';
import type { GroupSettings } from '../settings-schema.ts';

interface SessionFacts {
  readonly clockOffsets: ClockOffsets;
  readonly lastStatus: PeerStatus | null;
  readonly settings: GroupSettings | null;
}

export function logSourceOf(
  peer: PeerHandle,
  session: SessionFacts,
): Pick<
  ConversationDeps,
  'clocks' | 'commit' | 'isAdmin' | 'joined' | 'order' | 'personOf' | 'read'
> {
  const status = (): PeerStatus => session.lastStatus ?? peer.status();
  return {
    commit: peer.status().commit,
    joined: () => ownMemberOf(peer.status())?.joined ?? null,
    order: () => pendingOrderOf(status()),
    personOf: (device) => personOf(device, status().members),
    isAdmin: (who) => {
      const { members } = peer.status();
      return members.some(({ admin, key }) => admin === true && personOf(key, members) === who);
    },
    clocks: () => session.clockOffsets.update(peer.latestInstance.clocks),
    read: async (from) => {
      const instance = await peer.whenRunning();
      return {
        packed: await instance.history.packedEntries(from),
        decided: instance.decisionsFrom(from),
        clocks: session.clockOffsets.update(instance.clocks),
      };
    },
  };
}

export function readMarksOf(
  session: SessionFacts,
): Pick<
  ConversationDeps,
  'activeAt' | 'joinedAt' | 'readPending' | 'readTo' | 'sentElsewhere' | 'topicReadState'
> {
  const { activeAt, readPending, readTo = null } = session.settings ?? {};
  return {
    activeAt,
    readPending,
    readTo,
    joinedAt: () => session.settings?.joinedAt ?? wallNow(),
    sentElsewhere: () => session.settings?.lastSentElsewhere,
    topicReadState: () => {
      const { muted = [], readIn = {} } = session.settings ?? {};
      return { topics: session.lastStatus?.topics?.map(({ id }) => id) ?? [], readIn, muted };
    },
  };
}
