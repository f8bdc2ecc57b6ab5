/** Builds the mailbox's part of a peer's status. */
import { hasFeature, LIMITATION } from '../../../shared/features.ts';
import type { MailDevice } from '../../../shared/mailbox/directory.ts';
import { isFormerMember } from '../../../shared/model.ts';
import {
  isRelayUnavailable,
  type MailboxStatus,
  type RelayStatus,
} from '../../../shared/status/mailbox.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import type { RunningMailbox } from './running-mailbox.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';
import { areClubRelays } from '../../../shared/mailbox/club-server.ts';

const SILENCE_MS = 60 * DAY_MS;

interface StatusSources extends Pick<
  GroupParts,
  'directories' | 'group' | 'onlinePeers' | 'status'
> {
  readonly mailStore: MailStore;
  readonly topology: MailTopology;
  /** See `MailTopology.absent`. */
  readonly absent: readonly MailDevice[];
  readonly running: RunningMailbox | null;
  readonly isOn: boolean;
  readonly isParticipating: boolean;
  readonly isFetching: boolean;
  readonly unposted: number;
  readonly reposting: number;
  readonly unwelcomed: number;
}

export function mailboxStatusOf(sources: StatusSources): MailboxStatus {
  const { isFetching, isOn, running, mailStore, isParticipating, topology, unposted, unwelcomed } =
    sources;
  const { joining, withoutQuorumSince } = mailStore.data;
  const urls = isOn ? topology.relays : (joining?.relays ?? []);
  const markReplaced = (relay: RelayStatus): RelayStatus =>
    urls.includes(relay.url) ? relay : { ...relay, isReplaced: true };
  const transfers = running?.transfers.status;
  const choice = topology.fileServerChoice;
  const connecting = urls.map((url) => ({ url, state: 'connecting' }) as const);
  const relays = isParticipating ? (running?.relays.map(markReplaced) ?? connecting) : [];
  const mayAnswer = relays.some((relay) => relay.state === 'connecting' || relay.state === 'ok');
  const mayLackExpiredMail =
    running?.joiner?.hasMissedWelcome === true ||
    mailStore.machine.mayLackExpiredMail(sources.absent, wallNow());
  const hasJustReturned = isOn && mayAnswer && mailStore.machine.hasJustReturned(wallNow());
  return {
    state: !isParticipating ? 'opted-out' : isOn ? 'on' : 'joining',
    relays,
    unreachable: topology.unreachable,
    ...transfers,
    unposted: isParticipating ? unposted + (transfers?.unposted ?? 0) : 0,
    ...(isParticipating && sources.reposting > 0 && { reposting: sources.reposting }),
    ...(isParticipating && unwelcomed > 0 && { unwelcomed }),
    ...(choice !== null && { fileServers: choice.servers }),
    ...(mayLackExpiredMail && { mayLackExpiredMail }),
    ...(hasJustReturned && { hasJustReturned }),
    ...(isFetching && mayAnswer && { isFetching: true }),
    ...(phonesNeedComputer(sources) && { phonesNeedComputer: true }),
    ...(withoutQuorumSince !== null && { withoutQuorumSince }),
    ...lostServerOf(relays, mailStore),
    ...roomStatusOf(sources),
    ...joinStatusOf(sources),
  };
}

function lostServerOf(
  relays: readonly RelayStatus[],
  { machine }: MailStore,
): Pick<MailboxStatus, 'serverSeenAt'> {
  const isLost = areClubRelays(relays.map(({ url }) => url)) && relays.every(isRelayUnavailable);
  // Rounded, because a connected member counts as a contact too, and the status would change with every turn.
  const serverSeenAt = machine.lastContactAt - (machine.lastContactAt % 60_000);
  return isLost && serverSeenAt > 0 ? { serverSeenAt } : {};
}

function roomStatusOf(sources: StatusSources): Pick<MailboxStatus, 'isFull' | 'silentSince'> {
  const { absent, directories, group, isFetching, isOn, mailStore } = sources;
  const { joining, members } = mailStore.data;
  const isFull = isOn
    ? directories.mail.isFull(group.roster)
    : joining?.isRefused && joining.isFull;
  // Silence counts only from when this device could read mail, and only once it has read what is waiting.
  const readsSince = directories.mail.deviceOf(group.self)?.publishedAt ?? Infinity;
  const silent = (isFetching ? [] : absent).flatMap(({ member: { key }, publishedAt }) => {
    const since = Math.max(members[key]?.heardAt ?? 0, publishedAt, readsSince);
    return wallNow() - since > SILENCE_MS ? [[key, since] as const] : [];
  });
  return {
    ...(isFull === true && { isFull }),
    ...(silent.length > 0 && { silentSince: Object.fromEntries(silent) }),
  };
}

/** True if some member's browser can't send pushes itself. The source is the member's HELLO, or its newest letter if it is offline. */
function phonesNeedComputer({ onlinePeers, mailStore, status }: StatusSources): boolean {
  const members = status.members().filter((member) => !isFormerMember(member));
  return members.some(({ features = 0, key, learner }) => {
    if (learner !== true) return false;
    if (onlinePeers.hasAnnouncedLearner(key)) return hasFeature(features, LIMITATION.noPush);
    const { letterAt = 0, push } = mailStore.data.members[key] ?? {};
    return letterAt > 0 && push?.canPush !== true;
  });
}

function joinStatusOf({ isOn, running, mailStore }: StatusSources): Partial<MailboxStatus> {
  const { joining } = mailStore.data;
  const { isUnanswered, otherGreetings = [], willNotify } = running?.joiner ?? {};
  return {
    ...(!isOn && joining?.isRefused === true && { isRequestRefused: true }),
    ...(!isOn && joining?.notified && { notified: joining.notified }),
    ...(willNotify === true && { willNotify }),
    ...(isUnanswered === true && { isUnanswered: true }),
    ...(otherGreetings.length > 0 && { otherGreetings }),
    ...(!isOn && { isRequestPosted: (joining?.requestedAt ?? 0) > 0 }),
  };
}
