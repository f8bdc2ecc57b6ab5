/**
 * Renders a protocol script's output: role changes, final entries and, optionally, frames. Messages appear under the
 * names that the script gave them. It checks nothing.
 */
import {
  describeContent,
  describeEvent,
  describeFrame,
  describeRole,
} from '../protocol/describe.ts';
import type { ProtocolFrame } from '../protocol/frames.ts';
import type { CoreEvent, Inspection, Ready } from '../protocol/ready.ts';
import type { Entry, MessageId, PeerId } from '../protocol/types.ts';

/** A block's verbosity: nothing, roles and final entries, or frames as well. */
export type LogLevel = 'none' | 'roles' | 'frames' | 'all';

/** One frame in flight. */
export interface Frame {
  readonly from: PeerId;
  readonly to: PeerId;
  readonly message: ProtocolFrame;
}

export class Transcript {
  level: LogLevel = 'roles';
  readonly names = new Map<MessageId, string>();
  /** Lines buffered since the last `takeLines`. */
  #lines: string[] = [];
  readonly #finals = new Map<PeerId, string[]>();
  readonly #roles = new Map<PeerId, string>();

  readonly nameOf = (id: MessageId): string => this.names.get(id) ?? 'own';

  show(line: string): void {
    if (this.level !== 'none') this.#lines.push(line);
  }

  /** Records a process start; its initial leaderless role is not shown. */
  onStart(id: PeerId): void {
    this.#roles.set(id, 'no leader');
  }

  onFrame({ from, to, message }: Frame, fate: '' | 'held: ' | 'lost: ' = ''): void {
    const isNotable = message.kind !== 'heartbeat' && message.kind !== 'addresses';
    if (this.level === 'all' || (this.level === 'frames' && isNotable)) {
      this.show(`${from}>${to} ${fate}${describeFrame(message, this.nameOf)}`);
    }
  }

  /** Records the output of a peer's turn. */
  onTurn(id: PeerId, ready: Ready, inspection: Inspection): void {
    for (const { peer, reason } of ready.disconnects) this.show(`${id} refuses ${peer}: ${reason}`);
    if (ready.committed.length > 0) this.#onFinal(id, ready.committed);
    for (const event of ready.events) this.#onEvent(id, event);
    const role = describeRole(inspection);
    if (role !== this.#roles.get(id)) this.show(`${id} ${role}`);
    this.#roles.set(id, role);
  }

  #onEvent(id: PeerId, event: CoreEvent): void {
    const isNotable = event.kind !== 'durable' && event.kind !== 'provisional';
    if (isNotable || this.level === 'all' || this.level === 'frames') {
      this.show(`${id} ${describeEvent(event, this.nameOf)}`);
    }
  }

  #onFinal(id: PeerId, entries: readonly Entry[]): void {
    const text = entries.map((entry) => `${entry.seq} ${describeContent(entry, this.nameOf)}`);
    if (this.level === 'roles') this.#finals.set(id, [...(this.#finals.get(id) ?? []), ...text]);
    else this.show(`${id} final ${text.join(', ')}`);
  }

  /** Everything shown since the last call. */
  takeLines(): string[] {
    this.flushFinals();
    const lines = this.#lines;
    this.#lines = [];
    return lines;
  }

  /** Shows what became final since the last call; peers that delivered the same share a line. */
  flushFinals(): void {
    const byText = new Map<string, PeerId[]>();
    for (const [id, text] of this.#finals) {
      const [first = '', second = ''] = text;
      const long = text.length > 12;
      const key = long
        ? `${first}, ${second}, …, ${text.at(-1)}, ${text.length} entries`
        : text.join(', ');
      byText.set(key, [...(byText.get(key) ?? []), id]);
    }
    this.#finals.clear();
    for (const [text, ids] of byText) {
      this.show(`final at ${ids.sort((a, b) => a - b).join(' ')}: ${text}`);
    }
  }
}
