/** Makes Node's platform deterministic: virtual time, seeded randomness, no threads and no sockets. */
import { scryptSync } from 'node:crypto';
import type { PeerOptions } from '../../../main/peer/peer-options.ts';
import type { Crypto } from '../../../main/peer/platform/crypto.ts';
import type { Files } from '../../../main/peer/platform/files.ts';
import type { WorkerPort, Workers } from '../../../main/peer/platform/workers.ts';
import type { StorageReply, StorageRequest } from '../../../main/peer/storage/storage-messages.ts';
import { serveStorage } from '../../../main/peer/storage/storage-server.ts';
import { crypto } from '../../../main/platform/crypto.ts';
import { files } from '../../../main/platform/files.ts';
import { network } from '../../../main/platform/network.ts';
import { webSockets } from '../../../main/platform/websocket.ts';
import { workers } from '../../../main/platform/workers.ts';
import { Random } from '../../../shared/util/random.ts';
import { ok } from '../../../shared/util/result.ts';
import { network as browserNetwork } from '../../../web/peer/platform/network.ts';
import { asTask, installClock } from './clock.ts';
import { blobs } from './file-servers.ts';
import { memoised } from './memoised.ts';
import { resetOutages, whenDiskRuns } from './outages.ts';
import { createRelays } from './relays.ts';

const realFiles = { ...files };
/** Each app checks the same signatures at each start. */
const cachedCrypto = { signingKey: memoised(crypto.signingKey), verify: memoised(crypto.verify) };

export function installPlatform(seed: number): void {
  const random = new Random(seed);
  installClock();
  resetOutages();
  blobs.clear();
  Math.random = () => random.unit();
  Object.assign(crypto, cachedCrypto, seededCrypto(random));
  Object.assign(files, serialFiles());
  Object.assign(workers, { startStorage });
  Object.assign(network, browserNetwork, { machineHosts: () => ['192.0.2.250'] });
  Object.assign(webSockets, createRelays());
}

/** Keeps a peer from the user's folder and from push services. `pushed` gets the endpoint of each push. */
export function fakeServices(pushed: string[], isKilled: () => boolean): Partial<PeerOptions> {
  return {
    inviteStore: { put: () => Promise.resolve(ok(null)), newest: () => Promise.resolve([]) },
    pushTransport: (pushes) => {
      if (!isKilled()) pushed.push(...pushes.map(({ endpoint }) => endpoint));
      return Promise.resolve({ statuses: pushes.map(() => 201), serverTime: null });
    },
  };
}

function seededCrypto(random: Random): Partial<Crypto> {
  return {
    randomFill(bytes) {
      for (let i = 0; i < bytes.length; i++) bytes[i] = random.below(256);
      return bytes;
    },
    randomInt: (min, max) => random.between(min, max - 1),
    randomUuid: () =>
      'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replaceAll('x', () => random.below(16).toString(16)),
    sha256Async: (bytes) => Promise.resolve(crypto.sha256(bytes)),
    scrypt: (password, salt, { length }) =>
      Promise.resolve(new Uint8Array(scryptSync(password, salt, length, { N: 2 }))),
  };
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
