/** The group's relays and its devices' mail keys, derived from the control records. Pending records count too. */
import type { MessageId, PeerKey, Seq } from '../model.ts';
import { type Message, messageOf } from '../protocol/types.ts';
import {
  type MailKeys,
  mailKeysSignedBytes,
  type RelayChoice,
  RELAYS_MAX,
} from '../record/mailbox.ts';
import { type Payload, payloadOf } from '../record/payload.ts';
import { MAILBOX, MAILBOX_KEY } from '../record/record.ts';
import type { Roster, RosterChecks } from '../record/roster.ts';

/** The most devices that an envelope is sealed for. */
export const DEVICES_MAX = 150;
/** Relays stay in use for this long after an admin has replaced them, since absent members know no others. */
export const OVERLAP_MS = 14 * 86_400_000;

export interface MailDevice extends MailKeys {
  /** The member that published the keys: the device itself, or the one that admitted it by mail. */
  readonly publishedBy: PeerKey;
  readonly publishedAt: number;
  readonly record: MessageId;
  /** The seq of the record; null while it is pending. */
  readonly seq: Seq | null;
}

export interface RelayLists {
  readonly current: readonly string[];
  /** The list before the last change, during the overlap; otherwise empty. */
  readonly previous: readonly string[];
}

interface Chosen extends RelayChoice {
  readonly record: Message;
}

type Rights = Pick<Roster, 'isMember' | 'mayChooseRelays' | 'mayFinallyChooseRelays'>;

export class MailDirectory {
  readonly #checks: RosterChecks;
  #committed: Chosen | null = null;
  #beforeCommitted: readonly string[] = [];
  /** The newest pending choice of each author. */
  readonly #pending = new Map<PeerKey, Chosen>();
  /** Null after a withdrawal. */
  readonly #devices = new Map<PeerKey, MailDevice | null>();
  /** The ids of the key records that were applied while pending. Applying one again would undo a later one. */
  readonly #appliedKeys = new Map<MessageId, MailDevice | null>();

  constructor(checks: RosterChecks) {
    this.#checks = checks;
  }

  /** True until an admin, or any other member, has named relays. */
  get isEmpty(): boolean {
    return this.#committed === null && this.#pending.size === 0;
  }

  /** In log order. Returns whether anything may have changed. */
  applyCommitted(entry: Message & { readonly seq: Seq }, rights: Rights): boolean {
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
    if (this.#pending.get(entry.author)?.record.id === entry.id) this.#pending.delete(entry.author);
    if (!rights.mayFinallyChooseRelays(entry.author, entry.seq)) return true;
    this.#beforeCommitted = this.#committed?.relays ?? [];
    this.#committed = { relays: payload.relays, record: detachedCopy(entry) };
    return true;
  }

  applyPending(message: Message): boolean {
    const payload = this.#payloadOf(message);
    if (payload?.kind === 'mailbox') {
      this.#pending.set(message.author, { relays: payload.relays, record: detachedCopy(message) });
    } else if (payload?.kind === 'mailbox-key' && !this.#appliedKeys.has(message.id)) {
      this.#appliedKeys.set(message.id, this.#publish(message, payload.keys, null));
    }
    return payload !== null;
  }

  #payloadOf(message: Message): Payload | null {
    const type = message.body[0];
    if (type !== MAILBOX && type !== MAILBOX_KEY) return null;
    return this.#checks.isProven(message) ? payloadOf(message.body) : null;
  }

  /** Another member may publish a device's first keys only, or it could undo a withdrawal. */
  #publish(
    { author, id, sentAt }: Message,
    keys: MailKeys | null,
    seq: Seq | null,
  ): MailDevice | null {
    const who = keys?.member.key ?? author;
    if (who !== author && this.#devices.has(who)) return null;
    if (keys !== null && !this.#checks.verify(who, mailKeysSignedBytes(keys), keys.signature))
      return null;
    const device = keys && { ...keys, publishedBy: author, publishedAt: sentAt, record: id, seq };
    this.#devices.set(who, device);
    return device;
  }

  /** The admins' records that are in effect: all pending ones, or else the last committed one. */
  choices(rights: Rights): readonly Message[] {
    return this.#inEffect(rights).map(({ record }) => record);
  }

  #inEffect(rights: Rights): readonly Chosen[] {
    const pending = [...this.#pending.values()].filter(({ record }) =>
      rights.mayChooseRelays(record.author),
    );
    return pending.length > 0 || this.#committed === null ? pending : [this.#committed];
  }

  /** While several choices are pending, their union counts. `now` is wall-clock time. */
  relays(rights: Rights, now: number): RelayLists {
    const chosen = this.#inEffect(rights);
    const current = [...new Set(chosen.flatMap(({ relays }) => relays))].slice(0, 2 * RELAYS_MAX);
    const isRecent = chosen.some(({ record }) => now - record.sentAt < OVERLAP_MS);
    const before =
      chosen[0] === this.#committed ? this.#beforeCommitted : (this.#committed?.relays ?? []);
    const isReplaced = before.some((relay) => !current.includes(relay));
    return { current, previous: current.length > 0 && isRecent && isReplaced ? before : [] };
  }

  /** The keys that a device has published, whether or not it is a member. */
  deviceOf(key: PeerKey): MailDevice | null {
    return this.#devices.get(key) ?? null;
  }

  /** The members' devices in the order of their first keys, at most {@link DEVICES_MAX}. */
  devices(rights: Rights, departed: ReadonlySet<PeerKey>): readonly MailDevice[] {
    return [...this.#devices.values()]
      .filter((device) => device !== null)
      .filter(({ member: { key } }) => rights.isMember(key) && !departed.has(key))
      .slice(0, DEVICES_MAX);
  }

  /** Whether this device has ever published mail keys. */
  hasKeys(device: PeerKey): boolean {
    return this.#devices.has(device);
  }
}

/** An entry's body is a slice of a large buffer, which a retained record would keep alive. */
function detachedCopy(message: Message): Message {
  return { ...messageOf(message), body: Uint8Array.from(message.body) };
}
