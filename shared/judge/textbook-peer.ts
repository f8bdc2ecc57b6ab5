/**
 * Bully (Garcia-Molina 1982) with a sequencer, as the textbooks have them. It passes every stage but `partition`: without
 * a quorum, each side of a split elects a leader and numbers its own texts. The playground shows that as a lesson.
 */
import type { PeerId } from '../model.ts';
import { EventPeer } from './event-peer.ts';

const BEAT_MS = 200;
/** Longer than a round trip, which takes at most 100 ms. */
const WIN_MS = 150;
const SILENCE_MS = 700;

export type TextbookMessage =
  | { readonly type: 'ELECTION' | 'OK' }
  | { readonly type: 'COORDINATOR' | 'HEARTBEAT'; readonly length: number }
  | { readonly type: 'SUBMIT'; readonly text: string }
  | { readonly type: 'FETCH'; readonly length: number }
  /** The texts from number `seq` on. */
  | { readonly type: 'ORDER'; readonly seq: number; readonly texts: readonly string[] };

type TextbookDisk = { readonly log: string[]; readonly pending: string[] };

export class TextbookPeer extends EventPeer<TextbookMessage, TextbookDisk> {
  protected log: string[] = [];
  /** The user's texts that have no number yet. */
  protected pending: string[] = [];

  protected onStart({ log = [], pending = [] }: Partial<TextbookDisk>): void {
    this.log = log;
    this.pending = pending;
    this.elect();
  }

  protected onTimer(name: string): void {
    if (name === 'win') this.announce('COORDINATOR');
    else if (name === 'beat') this.announce('HEARTBEAT');
    else this.elect();
  }

  protected onWrite(text: string): void {
    this.pending.push(text);
    this.store({ pending: this.pending });
    this.submit(text);
  }

  protected onMessage(from: PeerId, body: TextbookMessage): void {
    switch (body.type) {
      case 'ELECTION':
        this.send(from, { type: 'OK' });
        if (this.leader === this.id)
          this.send(from, { type: 'COORDINATOR', length: this.log.length });
        else if (this.leader !== null) this.elect();
        return;
      case 'OK':
        return this.awaitLeader();
      case 'COORDINATOR':
      case 'HEARTBEAT':
        return this.follow(from, body.length);
      case 'SUBMIT':
        return this.order(body.text);
      case 'FETCH':
        return this.send(from, {
          type: 'ORDER',
          seq: body.length + 1,
          texts: this.log.slice(body.length),
        });
      case 'ORDER':
        for (const [index, text] of body.texts.entries()) this.accept(body.seq + index, text);
    }
  }

  protected elect(): void {
    const higher = this.peers.filter((peer) => peer > this.id);
    if (higher.length === 0) return this.announce('COORDINATOR');
    this.leader = null;
    for (const peer of higher) this.send(peer, { type: 'ELECTION' });
    this.setTimer('silence', null);
    this.setTimer('win', WIN_MS);
  }

  /** A higher peer is alive. If it falls silent, the election begins again. */
  protected awaitLeader(): void {
    this.setTimer('win', null);
    this.setTimer('silence', SILENCE_MS);
  }

  protected announce(type: 'COORDINATOR' | 'HEARTBEAT'): void {
    this.leader = this.id;
    for (const peer of this.others) this.send(peer, { type, length: this.log.length });
    this.setTimer('beat', BEAT_MS);
    for (const text of this.pending) this.order(text);
  }

  protected follow(leader: PeerId, length: number): void {
    if (leader < Math.max(this.id, this.leader ?? 0)) return;
    this.leader = leader;
    this.setTimer('beat', null);
    this.awaitLeader();
    this.catchUp(leader, length);
  }

  protected catchUp(leader: PeerId, length: number): void {
    if (length > this.log.length) this.send(leader, { type: 'FETCH', length: this.log.length });
    for (const text of this.pending) this.submit(text);
  }

  protected submit(text: string): void {
    if (this.leader === this.id) this.order(text);
    else if (this.leader !== null) this.send(this.leader, { type: 'SUBMIT', text });
  }

  protected order(text: string): void {
    if (this.leader !== this.id || this.isOrdered(text)) return;
    const seq = this.log.length + 1;
    this.accept(seq, text);
    for (const peer of this.others) this.send(peer, { type: 'ORDER', seq, texts: [text] });
  }

  protected isOrdered(text: string): boolean {
    return this.log.includes(text);
  }

  /** A text that has overtaken its predecessor is dropped, and fetched after the next heartbeat. */
  protected accept(seq: number, text: string): void {
    if (seq !== this.log.length + 1) return;
    this.log.push(text);
    this.pending = this.pending.filter((other) => other !== text);
    this.store({ log: this.log, pending: this.pending });
    this.deliver(seq, text);
  }
}
