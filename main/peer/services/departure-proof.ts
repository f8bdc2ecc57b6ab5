/** Knows whether a relay or another member has this device's departure, and with it all that the device has written before. */
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { DEPARTURE } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import type { GroupParts } from '../group/parts.ts';
import type { Handoffs, SentRecord } from './handoffs.ts';

type DepartureProofDeps = GroupParts & { readonly handoffs: Handoffs };

export class DepartureProof {
  readonly #deps: DepartureProofDeps;
  #departure: SentRecord | null = null;

  constructor(deps: DepartureProofDeps) {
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

  /** True also if nobody stays. `withPerson`: the user's other devices leave too. */
  holds(withPerson: boolean, owesFile: boolean): boolean {
    const { handoffs } = this.#deps;
    const staying = handoffs.holders(withPerson);
    if (staying.length === 0) return true;
    return this.#departure !== null && !owesFile && handoffs.hasLeft(this.#departure, staying);
  }

  readonly #isOwnDeparture = (message: Message): boolean =>
    message.author === this.#deps.group.self && recordTypeOf(message.body) === DEPARTURE;
}
