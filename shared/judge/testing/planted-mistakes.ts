/** Peers with one mistake each, as students make them: the stage that must find it, and the rules that it may break. */
import { TextbookPeer } from '../textbook-peer.ts';
import { QuorumPeer } from './quorum-peer.ts';

export const mistake = (name, stage, rules, Peer) => ({
  name,
  stage,
  rules,
  start: () => new Peer(),
});

export const PLANTED_MISTAKES = [
  mistake(
    'follows the last COORDINATOR, also a lower one, and never beats',
    'elect',
    [1],
    class extends TextbookPeer {
      follow(leader) {
        this.leader = leader;
        this.setTimer('win', null);
      }
      onTimer(name) {
        if (name === 'win') this.announce('COORDINATOR');
      }
    },
  ),
  mistake(
    'follows the last COORDINATOR, and then stops its own heartbeats',
    'elect',
    [1],
    class extends TextbookPeer {
      follow(leader) {
        this.leader = leader;
        this.setTimer('win', null);
        this.setTimer('beat', null);
      }
    },
  ),
  mistake(
    'announces itself once, and never answers an ELECTION with a COORDINATOR',
    'elect',
    [1],
    class extends TextbookPeer {
      onMessage(from, body) {
        if (body.type === 'ELECTION') this.send(from, { type: 'OK' });
        else super.onMessage(from, body);
      }
      onTimer(name) {
        if (name === 'win') this.announce('COORDINATOR');
      }
    },
  ),
  mistake(
    'never suspects the leader',
    'failover',
    [1],
    class extends TextbookPeer {
      awaitLeader() {
        this.setTimer('win', null);
      }
    },
  ),
  mistake(
    'waits for ever after an OK',
    'failover',
    [1],
    class extends TextbookPeer {
      onMessage(from, body) {
        if (body.type !== 'OK') super.onMessage(from, body);
        else this.setTimer('win', null);
      }
    },
  ),
  mistake(
    'a leader ignores a higher one',
    'return',
    [1],
    class extends TextbookPeer {
      follow(leader, length) {
        if (this.leader !== this.id || this.now < 5_000) super.follow(leader, length);
      }
    },
  ),
  mistake(
    'delivers in the order of arrival',
    'order',
    [2, 3],
    class extends TextbookPeer {
      accept(_seq, text) {
        if (!this.log.includes(text)) super.accept(this.log.length + 1, text);
      }
    },
  ),
  mistake(
    'orders a repeated SUBMIT again',
    'order',
    [2],
    class extends TextbookPeer {
      isOrdered() {
        return false;
      }
    },
  ),
  mistake(
    'keeps a write in memory alone',
    'catch-up',
    [4],
    class extends TextbookPeer {
      onStart({ log }) {
        super.onStart({ log });
      }
    },
  ),
  mistake(
    'sends a write to nobody while it knows no leader, and never again',
    'catch-up',
    [4],
    class extends TextbookPeer {
      unsent = [];
      onWrite(text) {
        if (this.leader === null) this.unsent.push(text);
        super.onWrite(text);
      }
      submit(text) {
        if (!this.unsent.includes(text)) super.submit(text);
      }
    },
  ),
  mistake(
    'fetches only when a later text shows a gap',
    'catch-up',
    [4],
    class extends TextbookPeer {
      catchUp(leader) {
        super.catchUp(leader, 0);
      }
      accept(seq, text) {
        if (seq > this.log.length + 1 && this.leader !== null)
          this.send(this.leader, { type: 'FETCH', length: this.log.length });
        super.accept(seq, text);
      }
    },
  ),
  mistake(
    'never fetches what it has missed',
    'catch-up',
    [4],
    class extends TextbookPeer {
      catchUp() {
        super.catchUp(this.id, 0);
      }
    },
  ),
  mistake('has no quorum', 'partition', [2, 4], TextbookPeer),
  mistake(
    'takes half of the peers for a quorum',
    'partition',
    [2, 4],
    class extends QuorumPeer {
      isQuorum(count) {
        return count >= this.peers.length / 2;
      }
    },
  ),
  mistake(
    'a new leader keeps its own log',
    'partition',
    [2, 4],
    class extends QuorumPeer {
      newest() {
        return this.accepted;
      }
    },
  ),
  mistake(
    'a new leader takes the longest log',
    'partition',
    [2, 4],
    class extends QuorumPeer {
      newest(states) {
        return states.toSorted((a, b) => b.log.length - a.log.length)[0];
      }
    },
  ),
  mistake(
    'accepts from an older leader',
    'partition',
    [2, 4],
    class extends QuorumPeer {
      refuses(body) {
        return body.type === 'PREPARE' && super.refuses(body);
      }
    },
  ),
  mistake(
    'acknowledges what it has not stored',
    'partition',
    [2, 4],
    class extends QuorumPeer {
      onStart({ pending = [], promised = 0 }) {
        super.onStart({ pending, promised });
      }
    },
  ),
  mistake(
    'forgets its promise at a restart',
    'partition',
    [2, 4],
    class extends QuorumPeer {
      onStart(disk) {
        super.onStart({ ...disk, promised: 0 });
      }
    },
  ),
  mistake(
    'stores a promise only with the next entry',
    'partition',
    [2, 4],
    class extends QuorumPeer {
      onStart(disk) {
        super.onStart({ ...disk, promised: disk.accepted?.ballot ?? 0 });
      }
    },
  ),
];
