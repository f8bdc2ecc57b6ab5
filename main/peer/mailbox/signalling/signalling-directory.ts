/** What signalling needs to know of its group. */
import type { MailDevice } from '../../../../shared/mailbox/directory.ts';
import { isInviteUsable } from '../../../../shared/model.ts';
import { wallNow } from '../../../util/clock.ts';
import type { ParsedInviteLink } from '../../keys/invite.ts';
import type { ServiceParts } from '../../services/parts.ts';
import { type Rendezvous, rendezvousOf } from '../joining/join-request.ts';
import type { MailTopology } from '../mail-topology.ts';
import { memberTagOf } from './signals.ts';

/** Only this many invites are watched: the newest ones. */
const INVITES_MAX = 64;

export type DeviceMailKeys = Pick<MailDevice, 'box' | 'nostr'>;

export interface SignallingDirectory {
  readonly relays: () => readonly string[];
  /** Null until this peer has a group. */
  readonly memberTag: () => string | null;
  /** The invite of a peer that has no group yet. */
  readonly ownInvite: () => Rendezvous | null;
  /** The invites with which a browser could join now. */
  readonly openInvites: () => readonly Rendezvous[];
  /** The devices of the other current members. */
  readonly members: () => readonly DeviceMailKeys[];
  /** The `members` that are not browsers. */
  readonly computers: () => readonly DeviceMailKeys[];
  /** This computer's place among those that are online together, from 0. The leader is first. */
  readonly answerOrder: () => { readonly place: number; readonly of: number };
}

export interface DirectoryDeps extends Pick<ServiceParts, 'group' | 'memberDescriber' | 'status'> {
  readonly parsedLink: ParsedInviteLink | null;
  readonly topology: MailTopology;
}

export function directoryOf(deps: DirectoryDeps): SignallingDirectory {
  const { group, parsedLink, memberDescriber, topology, status } = deps;
  const computers = (): readonly MailDevice[] =>
    topology.otherDevices.filter(({ member }) => !memberDescriber.isBrowser(member.key));
  return {
    relays: () => (group.knownGroup === null ? (parsedLink?.relays ?? []) : topology.relays),
    memberTag: () => (group.knownGroup === null ? null : memberTagOf(group.knownGroup.id)),
    ownInvite: () =>
      group.knownGroup === null && parsedLink !== null
        ? rendezvousOf(parsedLink.groupId, parsedLink.bearerInvite.invite.key)
        : null,
    openInvites: () => {
      const { knownGroup, roster } = group;
      if (knownGroup === null) return [];
      return [...roster.invites.values()]
        .filter(
          (candidate) =>
            isInviteUsable(candidate, wallNow()) && roster.isAuthorised(candidate.maker),
        )
        .slice(-INVITES_MAX)
        .map(({ key }) => rendezvousOf(knownGroup.id, key));
    },
    members: () => topology.otherDevices,
    computers,
    answerOrder: () => {
      const { id, key, leader, peers } = status.current();
      const computerKeys = new Set(computers().map(({ member }) => member.key));
      const online = peers.filter((peer) => peer.connected && computerKeys.has(peer.key));
      const before = online.filter((peer) => peer.id === leader || peer.key < key);
      return { place: leader === id ? 0 : before.length, of: online.length + 1 };
    },
  };
}
