/**
 * What members have declared about a group: its name, their names, and their apps. Every peer, headless ones too,
 * derives it from the control records (record.ts), so peers with the same final messages agree. Pending records apply
 * as well, so that a group without a quorum sees changes at once.
 */
import {
  type DeviceOrPersonKey,
  firstDeviceOf,
  type MemberDevice,
  type MessageId,
  type PeerKey,
  type PersonKey,
  type Seq,
} from '../../model.ts';
import type { Message } from '../../protocol/types.ts';
import type { AppAnnouncement } from '../contents.ts';
import { type SignatureCheck, payloadOf } from '../payload.ts';
import { FEATURES } from '../record-types.ts';
import { isControlRecord, recordTypeOf } from '../record.ts';
import type { Roster } from '../roster/roster.ts';

type Persons = Pick<
  Roster,
  'admittedDevices' | 'finalPersonOf' | 'isRetirementFinal' | 'isRetired' | 'personOf'
>;

/** A name set by a control record. */
interface Naming {
  /** The device that has announced its person's name; null if this is the group's name. */
  readonly device: PeerKey | null;
  readonly author: PeerKey;
  readonly name: string;
  /** The record that set the name. */
  readonly id: MessageId;
}

export class ProfileDirectory {
  readonly #hasValidSignature: SignatureCheck;
  readonly #final = new Map<PersonKey | null, Naming>();
  /** The newest pending name of each device, and of the group, in arrival order. */
  readonly #pending = new Map<PeerKey | null, Naming>();
  /** The last final name that each device has announced. */
  readonly #announced = new Map<PeerKey, string>();
  readonly #persons: () => Persons;
  readonly #apps = new Map<PeerKey, AppAnnouncement>();
  /** See {@link nameSeqOf} and {@link joinSeqOf}. */
  readonly #nameSeqs = new Map<DeviceOrPersonKey, Seq>();
  readonly #joinSeqs = new Map<PeerKey, Seq>();

  /** `hasValidSignature` verifies a message's signature. Forged records are ignored. `persons` is the group's roster. */
  constructor(hasValidSignature: SignatureCheck, persons: () => Persons) {
    this.#persons = persons;
    this.#hasValidSignature = hasValidSignature;
  }

  /** Applies a final message; call in log order. Returns true if the state may have changed. */
  applyFinal(message: Message & { readonly seq: Seq }): boolean {
    if (this.#trackApp(message)) return true;
    const naming = this.#namingIn(message);
    if (naming === null) return false;
    const { name, device } = naming;
    if (this.#pending.get(device)?.id === naming.id) this.#pending.delete(device);
    if (this.#persons().isRetirementFinal(message.author)) return true;
    if (device === null) {
      this.#final.set(null, naming);
      return true;
    }
    const person = this.#persons().finalPersonOf(device);
    if (this.#final.get(person)?.name !== name) this.#nameSeqs.set(person, message.seq);
    this.#trackJoined(device, message.seq);
    this.#announced.set(device, name);
    this.#final.set(person, naming);
    return true;
  }

  /** Applies a final voter set. */
  trackVoters(seq: Seq, voters: readonly { readonly key: PeerKey }[]): void {
    for (const { key } of voters) {
      if (!this.#nameSeqs.has(key)) this.#nameSeqs.set(key, seq);
      this.#trackJoined(key, seq);
    }
  }

  /** Applies a pending message. Returns true if the state may have changed. */
  applyPending(message: Message): boolean {
    if (this.#trackApp(message)) return true;
    const naming = this.#namingIn(message);
    if (naming === null) return false;
    this.#pending.delete(naming.device);
    this.#pending.set(naming.device, naming);
    return true;
  }

  /** Empty until a member names the group. */
  get groupName(): string {
    const pending = this.#pending.get(null);
    const counts = pending !== undefined && !this.#persons().isRetired(pending.author);
    return (counts ? pending : this.#final.get(null))?.name ?? '';
  }

  /** The newest name that one of a person's devices has announced; null if there is none. */
  nameOf(person: PersonKey): string | null {
    const persons = this.#persons();
    let newest = this.#final.get(person);
    for (const [device, naming] of this.#pending) {
      if (device === null || persons.personOf(device) !== person) continue;
      if (!persons.isRetired(device)) newest = naming;
    }
    return newest?.name ?? null;
  }

  /** The name that this device itself has last announced; null if there is none. */
  announcedBy(device: PeerKey): string | null {
    return this.#pending.get(device)?.name ?? this.#announced.get(device) ?? null;
  }

  /** The seq of the member's join or latest rename; null until that is final. */
  nameSeqOf(key: DeviceOrPersonKey): Seq | null {
    return this.#nameSeqs.get(key) ?? null;
  }

  /** The sort key among members with the same name. Falls back to the admission, because a learner may have no vote and no name record. */
  seniorityOf(person: PersonKey): Pick<MemberDevice, 'admittedAt' | 'nameSeq'> {
    const { seq = null, record = null } =
      this.#persons().admittedDevices.get(firstDeviceOf(person)) ?? {};
    const nameSeq = this.nameSeqOf(person) ?? seq;
    if (nameSeq !== null) return { nameSeq };
    return record === null ? {} : { admittedAt: record.sentAt };
  }

  /** The seq of the member's join, regardless of renames; null until that is final. */
  joinSeqOf(key: PeerKey): Seq | null {
    return this.#joinSeqs.get(key) ?? null;
  }

  #trackJoined(key: PeerKey, seq: Seq): void {
    // Keep the lowest seq, because the startup replays all name records before any voter set, regardless of log order.
    this.#joinSeqs.set(key, Math.min(seq, this.joinSeqOf(key) ?? seq));
  }

  /** What a device has last announced about its app; null if nothing. */
  appOf(key: PeerKey): AppAnnouncement | null {
    return this.#apps.get(key) ?? null;
  }

  #trackApp(message: Message): boolean {
    const payload = recordTypeOf(message.body) === FEATURES ? payloadOf(message.body) : null;
    if (payload?.kind !== 'features' || !this.#hasValidSignature(message)) return false;
    this.#apps.set(message.author, { features: payload.features, protocol: payload.protocol });
    return true;
  }

  #namingIn(message: Message): Naming | null {
    if (!isControlRecord(message.body)) return null;
    const payload = payloadOf(message.body);
    const isNaming = payload.kind === 'group-name' || payload.kind === 'member-name';
    if (!isNaming || !this.#hasValidSignature(message)) return null;
    const device = payload.kind === 'group-name' ? null : message.author;
    return { author: message.author, device, name: payload.name, id: message.id };
  }
}
