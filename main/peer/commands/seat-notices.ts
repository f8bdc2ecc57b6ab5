/**
 * Tells the people who have moved up to a seat. Only the final order decides who that is, so the leader writes the notice. Which notices
 * are owed follows from the log: if the leader stops first, it writes them at its next start, or its successor does.
 */
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { LIST_PICK, SEAT_NOTICE } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallNow } from '../../util/clock.ts';
import { freesAllSeats } from './change-index.ts';
import type { ListIndex } from './list-index.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';

/** A start checks only the lists that have changed this recently, which bounds its work. */
const RECHECK_MS = 14 * DAY_MS;
/** The pause between two checks, each of which reads a whole list. */
const PAUSE_MS = 1_000;

export interface SeatNoticesDeps extends Pick<
  ServiceParts,
  'group' | 'guard' | 'lifecycle' | 'outbox'
> {
  readonly listIndex: ListIndex;
}

export class SeatNotices implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: SeatNoticesDeps;
  /** The lists on which each person has picked. A first pick frees no seat. */
  readonly #listsOf = new Map<PersonKey, Set<MessageId>>();
  /** The lists on which a seat may have been freed. */
  readonly #unchecked = new Set<MessageId>();
  #isChecking = false;
  #isEstablishedLeader = false;

  constructor(deps: SeatNoticesDeps) {
    this.#deps = deps;
  }

  apply({ author, body, sentAt }: Message, { isReplay, stage }: MessageArrival): void {
    if (stage !== 'final' || !(recordTypeOf(body) === LIST_PICK || freesAllSeats(body))) return;
    const payload = payloadOf(body);
    const who = this.#deps.group.personOf(payload.kind === 'removal' ? payload.who : author);
    const lists = this.#listsOf.get(who) ?? new Set<MessageId>();
    const heir = payload.kind === 'removal' ? this.#deps.group.roster.heirs.get(who) : undefined;
    if (heir !== undefined)
      this.#listsOf.set(heir, new Set([...lists, ...(this.#listsOf.get(heir) ?? [])]));
    if (payload.kind === 'pick' && !lists.has(payload.message))
      this.#listsOf.set(who, lists.add(payload.message));
    else if (!isReplay || sentAt > wallNow() - RECHECK_MS)
      for (const list of payload.kind === 'pick' ? [payload.message] : lists)
        this.#unchecked.add(list);
  }

  afterTurn({ status }: Ready): void {
    if (status !== null) this.#isEstablishedLeader = status.role === 'leader' && status.established;
    this.#checkIfDue();
  }

  #checkIfDue(): void {
    if (this.#unchecked.size === 0 || this.#isChecking || !this.#leads) return;
    this.#isChecking = true;
    this.#deps.guard(async () => {
      const lists = [...this.#unchecked];
      this.#unchecked.clear();
      for (const list of lists) await this.#check(list);
      this.#deps.lifecycle.timeouts.after(PAUSE_MS, () => {
        this.#isChecking = false;
        this.#checkIfDue();
      });
    });
  }

  get #leads(): boolean {
    return this.#isEstablishedLeader && !this.#deps.lifecycle.rejectsCommands;
  }

  async #check(message: MessageId): Promise<void> {
    const { listIndex, outbox } = this.#deps;
    const untold = await listIndex.untoldOn(message);
    if (!this.#leads) this.#unchecked.add(message);
    else await Promise.all(untold.map((notice) => outbox.sendWithoutEvent(SEAT_NOTICE, notice)));
  }
}
