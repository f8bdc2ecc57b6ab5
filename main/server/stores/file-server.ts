/**
 * The Blossom server (BUD-01, BUD-02). An upload takes the pass, a deletion the uploader's key, and a download only the hash. Bodies
 * are streamed to and from the disk.
 */
import { createHash, randomUUID } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { rm, stat } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { PASS_TAG } from '../../../shared/mailbox/club-server.ts';
import { SEALED_PART_BYTES_MAX } from '../../peer/mailbox/file-servers/sealed-blob.ts';
import { secondsOf, tagValueOf } from '../../peer/mailbox/nostr/event.ts';
import { ConnectionLimiter } from '../../peer/network/connection-limiter.ts';
import { writeFileAtomically } from '../../platform/fs/atomic-write.ts';
import { INCOMING_FOLDER, SERVED_BLOBS_FOLDER } from '../../platform/server-folder.ts';
import { type BlossomToken, parseToken } from './blossom-token.ts';
import { BLOB_READS, BLOB_WRITES, CHUNK_BYTES, TRANSFER_PROGRESS_MIN } from './limits.ts';
import { isPass } from './pass.ts';
import type { StoreThread } from './store-thread.ts';

const PATH = /^\/(?:upload|([0-9a-f]{64})(?:\.\w+)?)(?:\?|$)/;
const BLOB_TYPE = 'application/octet-stream';

const COMMON_HEADERS = {
  // Blobs share the page's origin. With these and the fixed type, a browser runs none as a document, script or worker.
  'x-content-type-options': 'nosniff',
  'content-security-policy': "sandbox; default-src 'none'",
  'content-disposition': 'attachment',
  'cache-control': 'no-store',
  'access-control-allow-origin': '*',
  // A client with a wrong clock signs its token again with the server's time.
  'access-control-expose-headers': 'Date, X-Reason',
};
const PREFLIGHT_HEADERS = {
  'access-control-allow-headers': 'Authorization, *',
  'access-control-allow-methods': 'GET, HEAD, PUT, DELETE',
  'access-control-max-age': '86400',
};

type Refusal = readonly [status: number, reason: string];

/** A client reports 429 and 5xx as an unreachable server, and the others as a refusal. So a full store is not 507. */
const REFUSALS = {
  forged: [401, 'The token has a wrong id or signature'],
  'no-pass': [403, 'Only invited people may upload'],
  'not-owner': [403, 'This key has not uploaded that blob'],
  missing: [404, 'No such blob'],
  'bad-method': [405, 'Method not allowed'],
  'wrong-hash': [409, 'The token names another blob'],
  'no-length': [411, 'Content-Length is missing'],
  'too-large': [413, `A blob has at most ${SEALED_PART_BYTES_MAX} bytes`],
  full: [413, 'The storage is full'],
  busy: [429, 'Too many requests'],
  failed: [503, 'The storage has failed'],
} as const satisfies Record<string, Refusal>;

export interface FileServerDeps {
  readonly folder: string;
  readonly pass: string | null;
  readonly thread: StoreThread;
}

interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly address: string;
  /** Aborts when the response is complete, or its connection has closed. */
  readonly signal: AbortSignal;
}

export class FileServer {
  readonly #deps: FileServerDeps;
  readonly #uploads = new ConnectionLimiter(() => performance.now(), BLOB_WRITES);
  readonly #deletions = new ConnectionLimiter(() => performance.now(), BLOB_WRITES);
  readonly #downloads = new ConnectionLimiter(() => performance.now(), BLOB_READS);
  readonly #running = new Map<ServerResponse, Promise<void>>();

  constructor(deps: FileServerDeps) {
    this.#deps = deps;
  }

  answer(request: IncomingMessage, response: ServerResponse, address: string): boolean {
    const match = PATH.exec(request.url ?? '');
    if (match === null) return false;
    const closed = new AbortController();
    response.once('close', () => closed.abort());
    for (const [name, value] of Object.entries(COMMON_HEADERS)) response.setHeader(name, value);
    this.#running.set(
      response,
      this.#serve({ request, response, address, signal: closed.signal }, match[1]),
    );
    return true;
  }

  async close(): Promise<void> {
    for (const response of this.#running.keys()) response.destroy();
    await Promise.all(this.#running.values());
  }

  async #serve(exchange: Exchange, hash: string | undefined): Promise<void> {
    const { request, response } = exchange;
    const moved = (): number => request.socket.bytesRead + request.socket.bytesWritten;
    let movedBefore = moved();
    const deadline = setInterval(() => {
      if (moved() < movedBefore + TRANSFER_PROGRESS_MIN.bytes) response.destroy();
      movedBefore = moved();
    }, TRANSFER_PROGRESS_MIN.periodMs);
    // Node discards an unread body, so that a client that is still sending gets its answer. An oversized one is cut off.
    if ('transfer-encoding' in request.headers || lengthOf(request) > SEALED_PART_BYTES_MAX)
      response.setHeader('connection', 'close');
    const refusal = await this.#dispatch(exchange, hash).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT' && hash !== undefined) return REFUSALS.missing;
      if (!response.destroyed) this.#deps.thread.warn('stores-failed', error.message);
      return REFUSALS.failed;
    });
    if (refusal !== null && !response.headersSent)
      response.writeHead(refusal[0], { 'x-reason': refusal[1], 'content-length': 0 }).end();
    clearInterval(deadline);
    this.#running.delete(response);
  }

  /** Null if it has answered. */
  async #dispatch(exchange: Exchange, hash: string | undefined): Promise<Refusal | null> {
    const { method } = exchange.request;
    if (method === 'OPTIONS') {
      exchange.response.writeHead(204, PREFLIGHT_HEADERS).end();
      return null;
    }
    if (hash === undefined)
      return method === 'PUT' ? this.#upload(exchange) : REFUSALS['bad-method'];
    if (method === 'GET' || method === 'HEAD') return this.#download(exchange, hash);
    return method === 'DELETE' ? this.#delete(exchange, hash) : REFUSALS['bad-method'];
  }

  async #download(exchange: Exchange, hash: string): Promise<Refusal | null> {
    const { request, response } = exchange;
    const file = this.#fileOf(hash);
    // Before the limiter, so that strangers, who know no hash, can't use it up.
    const { size } = await stat(file);
    if (!tryEnter(this.#downloads, exchange)) return REFUSALS.busy;
    response.writeHead(200, { 'content-type': BLOB_TYPE, 'content-length': size });
    // Without `end`, the response would stay open for one more read after its last byte. The page server would take the client's next
    // request for a pipelined one, and drop the connection.
    const range = { end: size - 1, highWaterMark: CHUNK_BYTES };
    if (request.method === 'HEAD' || size === 0) response.end();
    else await pipeline(createReadStream(file, range), response);
    return null;
  }

  async #upload(exchange: Exchange): Promise<Refusal | null> {
    const { request, response, signal } = exchange;
    const token = parseToken(request.headers.authorization, 'upload', secondsOf(Date.now()));
    if (!token.ok) return [401, token.error];
    if (!this.#mayUpload(token.value)) return REFUSALS['no-pass'];
    const { prefix } = token.value;
    const stored =
      prefix === null ? { size: 0 } : await stat(this.#fileOf(prefix)).catch(() => null);
    if (stored === null) return REFUSALS.missing;
    const size = stored.size + lengthOf(request);
    if (Number.isNaN(size)) return REFUSALS['no-length'];
    if (size > SEALED_PART_BYTES_MAX) return REFUSALS['too-large'];
    if (!tryEnter(this.#uploads, exchange)) return REFUSALS.busy;
    const refusal =
      (await this.#deps.thread.call('checkUpload', [token.value, size], signal)) ??
      (await this.#storeBody(exchange, token.value, size));
    if (refusal !== null) return REFUSALS[refusal];
    response.writeHead(200, { 'content-type': 'application/json' });
    response.end(descriptorOf(request, token.value.hash, size));
    return null;
  }

  #mayUpload({ event }: BlossomToken): boolean {
    const { pass } = this.#deps;
    return pass === null || isPass(tagValueOf(event, PASS_TAG) ?? '', pass);
  }

  #fileOf(hash: string): string {
    return join(this.#deps.folder, SERVED_BLOBS_FOLDER, hash);
  }

  async #storeBody(
    { request, signal }: Exchange,
    token: BlossomToken,
    size: number,
  ): Promise<keyof typeof REFUSALS | null> {
    const file = join(this.#deps.folder, INCOMING_FOLDER, randomUUID());
    const hash = createHash('sha256');
    const prefixFile = token.prefix === null ? null : this.#fileOf(token.prefix);
    async function* hashedBody(): AsyncIterable<Buffer> {
      for (const source of [prefixFile === null ? [] : createReadStream(prefixFile), request])
        for await (const chunk of source as AsyncIterable<Buffer>) {
          hash.update(chunk);
          yield chunk;
        }
    }
    await writeFileAtomically(file, hashedBody());
    const refusal =
      hash.digest('hex') === token.hash
        ? await this.#deps.thread.call('addBlob', [token, size, file], signal)
        : 'wrong-hash';
    if (refusal !== null) await rm(file, { force: true });
    return refusal;
  }

  async #delete(exchange: Exchange, hash: string): Promise<Refusal | null> {
    const { request, response, signal } = exchange;
    const token = parseToken(request.headers.authorization, 'delete', secondsOf(Date.now()));
    if (!token.ok) return [401, token.error];
    if (token.value.hash !== hash) return REFUSALS['wrong-hash'];
    await stat(this.#fileOf(hash));
    if (!tryEnter(this.#deletions, exchange)) return REFUSALS.busy;
    const refusal = await this.#deps.thread.call('deleteBlob', [token.value], signal);
    if (refusal !== null) return REFUSALS[refusal];
    response.writeHead(204).end();
    return null;
  }
}

function tryEnter(limiter: ConnectionLimiter, { address, response, signal }: Exchange): boolean {
  const slot = signal.aborted ? null : limiter.enter(address, () => response.destroy());
  signal.addEventListener('abort', () => slot?.release());
  return slot !== null;
}

/** NaN if it is not stated. */
function lengthOf({ headers }: IncomingMessage): number {
  return Number(headers['content-length']);
}

function descriptorOf(request: IncomingMessage, sha256: string, size: number): string {
  const { host, 'x-forwarded-proto': scheme } = request.headers;
  const url = `${scheme === 'https' ? scheme : 'http'}://${host}/${sha256}.bin`;
  const uploaded = secondsOf(Date.now());
  return JSON.stringify({ url, sha256, size, type: BLOB_TYPE, uploaded });
}
