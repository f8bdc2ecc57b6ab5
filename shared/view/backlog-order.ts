/**
 * The order in which pending messages are shown and submitted: a topological sort (Kahn's algorithm) that takes the earliest available
 * message first. Peers that hold the same messages agree, unless a timestamp lies too far ahead for a hybrid clock to follow.
 */
import { type MessageId, type PeerKey, type PersonKey, signerOf } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { CLOCK_LEAD_MAX_MS } from '../record/hybrid-clock.ts';
import { type DecodedMessage, type Payload, payloadOf } from '../record/payload.ts';
import { MinHeap } from '../util/min-heap.ts';

export interface BacklogOrderInput {
  /** The user's device. */
  readonly self: PeerKey;
  /** Wall clock, milliseconds since 1970. */
  readonly now: number;
}

/** A message with its decoded payload. If `after` is missing, the author's previous message in the input is taken. */
export type BacklogItem = Pick<
  DecodedMessage,
  'after' | 'author' | 'device' | 'id' | 'payload' | 'sentAt'
>;

/** A vertex of the dependency graph: one message, or a topic assignment together with its message. */
interface Vertex<Item> {
  readonly items: Item[];
  isUrgent: boolean;
  time: number;
  id: MessageId;
  /** The author's next vertices, and those that depend on this one for another reason. */
  readonly successors: Vertex<Item>[];
  readonly dependents: Vertex<Item>[];
  /** Incoming edges of both kinds from vertices that are not placed yet. */
  blockers: number;
  hasPredecessor: boolean;
  isPlaced: boolean;
}

/** Records that end a member's rights go first, so that backdating can't get around them. */
const URGENT: ReadonlySet<Payload['kind']> = new Set([
  'removal',
  // It precedes a removal, and must not hold that back.
  'replacement',
  'retirement',
  'revocation',
  'closing',
]);

/** Sorts pending messages into backlog order. `messages` must be in arrival order. Of several with one id, the first is kept. O(n log n). */
export function orderBacklog<Item extends Message>(
  messages: readonly Item[],
  context: BacklogOrderInput & { readonly personOf: (device: PeerKey) => PersonKey },
): Item[] {
  const items = messages.map((message) => {
    const { after, author, body, id, sentAt } = message;
    const person = context.personOf(author);
    return { id, author: person, device: author, after, sentAt, payload: payloadOf(body), message };
  });
  return orderDecodedBacklog(items, context).map(({ message }) => message);
}

/** Like {@link orderBacklog}, for messages that are decoded already. */
export function orderDecodedBacklog<Item extends BacklogItem>(
  messages: readonly Item[],
  context: BacklogOrderInput,
): Item[] {
  const byId = new Map<MessageId, Item>();
  for (const item of messages) if (!byId.has(item.id)) byId.set(item.id, item);
  const items = [...byId.values()];
  const predecessors = predecessorsOf(items, byId);
  const vertices = verticesOf(items, predecessors, context);
  capPredecessorTimes(vertices, predecessors);
  const link = (from: Item | undefined, to: Item, edges: 'successors' | 'dependents'): void => {
    const first = from && vertices.get(from);
    const second = vertices.get(to);
    if (first === undefined || second === undefined || first === second) return;
    first[edges].push(second);
    second.blockers += 1;
    if (edges === 'successors') second.hasPredecessor = true;
  };
  for (const item of items) link(predecessors.get(item), item, 'successors');
  for (const [needed, item] of dependenciesOf(items)) link(needed, item, 'dependents');
  return sortTopologically([...new Set(vertices.values())]).flatMap((vertex) => vertex.items);
}

function predecessorsOf<Item extends BacklogItem>(
  items: readonly Item[],
  byId: ReadonlyMap<MessageId, Item>,
): ReadonlyMap<Item, Item> {
  const predecessors = new Map<Item, Item>();
  const latest = new Map<PeerKey, Item>();
  for (const item of items) {
    const { after } = item;
    const author = signerOf(item);
    const before = after === undefined ? latest.get(author) : byId.get(after ?? '');
    if (before !== undefined && signerOf(before) === author) predecessors.set(item, before);
    latest.set(author, item);
  }
  return predecessors;
}

/**
 * Maps each message to its vertex; a topic assignment shares the vertex of the message that follows it. Sort times are capped: a message
 * whose timestamp was too far ahead for this device's hybrid clock to follow still sorts before the next message that this device wrote.
 */
function verticesOf<Item extends BacklogItem>(
  items: readonly Item[],
  predecessors: ReadonlyMap<Item, Item>,
  { now, self }: BacklogOrderInput,
): ReadonlyMap<Item, Vertex<Item>> {
  const vertices = new Map<Item, Vertex<Item>>();
  let nextOwn = Infinity;
  for (const item of items.toReversed()) {
    const isFarAhead = item.sentAt >= nextOwn + CLOCK_LEAD_MAX_MS;
    const time = Math.min(item.sentAt, isFarAhead ? nextOwn - 1 : now + CLOCK_LEAD_MAX_MS);
    if (signerOf(item) === self) nextOwn = time;
    vertices.set(item, {
      items: [item],
      isUrgent: URGENT.has(item.payload.kind),
      time,
      id: item.id,
      successors: [],
      dependents: [],
      blockers: 0,
      hasPredecessor: false,
      isPlaced: false,
    });
  }
  for (const [item, before] of predecessors) {
    const vertex = vertices.get(item);
    const isAssigned =
      before.payload.kind === 'topic-assignment' && item.payload.kind !== 'topic-assignment';
    if (vertex === undefined || !isAssigned || vertices.get(before)?.items.length !== 1) continue;
    vertex.items.unshift(before);
    vertices.set(before, vertex);
  }
  return vertices;
}

/**
 * Caps the sort time of an urgent record's predecessors at that record's time. The record must follow its author's earlier records, so
 * without the cap a predecessor stamped by a fast clock would delay it.
 */
function capPredecessorTimes<Item>(
  vertices: ReadonlyMap<Item, Vertex<Item>>,
  predecessors: ReadonlyMap<Item, Item>,
): void {
  const urgent = [...vertices].filter(([, { isUrgent }]) => isUrgent);
  const done = new Set<Item>();
  for (const [item, { time }] of urgent.sort(([, a], [, b]) => a.time - b.time)) {
    for (let at = predecessors.get(item); at && !done.has(at); at = predecessors.get(at)) {
      done.add(at);
      const vertex = vertices.get(at);
      if (vertex !== undefined) vertex.time = Math.min(vertex.time, time);
    }
  }
}

/** Yields the dependency edges: a message, and another that must be ordered after it. */
function* dependenciesOf<Item extends BacklogItem>(
  items: readonly Item[],
): Generator<readonly [needed: Item | undefined, by: Item]> {
  const providers = new Map<string, Item>();
  for (const item of items.toReversed()) {
    providers.set(item.id, item);
    const provided = providedBy(item.payload);
    if (provided !== null) providers.set(provided, item);
  }
  // Order a list's closing after the earlier picks, and an invite's revocation after the earlier admissions, although both are urgent.
  // Earlier means by both arrival and timestamp. Otherwise those records, which the author has probably seen, would become void.
  const uses = new Map<string, Item[]>();
  for (const item of items) {
    for (const needed of neededBy(item)) yield [providers.get(needed), item];
    const { payload } = item;
    if (payload.kind === 'pick' || payload.kind === 'admission') {
      const used = payload.kind === 'pick' ? payload.message : payload.invite.key;
      const earlier = uses.get(used);
      if (earlier === undefined) uses.set(used, [item]);
      else earlier.push(item);
    } else if (payload.kind === 'closing' || payload.kind === 'revocation') {
      const ended = payload.kind === 'closing' ? payload.message : payload.inviteKey;
      for (const use of uses.get(ended)?.splice(0) ?? [])
        if (use.sentAt <= item.sentAt) yield [use, item];
    }
  }
}

/** The key of what a record creates, such as a member or a topic, on which other records may depend. */
function providedBy(payload: Payload): string | null {
  switch (payload.kind) {
    case 'admission':
      return `member ${payload.joiner}`;
    case 'appointment':
      return payload.isAdmin ? `admin ${payload.who}` : null;
    case 'invite':
      return `invite ${payload.key}`;
    case 'topic':
      return payload.verb === 'open' ? `topic ${payload.topic}` : null;
    case 'option':
      return `option ${payload.message} ${payload.option}`;
    default:
      return null;
  }
}

/** What a record depends on: message ids, and the keys of {@link providedBy}. */
function* neededBy(item: BacklogItem): Generator<string> {
  const { payload } = item;
  const { kind } = payload;
  yield `member ${signerOf(item)}`;
  if ('message' in payload) yield payload.message;
  if (kind === 'text' && payload.replyTo !== undefined) yield payload.replyTo;
  if (kind === 'text' && payload.thread !== undefined) yield payload.thread;
  if (kind === 'text' && payload.writtenIn !== undefined) yield `topic ${payload.writtenIn}`;
  if (kind === 'pick') yield `option ${payload.message} ${payload.option}`;
  if (kind === 'admission') yield `member ${payload.invite.maker}`;
  if (kind === 'admission' && payload.invite.device === 'recovery')
    yield `invite ${payload.invite.key}`;
  if (kind === 'revocation') yield `invite ${payload.inviteKey}`;
  if (kind === 'removal' || kind === 'retirement' || kind === 'appointment')
    yield `member ${payload.who}`;
  if (
    kind === 'topic-assignment' ||
    kind === 'move' ||
    (kind === 'topic' && payload.verb !== 'open')
  )
    yield `topic ${payload.topic}`;
  const isByAdmin = 'asAdmin' in payload ? payload.asAdmin : BY_ADMINS.has(kind);
  if (isByAdmin) yield `admin ${item.author}`;
}

const BY_ADMINS: ReadonlySet<Payload['kind']> = new Set([
  'appointment',
  'file-servers',
  'hiding',
  'invite-restriction',
  'lifetime',
  'mailbox',
  'reach',
  'removal',
  'replacement',
]);

function isBefore(a: Vertex<unknown>, b: Vertex<unknown>): boolean {
  if (a.isUrgent !== b.isUrgent) return a.isUrgent;
  return a.time === b.time ? a.id < b.id : a.time < b.time;
}

/**
 * The topological sort. It breaks a cycle at a vertex whose author's previous message is already placed. Ids are hashes, so among
 * verified messages the `after` edges alone form no cycle.
 */
function sortTopologically<Item>(vertices: readonly Vertex<Item>[]): readonly Vertex<Item>[] {
  const unblocked = new MinHeap<Vertex<Item>>(isBefore);
  const inAuthorOrder = new MinHeap<Vertex<Item>>(isBefore);
  for (const vertex of vertices) {
    if (vertex.blockers === 0) unblocked.push(vertex);
    else if (!vertex.hasPredecessor) inAuthorOrder.push(vertex);
  }
  const order: Vertex<Item>[] = [];
  const rest = vertices.values();
  while (order.length < vertices.length) {
    const next = unblocked.pop() ?? inAuthorOrder.pop() ?? rest.next().value;
    if (next === undefined || next.isPlaced) continue;
    next.isPlaced = true;
    order.push(next);
    for (const vertex of next.successors)
      (--vertex.blockers === 0 ? unblocked : inAuthorOrder).push(vertex);
    for (const vertex of next.dependents) if (--vertex.blockers === 0) unblocked.push(vertex);
  }
  return order;
}
