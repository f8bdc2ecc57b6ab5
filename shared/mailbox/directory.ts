/** The group's relays and its devices' mail keys, derived from the control records. Pending records count too. */
import type { MessageId, PeerInfo, PeerKey, Seq } from '../model.ts';
import { type Message, retainableCopy } from '../protocol/types.ts';
import {
  type MailKeys,
  mailKeysSignedBytes,
  type RelayChoice,
  RELAYS_MAX,
} from '../record/mailbox.ts';
import { type Payload, payloadOf } from '../record/payload.ts';
import { MAILBOX, MAILBOX_KEY } from '../record/record-types.ts';
import { recordTypeOf } from '../record/record.ts';
import type { Roster, RosterChecks } from '../record/roster/roster.ts';
import { distinctRelays } from './relay-url.ts';

/** The most devices that an envelope is sealed for. */
export const DEVICES_MAX = 150;
/** The maximum number of relays in use, replaced relays included. Above it, the oldest relay lists are dropped. */
const RELAYS_IN_USE_MAX = 3 * RELAYS_MAX;

export interface MailDevice extends MailKeys {
  /** The member that published the keys: the device itself, or the one that admitted it by mail. */
  readonly publishedBy: PeerKey;
  readonly publishedAt: number;
  readonly record: MessageId;
  /** The seq of the record; null while it is pending. */
  readonly seq: Seq | null;
}

/** Identifies the record with which an admin has chosen a list of relays. */
export interface RelayChange extends Pick<Message, 'author' | 'sentAt'> {
  /** Null while the record is pending. */
  readonly seq: Seq | null;
  /**
   * The ids of this record and of its author's later pending records. Acknowledgements are cumulative, so a receipt that acknowledges any
   * of these ids also acknowledges this record.
   */
  readonly ids: readonly MessageId[];
}

export interface ReplacedRelays {
  /** Empty if the mailbox was off, or if this list and all before it are given up. */
  readonly relays: readonly string[];
  /** The changes that replaced this list. A device that holds all of them no longer reads this list of relays, or any earlier list. */
  readonly by: readonly RelayChange[];
}

interface Chosen extends RelayChoice {
  readonly record: Message;
  readonly seq: Seq | null;
}

type Rights = Pick<Roster, 'isAuthorised' | 'mayChooseServers' | 'mayChooseServersAt'>;

export class MailDirectory {
  readonly #checks: RosterChecks;
  /** In log order. */
  readonly #committed: Chosen[] = [];
  readonly #pending = new Map<MessageId, Chosen>();
  /** Each device's published keys; null after a withdrawal. */
  readonly #devices = new Map<PeerKey, MailDevice | null>();
  /** Each device as its newest keys describe it, also after a withdrawal. */
  readonly #members = new Map<PeerKey, PeerInfo>();
  /** The key records that were applied while pending, by id. They are not applied again on commit, which could undo a later record. */
  readonly #appliedKeys = new Map<MessageId, MailDevice | null>();

  constructor(checks: RosterChecks) {
    this.#checks = checks;
  }

  /** True while there is no choice of relays: neither an admin's committed one, nor a pending one by any member. */
  get isEmpty(): boolean {
    return this.#committed.length === 0 && this.#pending.size === 0;
  }

  /** Call in log order. Returns whether the directory may have changed. */
  applyFinal(entry: Message & { readonly seq: Seq }, rights: Rights): boolean {
    const payload = this.#payloadOf(entry);
    if (payload?.kind === 'mailbox-key') {
      const applied = this.#appliedKeys.get(entry.id);
      if (!this.#appliedKeys.delete(entry.id)) this.#publish(entry, payload.keys, entry.seq);
      else if (applied && this.#devices.get(applied.member.key) === applied) {
        this.#devices.set(applied.member.key, { ...applied, seq: entry.seq });
      }
      return true;
    }
    if (payload?.kind !== 'mailbox') return false;
    this.#pending.delete(entry.id);
    if (rights.mayChooseServersAt(entry.author, entry.seq))
      this.#committed.push({
        relays: payload.relays,
        record: retainableCopy(entry),
        seq: entry.seq,
      });
    return true;
  }

  applyPending(message: Message): boolean {
    const payload = this.#payloadOf(message);
    if (payload?.kind === 'mailbox') {
      const record = retainableCopy(message);
      this.#pending.set(message.id, { relays: payload.relays, record, seq: null });
    } else if (payload?.kind === 'mailbox-key' && !this.#appliedKeys.has(message.id)) {
      this.#appliedKeys.set(message.id, this.#publish(message, payload.keys, null));
    }
    return payload !== null;
  }

  #payloadOf(message: Message): Payload | null {
    const type = recordTypeOf(message.body);
    if (type !== MAILBOX && type !== MAILBOX_KEY) return null;
    return this.#checks.hasValidSignature(message) ? payloadOf(message.body) : null;
  }

  /**
   * Applies a key record. A member may publish keys for another device only if they are that device's first; otherwise it could undo the
   * device's withdrawal.
   */
  #publish(
    { author, id, sentAt }: Message,
    keys: MailKeys | null,
    seq: Seq | null,
  ): MailDevice | null {
    const deviceKey = keys?.member.key ?? author;
    if (deviceKey !== author && this.#devices.has(deviceKey)) return null;
    const held = this.#devices.get(deviceKey);
    // An introduction can bring a device's new keys before the withdrawal that precedes them.
    if (held?.seq === null && held.publishedBy === author && held.publishedAt > sentAt) return null;
    if (keys !== null && !this.#checks.verify(deviceKey, mailKeysSignedBytes(keys), keys.signature))
      return null;
    const device = keys && { ...keys, publishedBy: author, publishedAt: sentAt, record: id, seq };
    this.#devices.set(deviceKey, device);
    if (keys !== null) this.#members.set(deviceKey, keys.member);
    return device;
  }

  /** The relay choices in effect: each admin's newest pending record or, if none is pending, the last committed one. */
  choices(rights: Rights): readonly Message[] {
    return this.#inEffect(rights).map(({ record }) => record);
  }

  #pendingOfAdmins(rights: Rights): readonly Chosen[] {
    return [...this.#pending.values()].filter(({ record }) =>
      rights.mayChooseServers(record.author, record.id),
    );
  }

  #inEffect(rights: Rights): readonly Chosen[] {
    const newest = new Map(
      this.#pendingOfAdmins(rights).map((choice) => [choice.record.author, choice]),
    );
    return newest.size > 0 ? [...newest.values()] : this.#committed.slice(-1);
  }

  /** The group's relays. While several choices are pending, this is their union. */
  relays(rights: Rights): readonly string[] {
    const all = this.#inEffect(rights).flatMap(({ relays }) => relays);
    return distinctRelays(all).slice(0, 2 * RELAYS_MAX);
  }

  /**
   * The relay lists that were replaced since the mailbox was last off, oldest first. `pending` returns the pending records in author
   * order.
   */
  replaced(rights: Rights, pending: () => readonly Message[]): readonly ReplacedRelays[] {
    const inEffect = this.#inEffect(rights);
    const used = new Set(this.relays(rights));
    if (used.size === 0) return [];
    const past = [...this.#committed, ...this.#pendingOfAdmins(rights)].filter(
      (choice) => !inEffect.includes(choice),
    );
    const replaced: ReplacedRelays[] = [];
    let next = inEffect;
    // While several choices are in effect, a device may hold only one of them, so each also counts as a replaced list.
    for (const choice of [...past, ...(inEffect.length > 1 ? inEffect : [])].reverse()) {
      for (const relay of choice.relays) used.add(relay);
      const relays = used.size > RELAYS_IN_USE_MAX ? [] : choice.relays;
      replaced.unshift({ relays, by: next.map((chosen) => changeOf(chosen, pending)) });
      if (relays.length === 0) break;
      if (!inEffect.includes(choice)) next = [choice];
    }
    return replaced;
  }

  /** The keys that a device has published, whether or not it is a member. */
  deviceOf(key: PeerKey): MailDevice | null {
    return this.#devices.get(key) ?? null;
  }

  /** Every device that has ever published keys, whether or not it is a member. */
  get members(): ReadonlyMap<PeerKey, PeerInfo> {
    return this.#members;
  }

  /** The members' devices in the order of their first keys, at most {@link DEVICES_MAX}. */
  devices(roster: Pick<Roster, 'isCurrentMember'>): readonly MailDevice[] {
    return [...this.#devices.values()]
      .filter((device) => device !== null)
      .filter(({ member: { key } }) => roster.isCurrentMember(key))
      .slice(0, DEVICES_MAX);
  }

  /** Whether the mailbox is on, and has no room for another device. */
  isFull(roster: Rights & Pick<Roster, 'admittedDevices' | 'isCurrentMember'>): boolean {
    return roster.admittedDevices.size >= DEVICES_MAX && this.freePlaces(roster) === 0;
  }

  /** Infinity while the mailbox is off. A device takes a place from its admission until it withdraws its keys. */
  freePlaces(roster: Rights & Pick<Roster, 'admittedDevices' | 'isCurrentMember'>): number {
    if (this.relays(roster).length === 0) return Infinity;
    const takesPlace = (key: PeerKey): boolean =>
      roster.isCurrentMember(key) && this.#devices.get(key) !== null;
    return Math.max(0, DEVICES_MAX - [...roster.admittedDevices.keys()].filter(takesPlace).length);
  }

  /** Whether this device has ever published mail keys. */
  hasKeys(device: PeerKey): boolean {
    return this.#devices.has(device);
  }
}

function changeOf({ record, seq }: Chosen, pending: () => readonly Message[]): RelayChange {
  const ids = [record.id];
  for (const { after, id } of seq === null ? pending() : []) if (after === ids.at(-1)) ids.push(id);
  return { author: record.author, sentAt: record.sentAt, seq, ids };
}
