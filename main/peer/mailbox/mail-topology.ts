/** Answers the mailbox's questions about the group: which relays, which devices, who is absent, and who posts. */
import { isUsableWithinGrace } from '../../../shared/invites/grace.ts';
import type { BlobDirectory } from '../../../shared/mailbox/blob-directory.ts';
import type { MailDevice, ReplacedRelays } from '../../../shared/mailbox/directory.ts';
import { isLowOrderKey } from '../../../shared/mailbox/low-order-keys.ts';
import type { MailGroup } from '../../../shared/mailbox/state.ts';
import type { PeerKey } from '../../../shared/model.ts';
import { wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import { consentOf } from '../peer-options.ts';
import { addressOf } from './nostr/address.ts';
import {
  areClubRelays,
  clubServersIn,
  hasPublicRelay,
} from '../../../shared/mailbox/club-server.ts';
import { hasFeature, LIMITATION } from '../../../shared/features.ts';

export type MailTopologyDeps = Pick<
  GroupParts,
  | 'directories'
  | 'group'
  | 'history'
  | 'memberDescriber'
  | 'onlinePeers'
  | 'options'
  | 'runner'
  | 'status'
>;

export class MailTopology {
  readonly #deps: MailTopologyDeps;

  constructor(deps: MailTopologyDeps) {
    this.#deps = deps;
  }

  /** The group's current relays, without the replaced ones. */
  get relays(): readonly string[] {
    const { directories, group } = this.#deps;
    return directories.mail.relays(group.roster);
  }

  get fileServerChoice(): ReturnType<BlobDirectory['choice']> {
    const { directories, group } = this.#deps;
    return directories.blobPointers.choice(group.roster);
  }

  get fileServers(): readonly string[] {
    return this.fileServerChoice?.servers ?? [];
  }

  /** Whether the mailbox is on, with a relay or a file server that is not a club server's. */
  get hasPublicServers(): boolean {
    const { fileServers, relays } = this;
    if (!areClubRelays(relays)) return relays.length > 0;
    // While a club moves, its file server is still the old one.
    const clubs = clubServersIn([...relays, ...this.replaced.flatMap((list) => list.relays)]);
    return fileServers.some((server) => clubs.every(({ origin }) => origin !== server));
  }

  get replaced(): readonly ReplacedRelays[] {
    const { directories, group, history } = this.#deps;
    return directories.mail.replaced(group.roster, () => history.snapshot()?.uncommitted ?? []);
  }

  /** The current members' devices, this one included, except browsers while those are forbidden. */
  get devices(): readonly MailDevice[] {
    return this.#devicesWithKeys.filter(({ member }) => !this.isForbiddenBrowser(member.key));
  }

  /** The devices whose letters this peer reads. A voter that has left stays among them, since its handover follows its departure. */
  get senders(): readonly MailDevice[] {
    const { directories, group, runner } = this.#deps;
    const mayHandOver = (key: PeerKey): boolean =>
      directories.handovers.by(key) !== null || (runner.wasEverVoter(key) && group.hasVote(key));
    const leavers = [...group.roster.departed].filter(
      (key) => group.roster.isAuthorised(key) && mayHandOver(key),
    );
    return [...this.devices, ...leavers.flatMap((key) => directories.mail.deviceOf(key) ?? [])];
  }

  /** Whether `key` is another member's browser, and those are forbidden. */
  isForbiddenBrowser(key: PeerKey): boolean {
    const { group, memberDescriber } = this.#deps;
    return group.isForbiddenIfBrowser(key) && key !== group.self && memberDescriber.isBrowser(key);
  }

  get hasForbiddenBrowsers(): boolean {
    return this.#devicesWithKeys.some(({ member }) => this.isForbiddenBrowser(member.key));
  }

  /**
   * The members' devices with published mail keys. A device with a low-order X25519 key is left out, since nothing can be sealed for it.
   */
  get #devicesWithKeys(): readonly MailDevice[] {
    const { directories, group } = this.#deps;
    return directories.mail.devices(group.roster).filter(({ box }) => !isLowOrderKey(box));
  }

  get otherDevices(): readonly MailDevice[] {
    return this.devices.filter(({ member }) => member.key !== this.#deps.group.self);
  }

  /** The devices that are connected neither to this peer nor to one of its peers. */
  get absent(): readonly MailDevice[] {
    const { memberDescriber, status } = this.#deps;
    const { members, peers } = status.ofReplica();
    const present = new Set(
      [
        ...peers.filter(({ connected }) => connected),
        ...memberDescriber
          .withLoggedMembers(members)
          .filter(
            (member) =>
              memberDescriber.isHeardOnlyByOthers(member, peers) &&
              memberDescriber.isListed(member),
          ),
      ].map(({ key }) => key),
    );
    return this.otherDevices.filter(({ member }) => !present.has(member.key));
  }

  /** Whether a device is online, but has no connection to this peer: two phones on one server, for example. */
  isOnlineElsewhere(key: PeerKey): boolean {
    const { directories, group, onlinePeers } = this.#deps;
    if (key === group.self || onlinePeers.hasConnectionTo(key)) return false;
    const device = directories.mail.deviceOf(key);
    return device !== null && onlinePeers.isHeardByOthers(device.member.id);
  }

  get mailGroup(): MailGroup {
    const { group, options, runner } = this.#deps;
    const commit = runner.commitIndex;
    const { absent, devices } = this;
    const relays = [...new Set([...this.relays, ...(options.linkRelays?.() ?? [])])];
    return { self: group.self, commit, devices, absent, relays, addressOf, ...this.#relayOverlap };
  }

  get #relayOverlap(): Pick<MailGroup, 'invitedAt' | 'oldestInviteAt' | 'replaced'> {
    const { group, options } = this.#deps;
    const { roster } = group;
    const mayUse = ({ relays }: ReplacedRelays): boolean =>
      consentOf(options) === 'given' || !hasPublicRelay(relays);
    const wall = wallNow();
    const open = [...roster.invites.values()].filter(
      (invite) => isUsableWithinGrace(invite, wall) && roster.isMakerEntitled(invite),
    );
    return {
      replaced: this.replaced.filter((list) => mayUse(list) && !this.#isOfRemovedServer(list)),
      invitedAt: (key) =>
        roster.invites.get(roster.admittedDevices.get(key)?.admission?.invite.key ?? '')?.madeAt ??
        0,
      oldestInviteAt: Math.min(...open.map(({ madeAt }) => madeAt ?? 0)),
    };
  }

  /** A club server's relay ends with its membership, and its address may get another owner. */
  #isOfRemovedServer({ by, relays }: ReplacedRelays): boolean {
    const { directories, group } = this.#deps;
    return (
      areClubRelays(relays) &&
      [...group.roster.excluded].some(
        ([key, removal]) =>
          (key === group.knownGroup?.roots.founder || group.roster.appointedAt(key) > 0) &&
          hasFeature(directories.profiles.appOf(key)?.features ?? 0, LIMITATION.oneGroup) &&
          by.some(({ sentAt }) => sentAt <= removal.sentAt),
      )
    );
  }

  /** The other current members that mail can't reach, because they are not among {@link devices}. */
  get unreachable(): readonly PeerKey[] {
    const { group } = this.#deps;
    const reachable = new Set([group.self, ...this.devices.map(({ member }) => member.key)]);
    return [...group.roster.admittedDevices.keys()].filter(
      (key) => !reachable.has(key) && group.roster.isCurrentMember(key),
    );
  }

  get hasQuorum(): boolean {
    return this.#deps.status.ofReplica().established;
  }

  /** Whether this peer posts for the connected peers. The poster is the leader or, if that has no mail keys, the peer with the lowest key. */
  get isPoster(): boolean {
    const { key: self, id, leader, peers } = this.#deps.status.ofReplica();
    const devices = new Set(this.devices.map(({ member }) => member.key));
    const connectedWithKeys = peers.filter(({ connected, key }) => connected && devices.has(key));
    if (leader === id) return true;
    return (
      !connectedWithKeys.some((peer) => peer.id === leader) &&
      connectedWithKeys.every(({ key }) => self < key)
    );
  }
}
