/** Decides whether a record of this device has left it: another device's storage receipt covers it, or the mailbox knows a holder. */
import {
  CONFIRMED_PENDING_MAX,
  isCurrentMember,
  type MessageId,
  type PeerKey,
  type Seq,
} from '../../../shared/model.ts';
import { hasFile } from '../../../shared/record/record.ts';
import type { MailDelivery } from '../../../shared/status/mailbox.ts';
import type { FileSharing } from '../files/file-sharing.ts';
import type { GroupParts } from '../group/parts.ts';

export interface SentRecord {
  readonly id: MessageId;
  /** Null while it is pending. */
  readonly seq: Seq | null;
}

interface HandoffsDeps extends Pick<GroupParts, 'group' | 'history' | 'status'> {
  readonly files: Pick<FileSharing, 'loaded' | 'stateOf'>;
  /** See `MailMachine.hasLeft`. */
  readonly isMailed: (record: SentRecord, holders: readonly PeerKey[]) => boolean;
  readonly mailDeliveries: () => readonly MailDelivery[];
}

export class Handoffs {
  readonly #deps: HandoffsDeps;
  /** What each device has confirmed: the final log up to `seq`, and these pending records. */
  readonly #receipts = new Map<PeerKey, { seq: Seq; ids: readonly MessageId[] }>();

  constructor(deps: HandoffsDeps) {
    this.#deps = deps;
  }

  onStored(by: PeerKey, seq: Seq, ids: readonly MessageId[]): void {
    const all = [...(this.#receipts.get(by)?.ids ?? []), ...ids].slice(-CONFIRMED_PENDING_MAX);
    this.#receipts.set(by, { seq: Math.max(this.storedTo(by), seq), ids: all });
  }

  storedTo(device: PeerKey): Seq {
    return this.#receipts.get(device)?.seq ?? 0;
  }

  isStoredBy(device: PeerKey, { id, seq }: SentRecord): boolean {
    const ids = this.#receipts.get(device)?.ids ?? [];
    return this.storedTo(device) >= (seq ?? Infinity) || ids.includes(id);
  }

  /** The current members' devices, without this one, or with `isOtherPerson` without any of the user's. */
  holders(isOtherPerson: boolean): readonly PeerKey[] {
    const { group, status } = this.#deps;
    const current = status
      .current()
      .members.filter(isCurrentMember)
      .map(({ key }) => key);
    return current.filter((key) => (isOtherPerson ? !group.isSelfPerson(key) : key !== group.self));
  }

  /** Whether a relay or one of `holders` has the record. */
  hasLeft(record: SentRecord, holders: readonly PeerKey[]): boolean {
    return (
      holders.some((key) => this.isStoredBy(key, record)) || this.#deps.isMailed(record, holders)
    );
  }

  /** Whether the group has other people, and no other device has confirmed this message. A relay's copy does not count. */
  isOnlyHere(record: SentRecord): boolean {
    const delivery = this.#deps.mailDeliveries().find(({ message }) => message === record.id);
    const isConfirmed =
      (delivery?.deliveredTo.length ?? 0) > 0 ||
      this.holders(false).some((key) => this.isStoredBy(key, record));
    return !isConfirmed && this.holders(true).length > 0;
  }

  /** Whether a relay or another person has the message, with its file. */
  async hasMessageLeft(id: MessageId): Promise<boolean> {
    const { files, history } = this.#deps;
    const message = await history.find(id);
    if (message === null) return false;
    if (hasFile(message.body)) {
      await files.loaded;
      if (files.stateOf(id)?.isUndelivered !== false) return false;
    }
    const seq = 'seq' in message ? (message.seq as Seq) : null;
    return this.hasLeft({ id, seq }, this.holders(true));
  }
}
