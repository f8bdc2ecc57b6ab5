/**
 * Where the group works, and what this device does about it: it decides when the peer is in the DHT, and has the commands and the status
 * for that. See README.md.
 */
import { network as platformNetwork } from '#platform/network';
import { areClubRelays } from '../../../shared/mailbox/club-server.ts';
import {
  isCurrentMember,
  type MemberDevice,
  type PeerId,
  type SendOutcome,
} from '../../../shared/model.ts';
import type { CoreEvent, Ready } from '../../../shared/protocol/ready.ts';
import type { ReachChoice } from '../../../shared/record/reach.ts';
import { hasTrait, REACH } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import type { PeerStatus, ReachStatus } from '../../../shared/status/peer.ts';
import { type Address, dhtKeyOf, hasDhtAddress, parseAddressList } from '../../util/addresses.ts';
import { Alarm, monotonicNow } from '../../util/clock.ts';
import { isIPv4 } from '../../util/ip.ts';
import { onlyAdminsCan } from '../command-errors.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import { consentOf } from '../peer-options.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { FolderMetadata } from '../storage/log-store.ts';
import type { DhtKeyring } from './dht-keyring.ts';

/** A direct chat stays in the DHT for this long after it was shown, or anything has happened in it. */
const AWAKE_MS = 10 * 60_000;

export interface ReachDeps extends ServiceParts {
  readonly keyring: DhtKeyring;
  readonly mailbox: Mailbox;
}

export class Reach implements StatusExtension {
  readonly #deps: ReachDeps;
  readonly #restAlarm: Alarm;
  #awakeUntil = -Infinity;

  constructor(deps: ReachDeps) {
    this.#deps = deps;
    this.#restAlarm = new Alarm(() => deps.guard(() => this.refresh()));
  }

  /** Says where the group works. Only admins may. With `isAnywhere`, the caller then looks for relays; without, the mailbox goes off. */
  async choose({ isAnywhere }: ReachChoice): Promise<SendOutcome> {
    const { group, mailbox, metadata, options, outbox } = this.#deps;
    if (!group.isAdmin) return onlyAdminsCan('choose where the group works');
    // This device is in the DHT before anybody hears of it, so that a link made now has its address.
    if (options.learner !== true && (isAnywhere || metadata.current.usesNatTraversal === true))
      await metadata.update({ usesNatTraversal: isAnywhere });
    this.refresh();
    const sent = outbox.send(REACH, { isAnywhere });
    if (!isAnywhere && mailbox.isOn) void mailbox.servers.chooseRelays({ relays: [] });
    return sent;
  }

  /** This device's own choice: see `FolderMetadata.usesNatTraversal`. It is stored. */
  async setNatTraversal(usesNatTraversal: FolderMetadata['usesNatTraversal']): Promise<void> {
    await this.#deps.metadata.update({ usesNatTraversal });
    this.refresh();
  }

  /** Call when `PeerOptions.consent` has changed. */
  async followConsent(): Promise<void> {
    this.#deps.status.invalidate();
    this.refresh();
    await this.#deps.mailbox.startOrStop();
    this.refresh();
  }

  /** Keeps this device out of the mailbox and the DHT by its two stored switches, unless they do that already. */
  async turnSwitchesOff(): Promise<void> {
    const { mailbox, metadata } = this.#deps;
    await mailbox.loadSettings();
    if (mailbox.isOptedOut && metadata.current.usesNatTraversal !== true) return;
    await Promise.all([this.setNatTraversal('never'), mailbox.setOptedOut({ isOut: true })]);
  }

  /** For a direct chat: follows the groups that both people share, unless the user has said no to this one. */
  async inheritNatTraversal(isOn: boolean): Promise<void> {
    if (this.#deps.metadata.current.usesNatTraversal === !isOn) await this.setNatTraversal(isOn);
  }

  /** Brings a direct chat into the DHT for a while, and looks for the other person's devices. */
  wake(): void {
    if (this.#deps.group.roster.direct === null) return;
    this.#awakeUntil = monotonicNow() + AWAKE_MS;
    if (this.#deps.network.dhtMode === 'resting') this.refresh();
  }

  /** Whether mail can stand in for a connection that attempts at these addresses would rarely bring. */
  isSparing(addresses: readonly Address[]): boolean {
    const { mailbox, network } = this.#deps;
    if (!mailbox.isOn || !mailbox.isParticipating) return false;
    if (addresses.some((address) => dhtKeyOf(address) !== null)) return network.dhtMode !== 'off';
    return (
      this.#isResting || network.connections?.locate(addresses.slice(0, 1)) === 'other-network'
    );
  }

  /** Call before the peer listens. */
  async open(): Promise<void> {
    const { group, mailbox, options } = this.#deps;
    const needsSettings = group.roster.direct !== null || options.onStoredUse !== undefined;
    if (this.#mayFollow || (mailbox.isOn && needsSettings)) await mailbox.loadSettings();
    if (this.#awaitsConsent) options.onStoredUse?.();
    this.refresh();
    await this.#deps.keyring.refresh();
  }

  afterTurn(ready: Ready, hasStatusChanged: boolean): void {
    this.#deps.keyring.afterTurn(ready);
    if (this.#deps.group.roster.direct !== null && ready.events.some(isNewContent)) this.wake();
    if (!hasStatusChanged) return;
    const { guard, mailbox, status } = this.#deps;
    // An earlier opt-out is in the mailbox's settings, which are not loaded while the mailbox is off.
    if (this.#mayFollow && !mailbox.hasSettings)
      guard(() => mailbox.loadSettings().then(() => status.invalidate()));
    else this.refresh();
  }

  /** Attaches or detaches the DHT as things stand. */
  refresh(): void {
    const { guard, lifecycle, metadata, network, options } = this.#deps;
    if (lifecycle.isClosingOrFailed) return;
    // A link or the admin's own yes has switched it on. From now on the group decides, so that it can take its yes back.
    if (this.#follows && metadata.current.usesNatTraversal === true)
      guard(() => metadata.update({ usesNatTraversal: false }));
    const isOn = consentOf(options) === 'given' && this.#wantsDht;
    const [before, mode] = [
      network.dhtMode,
      isOn ? (this.#isResting ? 'resting' : 'on') : 'off',
    ] as const;
    network.setDhtMode(mode);
    guard(() => this.#deps.keyring.refresh());
    if (before === 'resting' && mode === 'on') network.connections?.resetBackoff(this.#otherIds);
    if (isOn && monotonicNow() < this.#awakeUntil) this.#restAlarm.set(this.#awakeUntil);
  }

  close(): void {
    this.#restAlarm.clear();
    this.#deps.keyring.close();
  }

  extend(status: PeerStatus): PeerStatus {
    const { mailbox, network, options } = this.#deps;
    const reach = this.#reachIn(status);
    const awaitsConsent = this.#awaitsConsent;
    const isOut =
      consentOf(options) === 'out' ||
      (mailbox.isOptedOut && network.dhtMode === 'off' && !awaitsConsent);
    const others = status.peers.some(({ connected }) => connected) ? [] : otherDevicesOf(status);
    const best = others.flatMap(({ address }) => parseAddressList(address).slice(0, 1));
    const whereabouts = others.length === 0 ? null : network.connections?.locate(best);
    return {
      ...status,
      ...(reach && { reach }),
      ...(isOut && { staysOut: true }),
      ...(awaitsConsent && { awaitsConsent }),
      ...(whereabouts && { whereabouts }),
      ...(network.natTraversal === 'blocked' && hasOnlyIpv6() && { lacksIpv4: true }),
    };
  }

  #reachIn(status: PeerStatus): ReachStatus | null {
    const { directories, group, mailbox, onlinePeers } = this.#deps;
    const choice = directories.reach.choice(group.roster);
    if (choice === null) return null;
    const { isAnywhere, sentAt: at } = choice;
    const absent = (isAnywhere ? otherDevicesOf(status) : [])
      .filter(
        ({ isHeardOnlyByOthers, key }) => !isHeardOnlyByOthers && !onlinePeers.hasConnectionTo(key),
      )
      // A page that a member's computer serves reaches no relay, with or without a link.
      .filter(({ learner }) => learner !== true);
    const mayThinkItOff = mailbox.mayThinkItOff(absent.map(({ key }) => key));
    const uninformed = absent
      .filter(
        ({ address, key }) =>
          mayThinkItOff.includes(key) || !(directories.mail.hasKeys(key) || hasDhtAddress(address)),
      )
      .map(({ key }) => key);
    return {
      isAnywhere,
      at,
      ...(isAnywhere && !mailbox.isOn && mailbox.servers.chosenAt < at && { lacksMailbox: true }),
      ...(uninformed.length > 0 && { uninformed }),
    };
  }

  /** Whether the group or a link calls for public servers, and only the user's yes is missing. */
  get #awaitsConsent(): boolean {
    const { lifecycle, mailbox, options } = this.#deps;
    if (consentOf(options) !== 'unanswered' || lifecycle.isReadOnly) return false;
    return mailbox.awaitsConsent || (options.learner !== true && this.#wantsDht);
  }

  get #wantsDht(): boolean {
    const choice = this.#deps.metadata.current.usesNatTraversal;
    return choice === true || (choice === false && this.#follows);
  }

  get #follows(): boolean {
    const { mailbox } = this.#deps;
    return this.#mayFollow && mailbox.hasSettings && mailbox.isWilling;
  }

  /** A club server reaches everybody without the DHT. */
  get #mayFollow(): boolean {
    const { directories, group, mailbox, options } = this.#deps;
    if (options.followsReach !== true || options.learner === true) return false;
    const isAnywhere = directories.reach.choice(group.roster)?.isAnywhere === true;
    return isAnywhere && !areClubRelays(mailbox.servers.relays);
  }

  /** A silent direct chat whose devices all get mail. */
  get #isResting(): boolean {
    const { files, group, mailbox, options } = this.#deps;
    if (options.followsReach !== true || group.roster.direct === null) return false;
    if (monotonicNow() < this.#awakeUntil || files.undelivered > 0) return false;
    return mailbox.isOn && mailbox.isParticipating && mailbox.topology.unreachable.length === 0;
  }

  get #otherIds(): readonly PeerId[] {
    return [...this.#deps.runner.knownPeers.values()].map(({ member }) => member.id);
  }
}

function hasOnlyIpv6(): boolean {
  const hosts = platformNetwork.machineHosts();
  return hosts.length > 0 && !hosts.some(isIPv4);
}

function otherDevicesOf({ key: self, members }: PeerStatus): readonly MemberDevice[] {
  return members.filter((member) => member.key !== self && isCurrentMember(member));
}

function isNewContent(event: CoreEvent): boolean {
  return 'message' in event && !hasTrait(recordTypeOf(event.message.body), 'bookkeeping');
}
