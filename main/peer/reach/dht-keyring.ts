/** Under which keys this peer is announced in the DHT, and looks the others up. It also writes the group's next secret. See README.md. */
import {
  type InviteKey,
  isInviteUsable,
  type MessageId,
  type PeerInfo,
  type PeerKey,
} from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { DEPARTURE, DHT_SECRET, DHT_SECRET_BYTES } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import type { InviteState } from '../../../shared/record/roster/roster-state.ts';
import { dhtKeyIn, hasDhtAddress, withDhtKeys } from '../../util/addresses.ts';
import { concatBytes } from '../../util/bytes.ts';
import { Alarm, wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import { type Identity, secureRandomBytes } from '../keys/identity.ts';
import { linkKeyOf, permanentKeyOf } from '../keys/link-keys.ts';
import type * as MemberKeys from '../keys/member-keys.ts';

/** The most keys under which one member is looked up. */
const LOOKUP_KEYS_MAX = 8;

/** Links expire by the wall clock, which a timer doesn't follow through a sleep. */
const EXPIRY_CHECK_MS = 60_000;

/** The members' keys between two secrets. */
interface Generation {
  readonly secret: Uint8Array;
  readonly keys: Map<PeerKey, string | null>;
  own?: MemberKeys.TweakedKeyPair;
}

export class DhtKeyring {
  readonly #deps: GroupParts;
  readonly #expiryAlarm: Alarm;
  /** Oldest first; empty until this peer has the group's first entry. */
  readonly #generations: Generation[] = [];
  /** Until then: members learn this key from the peer itself. */
  readonly #beforeHistory: Generation = {
    secret: secureRandomBytes(DHT_SECRET_BYTES),
    keys: new Map(),
  };
  readonly #linkKeys = new Map<InviteKey, Identity>();
  #permanentKey: Identity | null = null;
  #memberKeys: typeof MemberKeys | null = null;
  #loading: Promise<void> | null = null;
  #areOthersInDht = false;
  #answeredExit: MessageId | null = null;

  constructor(deps: GroupParts) {
    this.#deps = deps;
    this.#expiryAlarm = new Alarm(() => deps.guard(() => this.refresh()));
  }

  /** Gives the network the keys as things stand. The first call in the DHT does so asynchronously. */
  refresh(): Promise<void> | undefined {
    const { identity, lifecycle, network } = this.#deps;
    // A browser has no DHT, whatever its link has said.
    if (lifecycle.isClosingOrFailed || network.dhtMode === 'off' || network.isLearner)
      return undefined;
    if (this.#memberKeys === null) return (this.#loading ??= this.#load());
    this.#addGenerations();
    const newest = this.#generations.at(-1) ?? this.#beforeHistory;
    newest.own ??= this.#memberKeys.memberKeyPairOf(identity, newest.secret);
    network.setDhtKeys({ member: newest.own, links: this.#openLinkKeys() });
    return undefined;
  }

  async #load(): Promise<void> {
    this.#memberKeys = await import('../keys/member-keys.ts');
    await this.refresh();
  }

  /**
   * The member's addresses, with the keys under which it may be announced: the newest, the one that it has last advertised, and those in
   * between. A member that has advertised none may stay out of the DHT, and costs only one lookup.
   */
  addressesOf({ address, key }: PeerInfo): string {
    if (this.#deps.memberDescriber.isBrowser(key)) return address;
    const advertised = dhtKeyIn(address);
    const keys: string[] = [];
    for (const generation of this.#generations.toReversed()) {
      const derived = this.#keyIn(generation, key);
      if (derived !== null) keys.push(derived);
      if (advertised === null || derived === advertised) break;
    }
    const likeliest = [...keys.slice(0, 1), advertised ?? [], ...keys.toReversed()].flat();
    return withDhtKeys(address, [...new Set(likeliest)].slice(0, LOOKUP_KEYS_MAX));
  }

  /** The leader writes a secret after each exit, once any member is in the DHT. */
  afterTurn({ addresses, status }: Ready): void {
    const { directories, group, network, onlinePeers, outbox } = this.#deps;
    if (addresses !== null)
      this.#areOthersInDht = addresses.some(({ address }) => hasDhtAddress(address));
    if (status?.role !== 'leader' || !status.established) return;
    const exit = directories.dhtSecrets.unansweredExit(group.roster);
    if (exit === null || exit.id === this.#answeredExit) return;
    if (network.dhtMode === 'off' && !this.#areOthersInDht) return;
    // A device that leaves gets new entries for as long as it is connected.
    const isLeaving =
      recordTypeOf(exit.body) === DEPARTURE && group.roster.departed.has(exit.author);
    if (isLeaving && onlinePeers.hasConnectionTo(exit.author)) return;
    if (!group.roster.isCurrentMember(group.self)) return;
    this.#answeredExit = exit.id;
    const secret = secureRandomBytes(DHT_SECRET_BYTES);
    void outbox.sendWithoutEvent(DHT_SECRET, { after: exit.id, secret });
  }

  close(): void {
    this.#expiryAlarm.clear();
  }

  /** A link's holder may learn the group's salt, and an export's reader the log. Only members have both. */
  #addGenerations(): void {
    const { directories, group } = this.#deps;
    const { firstEntryHash, knownGroup } = group;
    if (firstEntryHash === null || knownGroup === null) return;
    const secrets = [firstEntryHash, ...directories.dhtSecrets.secrets.map(({ secret }) => secret)];
    for (const secret of secrets.slice(this.#generations.length))
      this.#generations.push({
        secret: concatBytes(knownGroup.roots.salt, secret),
        keys: new Map(),
      });
  }

  #keyIn({ keys, secret }: Generation, device: PeerKey): string | null {
    if (!keys.has(device)) keys.set(device, this.#memberKeys?.memberKeyOf(device, secret) ?? null);
    return keys.get(device) ?? null;
  }

  #openLinkKeys(): readonly Identity[] {
    const { group, identity } = this.#deps;
    const now = wallNow();
    const keys = new Set<Identity>();
    for (const invite of group.roster.invites.values()) {
      // An invite without a record, such as a join code, is used at an address.
      const isOwn =
        invite.maker === group.self && invite.nonce !== null && invite.device !== 'recovery';
      const isPermanent = this.#needsPermanentKey(invite, isOwn);
      if ((!isOwn && !isPermanent) || !this.#isOpen(invite, now)) continue;
      if (isOwn) keys.add(this.#linkKeyOf(invite.key));
      if (isPermanent) keys.add((this.#permanentKey ??= permanentKeyOf(identity)));
      if (invite.until !== 0)
        this.#expiryAlarm.within(Math.min(invite.until - now, EXPIRY_CHECK_MS));
    }
    return [...keys];
  }

  /** An earlier recovery link leads to the other members, as a new one does: until the next secret, and only without a mailbox. */
  #needsPermanentKey(invite: InviteState, isOwn: boolean): boolean {
    const { dhtSecrets, mail } = this.#deps.directories;
    const { roster, self } = this.#deps.group;
    if (!dhtSecrets.mayNamePermanentKey(invite, self)) return false;
    if (invite.device !== 'recovery') return isOwn;
    return dhtSecrets.secrets.length === 0 && mail.relays(roster).length === 0;
  }

  /** A link that is used up stays open for a device that it has admitted, until that one has got far enough to know the members. */
  #isOpen(invite: InviteState, now: number): boolean {
    if (!isInviteUsable({ ...invite, uses: 0 }, now)) return false;
    if (isInviteUsable(invite, now)) return true;
    const { directories, group } = this.#deps;
    const { learners, roster } = group;
    const approved = [...roster.approvals.values()].filter(
      (approval) => approval.invite === invite.key && approval.answer === 'admitted',
    );
    return [
      ...roster.admissionsWith(invite.key).map(({ joiner }) => joiner),
      ...approved.map(({ applicant }) => applicant),
    ].some(
      (device) =>
        roster.isCurrentMember(device) &&
        !learners.has(device) &&
        !directories.voters.keys.includes(device),
    );
  }

  #linkKeyOf(invite: InviteKey): Identity {
    const key = this.#linkKeys.get(invite) ?? linkKeyOf(this.#deps.identity, invite);
    this.#linkKeys.set(invite, key);
    return key;
  }
}
