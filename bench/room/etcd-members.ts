/** etcd in a room. Its clients use Unix sockets, so that, like the peers' pipes, they take nothing of the shared rate. */
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect } from 'node:http2';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { must } from '../../shared/util/assert.ts';
import { type Send, Servers } from '../beside/contender.ts';
import { type EtcdStatus, putter, spawnEtcd, STATUS_PATH } from '../beside/etcd.ts';
import { textOf } from '../measure.ts';
import { type Members, poll } from './room.ts';

const POLL_MS = 25;

export class EtcdMembers implements Members {
  readonly #servers = new Servers();
  readonly #program: string;
  /** The socket files of the live members. etcd wants their names in the form of HOST:PORT. */
  readonly #sockets: string[];

  constructor(program: string, size: number) {
    this.#program = program;
    this.#sockets = Array.from({ length: size }, (_, at) => `client:${at}`);
  }

  async join(): Promise<void> {
    const members = this.#sockets.map((name, at) => ({
      clientUrl: `unix://${name}`,
      peer: 6_001 + at,
    }));
    spawnEtcd(this.#servers, this.#program, members);
    await this.#untilAll(({ leader }) => leader !== undefined);
  }

  async failover(): Promise<void> {
    const statuses = await this.#statuses();
    const at = statuses.findIndex((one) => one !== null && one.leader === one.header.member_id);
    const dead = must(statuses[at], 'etcd has a leader').leader;
    this.#servers.kill(at);
    this.#sockets.splice(at, 1);
    // A Put that is forwarded to the dead leader would fail only after seconds.
    await this.#untilAll(({ leader }) => leader !== undefined && leader !== dead);
    await this.burst([textOf(0)]);
  }

  async burst(texts: readonly string[]): Promise<void> {
    const senders = this.#sockets.slice(0, texts.length).map((name) => this.#senderAt(name));
    await Promise.all(
      texts.map((text, n) => {
        const send = must(senders[n % senders.length], 'a member');
        // etcd leaves it to the client to repeat a Put that has timed out.
        return poll(
          () =>
            send(text).then(
              () => true,
              () => false,
            ),
          POLL_MS,
        );
      }),
    );
    const revision = await this.#highest(({ header }) => header.revision);
    await this.#untilAll(({ header }) => Number(header.revision) >= revision);
  }

  async counts(): ReturnType<Members['counts']> {
    return { elections: await this.#highest(({ raftTerm }) => raftTerm) };
  }

  close(): Promise<void> {
    return this.#servers.close();
  }

  #senderAt(name: string): Send {
    const options = { createConnection: () => createConnection(join(this.#servers.folder, name)) };
    return putter(
      connect('http://localhost', options).on('error', () => {}),
      name,
    );
  }

  /** Revisions and terms begin at 1. */
  async #highest(pick: (status: EtcdStatus) => string): Promise<number> {
    return Math.max(
      ...(await this.#statuses()).map((one) => (one === null ? 1 : Number(pick(one)))),
    );
  }

  async #untilAll(accepts: (status: EtcdStatus) => boolean): Promise<void> {
    for (const name of this.#sockets)
      await poll(() => this.#statusOf(name).then((one) => one !== null && accepts(one)), POLL_MS);
  }

  #statuses(): Promise<readonly (EtcdStatus | null)[]> {
    return Promise.all(this.#sockets.map((name) => this.#statusOf(name)));
  }

  /** Null if the member does not answer. */
  async #statusOf(name: string): Promise<EtcdStatus | null> {
    const socketPath = join(this.#servers.folder, name);
    const options = {
      socketPath,
      path: STATUS_PATH,
      method: 'POST',
      signal: AbortSignal.timeout(5_000),
    };
    try {
      const [answer] = (await once(request(options).end('{}'), 'response')) as [IncomingMessage];
      const status = (await json(answer)) as EtcdStatus;
      return answer.statusCode === 200 ? status : null;
    } catch {
      return null;
    }
  }
}
