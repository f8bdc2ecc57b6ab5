/** Serialises the events of the JSON interface, one object per line. Whatever may hold a user's text goes through `safeJson`. */
import { statusToJson } from '../../../shared/status/json.ts';
import { assertNever } from '../../../shared/util/assert.ts';
import type { MessageId, PeerError, RejectionReason, Seq } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { type Rulings, isRetiredAt, personAt } from '../../../shared/record/roster/rulings.ts';
import type { TopicAssignments } from '../../../shared/record/topic.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { ReportedTraceEvent } from '../../../shared/trace/events.ts';
import { NO_RULINGS } from '../../../shared/view/fold.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { badCommand } from '../../peer/command-errors.ts';
import type { BufferedStdout } from '../output.ts';
import type { HeadlessActions, InviteRequestEvent, ShownEvent } from '../user-interface.ts';
import { AcceptedRefs } from './accepted-refs.ts';
import { entryFields, payloadFields, topicField } from '../../export/entry-fields.ts';
import { safeJson } from '../../export/json-writer.ts';
import { type CorrelationId, refField } from './correlation-id.ts';
import { StatusThrottle } from './status-throttle.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { DecodedMessage } from '../../../shared/record/payload.ts';

/** Entries per read for a `history` event: 16 MiB at most. */
const HISTORY_CHUNK = 256;

export type CommandOutcome = Result<MessageId | null, PeerError>;

/** Writes the peer's events, and the replies to commands, as lines of JSON. */
export class JsonEventWriter {
  protected readonly headless: HeadlessActions;
  readonly #verifies: boolean;
  readonly #output: AcceptedRefs;
  /** Topics announced for messages that are not final yet. */
  readonly #topicAssignments: TopicAssignments = {};
  readonly #statuses: StatusThrottle;

  /** `verifies`: check the signature of each final message and report the result, which costs time. */
  constructor(output: BufferedStdout, headless: HeadlessActions, verifies = false) {
    this.headless = headless;
    this.#verifies = verifies;
    this.#output = new AcceptedRefs(output);
    this.#statuses = new StatusThrottle(
      (status) => this.#output.line(lineOf({ kind: 'status', status })),
      () => headless.peer()?.status(),
    );
  }

  /** Writes an event that the peer emitted. `status` events are throttled. */
  show(event: ShownEvent): void {
    if (event.kind === 'status') this.#statuses.printThrottled(event.status);
    else if (event.kind === 'durable') this.#output.writeAccepted(event.message.id);
    else this.#output.line(lineOf(event));
  }

  /** Writes a command's error or, on success, adds its `ref` to its record's `accepted` event. A null value means no record. */
  answer(outcome: CommandOutcome, correlationId: CorrelationId): void {
    if (!outcome.ok) this.showError(outcome.error, correlationId);
    else if (outcome.value !== null) this.#output.set(outcome.value, correlationId);
  }

  /** Like {@link answer}, once the outcome is known. */
  answerLater(outcome: Promise<CommandOutcome>, correlationId: CorrelationId): Promise<void> {
    return this.#output.during(outcome.then((settled) => this.answer(settled, correlationId)));
  }

  /** Writes a `status` event at once, bypassing the throttle. */
  status(status: PeerStatus): void {
    this.#statuses.print(status);
  }

  /** Writes the `status` event that the throttle is delaying, if any. */
  flush(): void {
    this.#statuses.flush();
  }

  showFinal(entries: readonly Entry[]): void {
    const peer = this.headless.peer();
    const rulings = peer?.rulingsFrom(entries[0]?.seq ?? 1) ?? NO_RULINGS;
    for (const entry of entries) {
      const fields = finalFields(entry, rulings, this.#topicAssignments);
      const signed =
        this.#verifies && peer !== null && entry.kind === 'message'
          ? `,"signed":${peer.history.hasValidSignature(entry)}`
          : '';
      this.#output.line(`{"event":"final",${fields}${signed}}`);
    }
  }

  showError(error: PeerError, correlationId?: CorrelationId): void {
    this.#output.line(errorLine(error, correlationId));
  }

  showSaved(): void {
    this.reply('saved', {}, undefined);
  }

  /** Rejects a command with BAD_COMMAND. */
  reject(reason: RejectionReason, message: string, correlationId: CorrelationId): void {
    this.showError(badCommand(reason, message).error, correlationId);
  }

  /** Writes an event that answers a command. */
  reply(event: string, fields: object, correlationId: CorrelationId): void {
    this.#output.line(`${safeJson({ event, ...fields }).slice(0, -1)}${refField(correlationId)}}`);
  }

  history(peer: Peer, from: Seq, limit: number, correlationId: CorrelationId): void {
    this.#output.longLine(() => historyLine(peer, { from, limit, correlationId }));
  }

  showInviteRequest(event: InviteRequestEvent): void {
    if (event.kind === 'asking') return this.reply('asking', { number: event.number }, undefined);
    if (event.kind === 'ask-lost') return this.reply('ask-lost', {}, undefined);
    if (event.kind === 'applied') return this.reply('asking', { number: null }, undefined);
    if (event.kind === 'applicant') {
      const { key: request, ...applicant } = event.applicant;
      return this.reply('asks', { request, ...applicant, number: null }, undefined);
    }
    if (event.kind === 'applicant-gone')
      return this.reply(
        'ask-ended',
        { request: event.applicant.key, outcome: event.outcome },
        undefined,
      );
    const { id: request, name, number } = event.request;
    if (event.kind === 'asks') this.reply('asks', { request, name, number }, undefined);
    else this.reply('ask-ended', { request, outcome: event.outcome }, undefined);
  }

  showTraceEvents(facts: readonly ReportedTraceEvent[]): void {
    this.#output.line(safeJson({ event: 'facts', facts }));
  }
}

function finalFields(entry: Entry, rulings: Rulings, topicAssignments: TopicAssignments): string {
  const { author, seq } = entry;
  return (
    entryFields(entry, personAt(rulings, author, seq)) +
    (isRetiredAt(rulings, author, seq) ? ',"retired":true' : '') +
    topicField(topicAssignments, entry, rulings)
  );
}

/** Streams a `history` event in chunks, because the whole line may not fit in memory. */
async function* historyLine(
  peer: Peer,
  request: { readonly from: Seq; readonly limit: number; readonly correlationId: CorrelationId },
): AsyncGenerator<string> {
  const { from, limit, correlationId } = request;
  const last = Math.min(from + limit - 1, peer.status().commit);
  yield '{"event":"history","entries":[';
  const topicAssignments: TopicAssignments = {};
  const rulings = peer.rulingsFrom(last);
  let next = from;
  while (next <= last) {
    const entries = await peer.history.entries(next, Math.min(HISTORY_CHUNK, last - next + 1));
    if (entries.length === 0) break;
    const objects = entries.map((entry) => `{${finalFields(entry, rulings, topicAssignments)}}`);
    yield (next === from ? '' : ',') + objects.join(',');
    next += entries.length;
  }
  // The peer closed meanwhile. `cut` keeps a truncated answer from looking complete.
  const cut = next <= last ? ',"cut":true' : '';
  yield `]${cut}${refField(correlationId)}}\n`;
}

function errorLine(
  { code, message, reason, requestFailure: outcome }: PeerError,
  correlationId?: CorrelationId,
): string {
  return `${safeJson({ event: 'error', code, message, reason, outcome }).slice(0, -1)}${refField(correlationId)}}`;
}

function lineOf(event: Exclude<ShownEvent, { kind: 'durable' }>): string {
  switch (event.kind) {
    case 'ready': {
      const { commit, kind, origin, ...fields } = event;
      return safeJson({
        event: kind,
        ...fields,
        group: origin,
        commit,
        person: personKeyOf(event),
      });
    }
    case 'pending':
      return provisionalLine(event.message);
    case 'status': {
      // Every field of PeerStatus is published: a new one needs no change here; a renamed one needs a line in shared/status/json.ts.
      const { status } = event;
      const members = status.members.map((member) => ({ ...member, person: personKeyOf(member) }));
      const json = statusToJson({ ...status, person: personKeyOf(status), members });
      return safeJson({ event: 'status', ...json });
    }
    case 'file': {
      const { digest, localBytes, isHeldBack, isWanted, mail, size, sources } = event;
      const state = { digest, size, here: localBytes, isWanted, sources, isHeldBack, mail };
      return safeJson({ event: 'file', ...state });
    }
    case 'mail-deliveries':
      return safeJson({ event: 'mail-deliveries', deliveries: event.deliveries });
    case 'progress':
      return safeJson({ event: 'progress', at: event.at, target: event.target });
    case 'fork-announced':
      return safeJson({ event: 'gone-on', by: event.by, isHere: event.followsAutomatically });
    case 'error':
      return errorLine(event.error);
    default:
      return assertNever(event, 'event');
  }
}

function provisionalLine(pending: DecodedMessage): string {
  const { author: person, device: author = person, id: message, isDetached, payload } = pending;
  const { text = null, ...others } = payloadFields(payload);
  return safeJson({
    event: 'provisional',
    message,
    author,
    person,
    text,
    ...others,
    expiresAt: pending.expiresAt,
    ...(payload.kind === 'erased' && payload.isExpired && { expired: true }),
    n: pending.provisionalSeq,
    ...(isDetached && { detached: true }),
  });
}
