/** The plumbing of a peer that is written in TypeScript for the judge: it dispatches an event, and collects the answer. */
import type { PeerId } from '../model.ts';
import type { Program } from './in-process.ts';
import type { Answer, JsonObject, JudgeEvent } from './lines.ts';

export abstract class EventPeer<
  Body extends JsonObject,
  Disk extends JsonObject,
> implements Program {
  protected id: PeerId = 0;
  protected peers: readonly PeerId[] = [];
  protected now = 0;
  protected leader: PeerId | null = null;
  #answer: Answer = {};

  protected abstract onStart(disk: Partial<Disk>, seed: number): void;
  protected abstract onMessage(from: PeerId, body: Body): void;
  protected abstract onTimer(name: string): void;
  protected abstract onWrite(text: string): void;

  handle(event: JudgeEvent): Answer {
    this.now = event.now;
    this.#answer = {};
    if (event.event === 'start') {
      this.id = event.id;
      this.peers = event.peers;
      this.onStart(event.disk as Partial<Disk>, event.seed);
    } else if (event.event === 'message') this.onMessage(event.from, event.body as Body);
    else if (event.event === 'timer') this.onTimer(event.name);
    else this.onWrite(event.text);
    return { ...this.#answer, leader: this.leader };
  }

  protected get others(): readonly PeerId[] {
    return this.peers.filter((peer) => peer !== this.id);
  }

  protected send(to: PeerId, body: Body): void {
    (this.#answer.send ??= []).push({ to, body });
  }

  protected setTimer(name: string, delayMs: number | null): void {
    this.#answer.timers = { ...this.#answer.timers, [name]: delayMs };
  }

  protected store(values: Partial<Disk>): void {
    this.#answer.store = { ...this.#answer.store, ...values };
  }

  protected deliver(seq: number, text: string): void {
    (this.#answer.deliver ??= []).push({ seq, text });
  }
}
