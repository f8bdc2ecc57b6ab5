/** Programs that go for a stage's point without its idea. */
import { EventPeer } from '../event-peer.ts';
import { TextbookPeer } from '../textbook-peer.ts';
import { mistake } from './planted-mistakes.ts';

class NamesHighest extends EventPeer {
  onStart() {
    this.leader = Math.max(...this.peers);
  }
  onMessage() {}
  onTimer() {}
  onWrite() {}
  toAll(body) {
    for (const peer of this.peers) this.send(peer, body);
  }
}

/** Tells everybody its texts, and delivers those that it has heard in alphabetical order when its timer fires. */
class Sorts extends NamesHighest {
  heard = [];
  count = 0;
  onWrite(text) {
    this.toAll({ text });
  }
  onMessage(_from, { text }) {
    this.heard.push(text);
  }
  onTimer() {
    for (const text of this.heard.splice(0).sort((a, b) => (a < b ? -1 : 1)))
      this.deliver(++this.count, text);
  }
}

/** Names the leader by Bully, but lets one peer number all texts. */
const withSequencer = (choose) =>
  class extends TextbookPeer {
    onStart(disk) {
      super.onStart(disk);
      this.onTimer('ask');
    }
    onTimer(name) {
      if (name !== 'ask') return super.onTimer(name);
      super.catchUp(choose(...this.peers), Infinity);
      this.setTimer('ask', 500);
    }
    catchUp() {}
    submit(text) {
      this.send(choose(...this.peers), { type: 'SUBMIT', text });
    }
    order(text) {
      if (this.id === choose(...this.peers) && !this.isOrdered(text))
        this.accept(this.log.length + 1, text);
    }
  };

export const LAZY_PEERS = [
  ...['elect', 'failover', 'return'].map((stage) =>
    mistake('names the highest id, and sends nothing', stage, [1], NamesHighest),
  ),
  mistake(
    'names the second highest id, and sends nothing',
    'failover',
    [1],
    class extends NamesHighest {
      onStart() {
        this.leader = Math.max(...this.peers) - 1;
      }
    },
  ),
  mistake(
    'holds a roll call at the start and another at 10 s, and sends no heartbeat',
    'failover',
    [1],
    class extends NamesHighest {
      onStart() {
        super.onStart();
        this.setTimer('call', 10_000 - this.now);
      }
      onTimer() {
        this.leader = this.id;
        this.toAll({});
      }
      onMessage(from) {
        this.leader = Math.max(this.leader, from);
      }
    },
  ),
  mistake(
    'sorts all texts at 15 s',
    'order',
    [4],
    class extends Sorts {
      onStart() {
        super.onStart();
        this.setTimer('sort', 15_000 - this.now);
      }
    },
  ),
  mistake(
    'sorts the texts after a second of silence',
    'order',
    [2],
    class extends Sorts {
      onMessage(from, body) {
        super.onMessage(from, body);
        this.setTimer('sort', 1_000);
      }
    },
  ),
  mistake(
    'stores nothing',
    'catch-up',
    [4],
    class extends TextbookPeer {
      store() {}
    },
  ),
  mistake('lets the highest id number all texts', 'partition', [4], withSequencer(Math.max)),
  mistake('lets the lowest id number all texts', 'partition', [4], withSequencer(Math.min)),
  mistake(
    'has no quorum, and suspects the leader only after 6 s',
    'partition',
    [2, 4],
    class extends TextbookPeer {
      setTimer(name, delayMs) {
        super.setTimer(name, name === 'silence' && delayMs !== null ? 6_000 : delayMs);
      }
    },
  ),
];
