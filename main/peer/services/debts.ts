/** What the user has done that has yet to leave this device. “Done” means that a relay or another member has it. */
import {
  isCurrentMember,
  isLive,
  type MemberDevice,
  type MessageId,
  type PeerKey,
  type Seq,
} from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { hasTrait, NOTE } from '../../../shared/record/record-types.ts';
import { isControlRecord, recordTypeOf, timeOfId } from '../../../shared/record/record.ts';
import { type Debt, weightiestOf } from '../../../shared/status/debt.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import type { GroupParts } from '../group/parts.ts';
import type { StatusExtension } from '../group/status-reporter.ts';
import type { Handoffs } from './handoffs.ts';

/** The line that names a debt can't stay for ever, although a group's servers may be gone for good. */
const DEBT_AGE_MS_MAX = 3 * DAY_MS;

/** While a record waits on the connections, the peers' commit indexes are checked this often. */
const POLL_MS = 500;

/** No receipt names a record that an earlier run has left and that is final already. A peer that has been connected for this long has it. */
const UNCONFIRMED_MS_MAX = 30_000;

export interface MailDebts {
  /** The user's records that no relay or device has; null while nothing is posted, as when all devices are connected. */
  readonly unsent: readonly MessageId[] | null;
  /** Welcomes, pushes, uploads and previews. */
  readonly other: Debt | null;
}

interface Unsent {
  readonly debt: Debt;
  seq: Seq | null;
  /** For how long it has waited beside a connection. */
  connectedMs: number;
}

type DebtsDeps = GroupParts & { readonly handoffs: Handoffs };

export class Debts implements StatusExtension {
  readonly #deps: DebtsDeps;
  /** Of the messages only the newest, since each author's records travel in order. */
  readonly #unsent = new Map<MessageId, Unsent>();
  #newestMessage: MessageId = '';
  #mail: MailDebts | null = null;
  #hasEarlierRun = false;
  #isPolling = false;
  #reported: Debt | null = null;

  constructor(deps: DebtsDeps) {
    this.#deps = deps;
  }

  /** Null also if nothing could leave now, for want of both a mailbox and a connection. The composer says that. */
  get current(): Debt | null {
    const { lifecycle, onlinePeers } = this.#deps;
    if (lifecycle.isReadOnly) return null;
    const hasWay = (this.#mail?.unsent ?? null) !== null || onlinePeers.connected.size > 0;
    const debts = [...this.#unsent]
      .filter(([id]) => hasWay && wallNow() - timeOfId(id) < DEBT_AGE_MS_MAX)
      .map(([, { debt }]) => debt);
    return weightiestOf([...debts, this.#mail?.other ?? null]);
  }

  /** Marks the devices whose removal or retirement only this device knows of. */
  extend(status: PeerStatus): PeerStatus {
    if (this.#unsent.size === 0) return status;
    const { excluded } = this.#deps.group.roster;
    const isUnsent = ({ key }: MemberDevice): boolean =>
      this.#unsent.has(excluded.get(key)?.id ?? '');
    const hasOthers = status.members.some((one) => one.key !== status.key && isCurrentMember(one));
    const unsentExclusions = hasOthers ? status.members.filter(isUnsent).map(({ key }) => key) : [];
    return unsentExclusions.length === 0 ? status : { ...status, unsentExclusions };
  }

  afterTurn({ committed, events }: Ready): void {
    for (const event of events) if (event.kind === 'durable') this.#track(event.message);
    if (this.#unsent.size === 0) return;
    for (const { id, seq } of committed) {
      const unsent = this.#unsent.get(id);
      if (unsent !== undefined) unsent.seq = seq;
    }
    this.#report();
  }

  #track({ body, id }: Message): void {
    const type = recordTypeOf(body);
    if (hasTrait(type, 'bookkeeping')) return;
    const isMessage = !isControlRecord(body) && type !== NOTE;
    if (isMessage) {
      this.#unsent.delete(this.#newestMessage);
      this.#newestMessage = id;
    }
    this.#unsent.set(id, { debt: isMessage ? 'messages' : 'actions', seq: null, connectedMs: 0 });
  }

  /** Call after a device's storage receipt. With a record, the device has all that this one wrote before it. */
  onStored(by: PeerKey): void {
    let newest: MessageId = '';
    for (const [id, { seq }] of this.#unsent)
      if (id > newest && this.#deps.handoffs.isStoredBy(by, { id, seq })) newest = id;
    this.#settle((id) => id <= newest);
  }

  onMail(mail: MailDebts): void {
    const { unsent } = mail;
    this.#mail = mail;
    // The mailbox's state knows what an earlier run has left.
    if (unsent !== null && !this.#hasEarlierRun) {
      for (const id of unsent.filter((one) => !this.#unsent.has(one) && one > this.#newestMessage))
        this.#unsent.set(id, { debt: 'actions', seq: null, connectedMs: 0 });
      this.#hasEarlierRun = unsent.length > 0;
      if (unsent.length > 0) this.#deps.status.invalidate();
    }
    this.#settle((id) => unsent?.includes(id) === false);
  }

  #settle(hasLeft: (id: MessageId, unsent: Unsent) => boolean): void {
    const { group, status } = this.#deps;
    for (const [id, unsent] of this.#unsent) {
      if (!hasLeft(id, unsent)) continue;
      this.#unsent.delete(id);
      if (
        unsent.debt === 'actions' &&
        [...group.roster.excluded.values()].some((one) => one.id === id)
      )
        status.invalidate();
    }
    this.#report();
  }

  #report(): void {
    const { lifecycle, onlinePeers } = this.#deps;
    if (this.#unsent.size > 0 && onlinePeers.connected.size > 0 && !this.#isPolling) {
      this.#isPolling = true;
      lifecycle.timeouts.after(POLL_MS, () => this.#poll());
    }
    const { current } = this;
    if (current === this.#reported) return;
    this.#reported = current;
    lifecycle.emit({ kind: 'debt', debt: current });
  }

  #poll(): void {
    this.#isPolling = false;
    const live = this.#deps.runner.replica?.status().peers.filter(isLive) ?? [];
    const commit = Math.max(0, ...live.map((peer) => peer.commit));
    this.#settle((_, unsent) => {
      unsent.connectedMs = live.length === 0 ? 0 : unsent.connectedMs + POLL_MS;
      return (unsent.seq ?? Infinity) <= commit || unsent.connectedMs > UNCONFIRMED_MS_MAX;
    });
  }
}
