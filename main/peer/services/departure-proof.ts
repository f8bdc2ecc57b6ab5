/** Knows whether a relay or another member has this device's departure, and with it all that the device has written before. */
import { isCurrentMember, type MessageId, type PeerKey, type Seq } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { DEPARTURE } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import type { GroupParts } from '../group/parts.ts';

export interface OwnDeparture {
  readonly id: MessageId;
  /** Null while it is pending. */
  readonly seq: Seq | null;
}

export class DepartureProof {
  readonly #deps: GroupParts;
  /** What each device's storage receipts cover: the log up to `seq`, and the pending departure `id`. */
  readonly #receipts = new Map<PeerKey, { seq: Seq; id?: MessageId }>();
  #departure: OwnDeparture | null = null;

  constructor(deps: GroupParts) {
    this.#deps = deps;
  }

  /** Looks the departure up in the log. Call it once that has one, which an earlier run may have written. */
  async load(): Promise<void> {
    const { history, runner } = this.#deps;
    const pending = history.snapshot()?.uncommitted.findLast(this.#isOwnDeparture);
    if (pending !== undefined) return void (this.#departure = { id: pending.id, seq: null });
    for await (const entries of history.all('control-records', runner.commitIndex))
      this.#departure = entries.findLast(this.#isOwnDeparture) ?? this.#departure;
  }

  afterTurn({ committed }: Ready): void {
    const id = this.#departure?.id;
    if (id !== undefined)
      this.#departure = committed.find((one) => one.id === id) ?? this.#departure;
  }

  onStored(by: PeerKey, seq: Seq, ids: readonly MessageId[]): void {
    const known = this.#receipts.get(by) ?? { seq };
    const id = ids.findLast((one) => this.#isOwnDeparture(this.#deps.runner.pendingMessage(one)));
    this.#receipts.set(by, { ...known, seq: Math.max(known.seq, seq), ...(id && { id }) });
  }

  /** True also if nobody stays. `withPerson`: the user's other devices leave too. `isMailed` says what the mailbox knows. */
  holds(
    withPerson: boolean,
    owesFile: boolean,
    isMailed: (departure: OwnDeparture, staying: readonly PeerKey[]) => boolean,
  ): boolean {
    const { group, status } = this.#deps;
    const isLeaving = (key: PeerKey): boolean =>
      withPerson ? group.isSelfPerson(key) : key === group.self;
    const members = status.current().members.filter(isCurrentMember);
    const staying = members.map(({ key }) => key).filter((key) => !isLeaving(key));
    const departure = this.#departure;
    if (staying.length === 0) return true;
    if (departure === null || owesFile) return false;
    const hasIt = (key: PeerKey): boolean => {
      const receipt = this.#receipts.get(key);
      return receipt?.id === departure.id || (receipt?.seq ?? 0) >= (departure.seq ?? Infinity);
    };
    return staying.some(hasIt) || isMailed(departure, staying);
  }

  readonly #isOwnDeparture = (message: Message | undefined): boolean =>
    message?.author === this.#deps.group.self && recordTypeOf(message.body) === DEPARTURE;
}
