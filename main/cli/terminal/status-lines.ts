/** Formats a peer's status for the terminal. Members' names are untrusted. */
import type { MemberDevice, PeerId, PeerKey, Takeover } from '../../../shared/model.ts';
import { defaultNameOf, displayNamesOf, plainName } from '../../../shared/names.ts';
import { newerMembersOf, olderMembersOf } from '../../../shared/protocol-number.ts';
import { type QuorumView, statusQuorumOf } from '../../../shared/quorum-view.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { dhtKeyOf, formatAddress, parseAddressList } from '../../util/addresses.ts';

export const SERVER_REMOVED =
  'an admin has removed this server from its group. It goes on serving the page and the mail, but can neither read nor invite';

/** The lines of `/status`: the leader, the quorum and the voters. */
export function statusLines(status: PeerStatus): readonly string[] {
  const { id, role, leader, epoch, voters, commit, pendingCount } = status;
  const labelOf = peerLabeller(status);
  const lead = leader === null ? 'nobody leads' : `peer ${labelOf(leader)} leads`;
  return [
    `peer ${id}, ${role}; ${lead}; epoch ${epoch[0]}; ${quorumOf(status)}`,
    `final up to ${commit}, ${pendingCount} waiting; voters: ${voters.map(labelOf).join(', ') || 'none yet'}`,
    ...(status.takeover === undefined ? [] : [takeoverLine(status.takeover, labelOf)]),
    ...updateLines(status, labelOf),
    ...unconfirmedLines(status),
    ...(status.diverged
      ? ['this peer has stopped: its history differs; /use-group-order repairs it']
      : []),
  ];
}

/** Empty unless a device waits for a confirmation of the members. */
export function unconfirmedLines({ members, unconfirmed }: PeerStatus): readonly string[] {
  const ids = members.flatMap(({ id, key }) => (unconfirmed?.devices.includes(key) ? id : []));
  if (unconfirmed === undefined) return [];
  const next =
    unconfirmed.confirmedBy.length > 0
      ? 'an admin has confirmed the members, see'
      : 'if no member gives it back, see';
  return [
    `peer ${ids.join(', ')} exchanges no messages, because its damaged history may lack a removal; ${next} /confirm`,
  ];
}

/** The address to tell others, and this peer's other ones. Empty if it has none. */
export function addressLines({ key, members }: PeerStatus): readonly string[] {
  const [best, ...others] = seedAddresses(members.find((own) => own.key === key)?.address ?? '');
  if (best === undefined) return [];
  return [`your address is ${best}${others.length === 0 ? '' : `; also ${others.join(', ')}`}`];
}

/** The items of an advertised address that a person can give to `--seed`, best first. */
export function seedAddresses(advertised: string): readonly string[] {
  return parseAddressList(advertised)
    .filter((address) => dhtKeyOf(address) === null)
    .map(formatAddress);
}

function takeoverLine({ at, id }: Takeover, labelOf: (id: PeerId) => string): string {
  const when =
    at === null
      ? 'once it has been a voter for long enough'
      : `at ${new Date(at).toLocaleTimeString('en-GB', { timeStyle: 'short' })}`;
  return `peer ${labelOf(id)} has a higher id but is new: it takes over ${when}`;
}

/** The lines of `/peers`: connection state, round-trip time, phi and commit index of each other peer. */
export function peerLines(status: PeerStatus): readonly string[] {
  if (status.peers.length === 0) return ['no other peer was met yet'];
  const labelOf = peerLabeller(status);
  return status.peers.map(({ id, key, connected, suspected, phi, rttMs, commit }) => {
    const name = labelOf(id);
    const member = status.members.find((device) => device.key === key);
    if (member?.departed === true && !connected) return `${name}: has left for good`;
    const link = connected ? 'connected' : suspected ? 'silent' : 'connecting';
    const roundTrip = rttMs === null ? '' : `, ${rttMs.toFixed(1)} ms`;
    return `${name}: ${link}${roundTrip}, phi ${phi}, has ${commit}`;
  });
}

/**
 * Display names. As in the app, a duplicate name gets a suffix: “Ben (2)”. The names are not sanitised yet; pass them
 * through {@link printable}.
 */
export function namesAtTerminal(members: readonly MemberDevice[]): ReadonlyMap<PeerKey, string> {
  const displayNames = displayNamesOf(members);
  return new Map(
    members.map((member) => {
      const number = displayNames.get(member.key)?.slice(plainName(member).length) ?? '';
      return [member.key, `${member.name}${number}`];
    }),
  );
}

/** Formats a peer as id and name, “2 (Ben)”, or as the id alone if it has the default name. */
function peerLabeller({ members }: PeerStatus): (id: PeerId) => string {
  const names = namesAtTerminal(members);
  return (id) => {
    const member = members.find((device) => device.id === id);
    const name = member && names.get(member.key);
    return name === undefined || name === defaultNameOf(id)
      ? String(id)
      : `${id} (${printable(name)})`;
  };
}

/** Whether there is a quorum and, if not, which peers are needed for one. */
function updateLines(status: PeerStatus, labelOf: (id: PeerId) => string): readonly string[] {
  return [
    ...olderMembersOf(status).map(
      ({ id }) => `peer ${labelOf(id)} must update Lockstep, and counts as away until then`,
    ),
    ...newerMembersOf(status).map(
      ({ id }) => `peer ${labelOf(id)} has a newer Lockstep: update this one`,
    ),
  ];
}

function quorumOf(status: PeerStatus): string {
  if (status.established) return 'a quorum is up';
  if (status.stale === true) {
    const awaited = status.members.filter(({ key }) => status.awaited?.includes(key));
    const who = awaited.map(({ id }) => `peer ${peerLabeller(status)(id)}`).join(', ');
    return `no quorum: the data are an old copy, so messages become final after an answer from ${who || 'a member'}, or after /go-on`;
  }
  const quorum = statusQuorumOf(status);
  if (quorum.isQuorum || status.voterSets.length === 0) return 'messages wait to be final';
  // The voter set may have changed since this peer last saw it.
  return `no quorum: by the voters known here, messages become final when ${neededPeers(quorum)}`;
}

/** "peer 2 or 3 is back", or "enough of peers 2, 3 and 4 are back" if one is not enough. */
function neededPeers({ anyOneOf, couldHelp }: QuorumView): string {
  const list = (ids: readonly PeerId[], type: 'conjunction' | 'disjunction'): string =>
    new Intl.ListFormat('en-GB', { type }).format(ids.map(String));
  return anyOneOf.length > 0
    ? `peer ${list(anyOneOf, 'disjunction')} is back`
    : `enough of peers ${list(couldHelp, 'conjunction')} are back`;
}

/**
 * Sanitises untrusted text: replaces control characters and bidirectional overrides, and indents continuation lines.
 * The isolates that `sanitizeLine` puts around a right-to-left name are dropped, because terminals may draw them as boxes.
 */
export function printable(text: string): string {
  return text
    .replaceAll(/\u2068([^\u2068\u2069]*)\u2069/gu, '$1')
    .replaceAll(/\r?\n/g, '\n    ')
    .replaceAll(/[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu, (character) =>
      character === '\n' || character === '\t' ? character : '\ufffd',
    );
}
