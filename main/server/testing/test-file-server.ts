/**
 * A strict Blossom server (BUD-01, 02, 11 and 12) for tests, in memory and on loopback, with a switch for each misbehaviour of
 * public servers. It shares no code with the client.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { sleep } from '../../util/clock.ts';
import { hasValidSignature, tagValue } from './relay-core.ts';

const HOST = '127.0.0.1';
const TOKEN_KIND = 24_242;
/** As in route96. */
const TOKEN_AGE_S_MAX = 179;
const CHUNK_BYTES = 16 * 1024;
const BLOB_TYPE = 'application/octet-stream';
const PREFLIGHT_HEADERS = {
  'Access-Control-Allow-Headers': 'Authorization, *',
  'Access-Control-Allow-Methods': 'GET, HEAD, PUT, DELETE',
};

/** All are off by default, and may be changed while the server runs. Only `stalls` and `requestsLeft` make a preflight fail. */
interface FileServerFaults {
  /** Answers everything with 200, and serves wrong bytes of the right length. */
  lies?: boolean;
  /** Accepts requests, and answers nothing. */
  stalls?: boolean;
  /** Answers with an endless body. */
  floods?: boolean;
  /** Answers with 307 to the same path at this origin. */
  redirectsTo?: string | undefined;
  /** Acknowledges uploads, and keeps nothing. */
  drops?: boolean;
  /** Answers uploads with 401. */
  refuses?: boolean;
  /** Answers a larger upload with 413, as nginx does above 1 MiB. */
  bodyBytesMax?: number;
  /** Added to the server's clock, also in its `Date` header. */
  clockOffsetMs?: number;
  /** Judges a token only after the body has arrived, as behind a buffering proxy. */
  buffers?: boolean;
  /** Counts down. At zero, the server destroys the connection of each request. */
  requestsLeft?: number | undefined;
  /** For each body, in both directions. */
  bytesPerSecond?: number | undefined;
}

export interface TestFileServer extends Pick<FileServerCore, 'blobs' | 'faults' | 'requests'> {
  readonly url: string;
  readonly close: () => Promise<void>;
}

interface Reply {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string | number>>;
  readonly body?: Iterable<Uint8Array>;
}

type Token = Parameters<typeof hasValidSignature>[0];

/** By default it listens on a free port of loopback. */
export async function startTestFileServer({
  host = HOST,
  port = 0,
}: { readonly host?: string; readonly port?: number } = {}): Promise<TestFileServer> {
  const core = new FileServerCore();
  const server = createServer((request, response) => {
    core.serve(request, response).catch(() => response.destroy());
  });
  await once(server.listen(port, host), 'listening');
  return {
    url: `http://${host}:${(server.address() as AddressInfo).port}`,
    blobs: core.blobs,
    requests: core.requests,
    faults: core.faults,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

class FileServerCore {
  /** By SHA-256 in hex. A test may add and remove some. */
  readonly blobs = new Map<string, Uint8Array>();
  /** In order of arrival. The status of an unanswered request is 0. */
  readonly requests: { readonly method: string; readonly path: string; status: number }[] = [];
  readonly faults: FileServerFaults = {};
  readonly #owners = new Map<string, Set<string>>();
  readonly #arrivalsS = new WeakMap<IncomingMessage, number>();

  /** Rejects if the connection ends early. */
  async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { faults } = this;
    const entry = { method: request.method ?? '', path: request.url ?? '', status: 0 };
    this.requests.push(entry);
    if (faults.requestsLeft === 0) {
      response.destroy();
      return;
    }
    if (faults.requestsLeft !== undefined) faults.requestsLeft--;
    if (faults.stalls === true) return;
    if (faults.buffers !== true) this.#arrivalsS.set(request, this.#nowS);
    const closed = new AbortController();
    response.on('close', () => closed.abort());
    const bytes = await buffer(this.#throttle(request, closed.signal));
    const { body = [], headers, status } = this.#route(request, bytes);
    entry.status = faults.lies === true ? 200 : status;
    response.writeHead(entry.status, {
      ...headers,
      // The specification exposes no header, so a page can't read `Date`.
      'Access-Control-Allow-Origin': '*',
      Date: new Date(this.#nowS * 1_000).toUTCString(),
    });
    await pipeline(this.#throttle(entry.method === 'HEAD' ? [] : body, closed.signal), response);
  }

  get #nowS(): number {
    return Math.floor((Date.now() + (this.faults.clockOffsetMs ?? 0)) / 1_000);
  }

  async *#throttle(
    chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    let dueAt = performance.now();
    for await (const chunk of chunks) {
      dueAt += (1_000 * chunk.length) / (this.faults.bytesPerSecond ?? Infinity);
      const waitMs = dueAt - performance.now();
      if (waitMs > 0) await sleep(waitMs);
      signal.throwIfAborted();
      yield chunk;
    }
  }

  #route(request: IncomingMessage, bytes: Uint8Array): Reply {
    const { method, url: path = '' } = request;
    const { floods, lies, redirectsTo } = this.faults;
    if (method === 'OPTIONS') return { status: 204, headers: PREFLIGHT_HEADERS };
    if (redirectsTo !== undefined)
      return { status: 307, headers: { Location: new URL(path, redirectsTo).href } };
    if (floods === true) return { status: 200, body: endlessChunks() };
    if (method === 'PUT' && path === '/upload') return this.#upload(request, bytes);
    const hash = /^\/([\da-f]{64})(?:\.\w+)?$/.exec(path)?.[1] ?? '';
    const blob = this.blobs.get(hash);
    if (blob === undefined) return refusal(404, 'Not found');
    if (method === 'DELETE') return this.#delete(request, hash);
    if (method !== 'GET' && method !== 'HEAD') return refusal(405, 'Method not allowed');
    return content(200, BLOB_TYPE, lies === true ? blob.map((byte) => byte ^ 0xff) : blob);
  }

  #upload(request: IncomingMessage, bytes: Uint8Array): Reply {
    const {
      'content-length': length,
      'content-type': type = BLOB_TYPE,
      'x-sha-256': hash,
      host = HOST,
    } = request.headers;
    if (this.faults.refuses === true) return refusal(401, 'This key may not upload');
    if (bytes.length > (this.faults.bodyBytesMax ?? Infinity)) return refusal(413, 'Too large');
    if (length === undefined) return refusal(411, 'Missing Content-Length');
    if (typeof hash !== 'string') return refusal(400, 'Missing X-SHA-256');
    if (type !== BLOB_TYPE) return refusal(415, 'Wrong Content-Type');
    return this.#authorize(request, { verb: 'upload', hash }, (key) => {
      if (createHash('sha256').update(bytes).digest('hex') !== hash)
        return refusal(409, 'X-SHA-256 does not match the body');
      const isKnown = this.blobs.has(hash);
      if (this.faults.drops !== true) {
        this.blobs.set(hash, new Uint8Array(bytes));
        this.#owners.set(hash, new Set(isKnown ? this.#owners.get(hash) : []).add(key));
      }
      const url = `http://${host}/${hash}.bin`;
      const descriptor = { url, sha256: hash, size: bytes.length, type, uploaded: this.#nowS };
      return content(
        isKnown ? 200 : 201,
        'application/json',
        Buffer.from(JSON.stringify(descriptor)),
      );
    });
  }

  /** As on the reference server, a blob stays until every key that uploaded it has deleted it. */
  #delete(request: IncomingMessage, hash: string): Reply {
    return this.#authorize(request, { verb: 'delete', hash }, (key) => {
      const owners = this.#owners.get(hash);
      if (owners?.delete(key) !== true) return refusal(403, 'This key did not upload the blob');
      if (owners.size === 0) this.blobs.delete(hash);
      return { status: 204 };
    });
  }

  #authorize(
    request: IncomingMessage,
    { hash, verb }: { readonly verb: string; readonly hash: string },
    act: (key: string) => Reply,
  ): Reply {
    const { headers } = request;
    const nowS = this.#arrivalsS.get(request) ?? this.#nowS;
    if (headers.authorization === undefined) return refusal(401, 'Missing token');
    const token = parseToken(headers.authorization);
    if (token === null) return refusal(400, 'Bad encoding, kind or signature of the token');
    if (token.content === '') return refusal(400, 'Token without a description');
    if (token.created_at > nowS) return refusal(400, 'Token from the future');
    if (nowS - token.created_at > TOKEN_AGE_S_MAX) return refusal(400, 'Token too old');
    const expiration = tagValue(token, 'expiration') ?? '';
    if (!/^\d+$/.test(expiration)) return refusal(400, 'Token without an expiration');
    if (Number(expiration) <= nowS) return refusal(401, 'Token expired');
    const has = (name: string, value: string): boolean =>
      token.tags.some((tag) => tag[0] === name && tag[1] === value);
    // Rejects any token with a `server` tag, as blossom-server 5.2 does unless its `publicDomain` is set.
    if (tagValue(token, 'server') !== undefined) return refusal(401, 'Token for another server');
    if (tagValue(token, 't') !== verb) return refusal(403, 'Token for another verb');
    return has('x', hash) ? act(token.pubkey) : refusal(403, 'Token for another blob');
  }
}

/** Some servers read only padded base64, and others only base64url, so a token must be both. */
function parseToken(header: string): Token | null {
  const encoded = /^Nostr ((?:[A-Za-z\d]{4})+)$/.exec(header)?.[1] ?? '';
  try {
    const token = JSON.parse(Buffer.from(encoded, 'base64').toString()) as Token;
    return token.kind === TOKEN_KIND &&
      Number.isInteger(token.created_at) &&
      hasValidSignature(token)
      ? token
      : null;
  } catch {
    return null;
  }
}

function refusal(status: number, reason: string): Reply {
  return { status, headers: { 'X-Reason': reason } };
}

function content(status: number, type: string, bytes: Uint8Array): Reply {
  const headers = { 'Content-Type': type, 'Content-Length': bytes.length };
  return { status, headers, body: chunksOf(bytes) };
}

function* chunksOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) yield bytes.subarray(at, at + CHUNK_BYTES);
}

function* endlessChunks(): Generator<Uint8Array> {
  for (;;) yield new Uint8Array(CHUNK_BYTES);
}
