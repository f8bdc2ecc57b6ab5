/** Makes Node's platform deterministic: virtual time, seeded randomness, no threads and no sockets. */
import { fail } from 'node:assert';
import { scryptSync } from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns/promises';
import { syncBuiltinESMExports } from 'node:module';
import { Socket } from 'node:net';
import type { Crypto } from '../../main/peer/platform/crypto.ts';
import type { Files } from '../../main/peer/platform/files.ts';
import type { DhtOptions } from '../../main/peer/platform/network.ts';
import type { Sql } from '../../main/peer/platform/sql.ts';
import type { WorkerPort, Workers } from '../../main/peer/platform/workers.ts';
import type { StorageReply, StorageRequest } from '../../main/peer/storage/storage-messages.ts';
import { serveStorage } from '../../main/peer/storage/storage-server.ts';
import { crypto } from '../../main/platform/crypto.ts';
import { files } from '../../main/platform/files.ts';
import { network } from '../../main/platform/network.ts';
import { sql } from '../../main/platform/sql.ts';
import { webSockets } from '../../main/platform/websocket.ts';
import { workers } from '../../main/platform/workers.ts';
import { network as browserNetwork } from '../../web/peer/platform/network.ts';
import { asTask, installClock } from './clock.ts';
import { LOOPBACK } from './connections.ts';
import { resetDht } from './dht.ts';
import { installHttp } from './http.ts';
import { withLateStatements } from './late-statements.ts';
import { memoised } from './memoised.ts';
import { resetNetworks } from './networks.ts';
import { resetOutages, whenDiskRuns } from './outages.ts';
import { installRandomness } from './randomness.ts';
import { resetRelays } from './relays.ts';
import { memoryTransport, resetListeners } from './transport.ts';
import { resetLine } from './slow-line.ts';

const realFiles = { ...files };
const realSql = { ...sql };
const quickSql: Partial<Sql> = { open: (...path) => withLateStatements(realSql.open(...path)) };
const quickCrypto: Partial<Crypto> = {
  // Each app checks the same signatures at each start.
  signingKey: memoised(crypto.signingKey),
  verify: memoised(crypto.verify),
  sha256Async: (bytes) => Promise.resolve(crypto.sha256(bytes)),
  scrypt: (password, salt, { length }) =>
    Promise.resolve(new Uint8Array(scryptSync(password, salt, length, { N: 2 }))),
};

/** Starts a fresh world. The same seed and the same calls give the same run. */
export function installPlatform(seed: number): void {
  installClock();
  removeNetwork();
  installRandomness(seed);
  syncBuiltinESMExports();
  installHttp();
  resetOutages();
  resetLine();
  resetListeners();
  resetNetworks();
  resetDht();
  Object.assign(crypto, quickCrypto);
  Object.assign(sql, quickSql);
  Object.assign(files, serialFiles());
  Object.assign(workers, { startStorage });
  Object.assign(network, browserNetwork, {
    machineHosts: () => ['192.0.2.250'],
    createTransport: (dht?: DhtOptions) => memoryTransport(LOOPBACK, () => null, dht),
  });
  Object.assign(webSockets, resetRelays(), { watchNetwork: undefined });
}

function removeNetwork(): void {
  const refuse = (): never => fail('the host has no network');
  Object.assign(Socket.prototype, { connect: refuse });
  Object.assign(dgram, { createSocket: refuse });
  Object.assign(dns, { lookup: refuse });
}

function serialFiles(): Files {
  const { documents, join, reserveBytes, userFolder, ...io } = realFiles;
  return {
    ...asTasks(io),
    documents,
    join,
    reserveBytes,
    userFolder,
    temporaryCopies: () => null,
    open: async (path, mode) => asTasks(await asTask(() => io.open(path, mode))),
    freeBytes: () => Promise.resolve(100 * reserveBytes),
  };
}

/** Runs each call of these asynchronous methods as a task of the clock. */
function asTasks<Methods extends object>(methods: Methods): Methods {
  return new Proxy(methods, {
    get(target, name) {
      const method: unknown = Reflect.get(target, name);
      if (typeof method !== 'function') return method;
      return (...args: unknown[]) =>
        asTask<unknown>(() => Promise.resolve(method.apply(target, args)));
    },
  });
}

const startStorage: Workers['startStorage'] = (folder, tail) => {
  const [requests, replies] = [pipe<StorageRequest>(), pipe<StorageReply>()];
  const closed = new Promise<void>((resolve) => {
    const close = (): void => void setImmediate(resolve);
    serveStorage({ post: replies.post, listen: requests.listen, close }, folder, tail);
  });
  return Promise.resolve({
    post: (request) => whenDiskRuns(folder, () => requests.post(request)),
    listen: replies.listen,
    closed,
    terminate: () => undefined,
  });
};

function pipe<Message>(): WorkerPort<Message, Message> {
  let listener: ((message: Message) => void) | undefined;
  return {
    post: (message) => void setImmediate(() => listener?.(message)),
    listen: (next) => void (listener = next),
  };
}
