/** A client for Blossom servers (BUD-01 and BUD-02). It trusts only bytes with the right hash, and bounds each request's time and size. */
import { crypto } from '#platform/crypto';
import type { HttpOutcome, HttpRequest } from '#platform/http';
import {
  type ClubServer,
  clubServersIn,
  PASS_TAG,
  PREFIX_TAG,
} from '../../../../shared/mailbox/club-server.ts';
import { CLOCK_ERROR_MS } from '../../../../shared/mailbox/state.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import type { ServerProbe } from '../../../../shared/status/mailbox.ts';
import { base64Of } from '../../../../shared/util/base64.ts';
import { hexOf } from '../../../util/bytes.ts';
import { monotonicNow, wallNow } from '../../../util/clock.ts';
import { waitAtMost } from '../../../util/wait-at-most.ts';
import { hmac, secureRandomBytes } from '../../keys/identity.ts';
import { Uplink } from '../../network/uplink.ts';
import type { UploadTurn } from '../../network/upload-queue.ts';
import { BLOSSOM_TOKEN_KIND, secondsOf, signEvent } from '../nostr/event.ts';
import {
  BLOB_KEY_BYTES,
  PART_CONTENT_BYTES_MAX,
  SEALED_PART_BYTES_MAX,
  sealPart,
} from './sealed-blob.ts';
import { HEDGE_MS, timedRequest } from './timed-request.ts';

/** Some servers refuse a token from the future, and route96 one that is three minutes old. */
const TOKEN_BACKDATE_MS = 60_000;
/** Longer than the slowest upload. */
const TOKEN_EXPIRY_MS = 900_000;
/** After a timeout the server is skipped for this long, so that not every file waits for it. */
const COOLDOWN_MS = 30_000;
/** A larger part may exceed a proxy's limit. nginx takes 1 MiB, and a full part has that much content plus its tag. */
const SAFE_BODY_BYTES = 1_000_000;

type Failure = Exclude<ServerProbe['result'], 'keeps'>;

/** `missing`: every server has answered, and none with the part. `in-doubt`: only some have answered. */
export type DownloadFailure = 'missing' | 'in-doubt' | 'unreachable';

interface Routing {
  /** See `FileServerOptions`. */
  readonly dial?: ReadonlyMap<string, string> | undefined;
  readonly uplink?: Uplink | undefined;
}

/** One server's try at a download. */
interface Attempt {
  readonly abort: AbortController;
  bytes: number;
}

export async function hashOfPart(part: Uint8Array): Promise<string> {
  return hexOf(await crypto.sha256Async(part));
}

export class BlossomClient {
  readonly #allowed: readonly string[] | RegExp;
  readonly #secret: Uint8Array;
  readonly #relays: () => readonly string[];
  readonly #dial: ReadonlyMap<string, string> | undefined;
  readonly #uplink: Uplink;
  readonly #closing = new AbortController();
  readonly #timedOutAt = new Map<string, number>();
  /** How long each server's last download took; Infinity if it failed. */
  readonly #downloadMs = new Map<string, number>();
  /** The club servers that have taken a part only in halves. */
  readonly #needHalves = new Set<string>();
  /** The parts, as `server hash`, that were acknowledged but not read back yet. A retry does not send them again. */
  readonly #unconfirmed = new Set<string>();
  /** The servers that judge a token's age after the body has arrived, as they do behind a buffering proxy. */
  readonly #judgeLate = new Map<string, { readonly msPerByte: number }>();
  #hasHeard = false;

  /**
   * `allowed` servers are exempt from the SSRF guard. Each part's signing key is derived from `secret`, so that no key links two uploads.
   * A club server among the group's `relays` is shown its own pass.
   */
  constructor(
    allowed: readonly string[] | RegExp,
    secret: Uint8Array,
    relays: () => readonly string[] = () => [],
    { dial, uplink = new Uplink() }: Routing = {},
  ) {
    this.#uplink = uplink;
    this.#dial = dial;
    this.#allowed = allowed;
    this.#secret = secret;
    this.#relays = relays;
  }

  /** Downloads a part and verifies its hash. Tries the fastest server first, and hedges with the next one if no data arrives. */
  async download(servers: readonly string[], hash: string): Promise<Uint8Array | DownloadFailure> {
    const msOf = (server: string): number => this.#downloadMs.get(server) ?? 0;
    const untried = servers.toSorted((a, b) => msOf(a) - msOf(b) || 0);
    const running = new Map<string, { readonly attempt: Attempt; readonly done: Promise<void> }>();
    const answers: (Uint8Array | Failure)[] = [];
    const downloadFrom = async (server: string, attempt: Attempt): Promise<void> => {
      const start = monotonicNow();
      if (!this.#downloadMs.has(server)) this.#downloadMs.set(server, Infinity);
      const answer = await this.#getVerified(server, hash, attempt);
      if (attempt.abort.signal.aborted) return;
      this.#downloadMs.set(server, typeof answer === 'string' ? Infinity : monotonicNow() - start);
      answers.push(answer);
      running.delete(server);
    };
    // Data of any download counts: this one may be queued behind it, or share the uplink with it.
    let since = monotonicNow();
    const isSilent = (server: string): boolean => this.#uplink.fileServer(server).heardAt <= since;
    while (answers.length < servers.length) {
      const next = [...running.keys()].every(isSilent) ? untried.shift() : undefined;
      const hedge: Attempt = { abort: new AbortController(), bytes: 0 };
      if (next !== undefined)
        running.set(next, { attempt: hedge, done: downloadFrom(next, hedge) });
      since = monotonicNow();
      await waitAtMost(Promise.race([...running.values()].map(({ done }) => done)), this.hedgeMs);
      const part = answers.find((answer) => typeof answer !== 'string');
      // Two servers that deliver would halve a slow uplink, so only the one that is ahead goes on.
      const behind = [...running]
        .filter(([server, { attempt }]) => attempt.bytes > 0 && !isSilent(server))
        .sort(([, a], [, b]) => b.attempt.bytes - a.attempt.bytes)
        .slice(1);
      for (const [server, { attempt }] of part === undefined ? behind : running) {
        attempt.abort.abort();
        running.delete(server);
        untried.push(server);
      }
      if (part !== undefined) return part;
    }
    if (!answers.includes('dropping')) return 'unreachable';
    return answers.includes('unreachable') ? 'in-doubt' : 'missing';
  }

  /** How long a server may be silent before the next one is tried too. */
  get hedgeMs(): number {
    return HEDGE_MS + 2 * this.#uplink.roundTripMs;
  }

  /** Whether the server says that it has the part; null if it does not answer. */
  async has(server: string, hash: string): Promise<boolean | null> {
    const answer = await this.#request(server, hash, { method: 'HEAD', headers: {} });
    return typeof answer === 'string' || isTransient(answer.status) ? null : answer.status === 200;
  }

  /** Resolves with null if the server has acknowledged the part. Only {@link readBack} shows that it is kept. */
  async upload(
    server: string,
    hash: string,
    body: Uint8Array,
    isSecondCopy = false,
  ): Promise<Failure | null> {
    if (this.#unconfirmed.has(`${server} ${hash}`)) return null;
    const put: Put = (name, bytes, tags) => this.#put(server, name, bytes, { isSecondCopy, tags });
    const canHalve = body.length > SAFE_BODY_BYTES && this.#clubAt(server) !== undefined;
    if (!canHalve || !this.needsHalves(server)) {
      const answer = await put(hash, body);
      // A proxy's 413 is lost if it closes the connection first, and in a browser for lack of CORS headers.
      const mayBeTooLarge = typeof answer === 'string' ? answer === 'lost' : answer.status === 413;
      if (!canHalve || !mayBeTooLarge) return failureOf(answer);
    }
    return this.#uploadInHalves(server, hash, body, put);
  }

  needsHalves(server: string): boolean {
    return this.#needHalves.has(server);
  }

  async readBack(server: string, hash: string, part: Uint8Array): Promise<ServerProbe['result']> {
    const responseBody = await this.#get(server, hash);
    this.#unconfirmed[responseBody === null ? 'add' : 'delete'](`${server} ${hash}`);
    if (responseBody === null) return 'unreachable';
    return crypto.timingSafeEqual(responseBody, part) ? 'keeps' : 'dropping';
  }

  /** Resolves with whether the server's response is definitive, so that no retry is needed. The server may keep the part all the same. */
  async delete(server: string, hash: string): Promise<boolean> {
    this.#unconfirmed.delete(`${server} ${hash}`);
    const answer = await this.#signedRequest(server, hash, { method: 'DELETE', headers: {} });
    return typeof answer !== 'string' && !isTransient(answer.status);
  }

  /**
   * Uploads a part, reads it back and deletes it. After `timeoutMs` it closes this client; if it `waitsForSlow`, only for a server that
   * has not answered at all.
   */
  async probe(
    server: string,
    part: Uint8Array,
    timeoutMs: number,
    waitsForSlow = false,
  ): Promise<ServerProbe['result']> {
    const hash = await hashOfPart(part);
    const timing = this.#uplink.fileServer(server);
    const deadline = setTimeout(() => {
      if (!waitsForSlow || !(this.#hasHeard || timing.measuredMs !== null)) this.close();
    }, timeoutMs);
    const result =
      (await this.upload(server, hash, part)) ?? (await this.readBack(server, hash, part));
    if (result === 'keeps') await this.delete(server, hash);
    clearTimeout(deadline);
    return result;
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  close(): void {
    this.#closing.abort();
  }

  /** The server joins the halves, so every version downloads the part as usual. */
  async #uploadInHalves(
    server: string,
    hash: string,
    body: Uint8Array,
    put: Put,
  ): Promise<Failure | null> {
    const first = body.subarray(0, body.length >> 1);
    const prefix = await hashOfPart(first);
    const refusal = failureOf(await put(prefix, first));
    if (refusal !== null) return refusal;
    const failure = failureOf(
      await put(hash, body.subarray(first.length), { [PREFIX_TAG]: prefix }),
    );
    await this.delete(server, prefix);
    if (failure === null) this.#needHalves.add(server);
    else this.#needHalves.delete(server);
    return failure;
  }

  async #put(
    server: string,
    hash: string,
    body: Uint8Array,
    { isSecondCopy, tags }: { readonly isSecondCopy: boolean; readonly tags: Tags | undefined },
  ): Promise<HttpOutcome> {
    if (this.#isCoolingDown(server)) return 'lost';
    const headers = { 'Content-Type': 'application/octet-stream', 'X-SHA-256': hash };
    const answer = await this.#uplink.uploads.run({
      server,
      bytes: body.length,
      isSecondCopy,
      signal: this.#closing.signal,
      send: (turn) =>
        this.#signedRequest(server, hash, { method: 'PUT', headers, body, turn }, tags),
      isSuccess: (outcome) => failureOf(outcome) === null,
    });
    return answer ?? 'lost';
  }

  #clubAt(server: string): ClubServer | undefined {
    return clubServersIn(this.#relays()).find(({ origin }) => origin === server);
  }

  async #getVerified(
    server: string,
    hash: string,
    attempt: Attempt,
  ): Promise<Uint8Array | Failure> {
    const responseBody = await this.#get(server, hash, attempt);
    if (responseBody === null) return 'unreachable';
    return (await hashOfPart(responseBody)) === hash ? responseBody : 'dropping';
  }

  /** The unverified body; null if the server does not answer. */
  async #get(server: string, hash: string, attempt?: Attempt): Promise<Uint8Array | null> {
    const answer = await this.#uplink.download(server, this.#closing.signal, () =>
      this.#request(server, hash, { method: 'GET', headers: {} }, attempt),
    );
    return typeof answer === 'string' || isTransient(answer.status) ? null : answer.body;
  }

  /**
   * Sends a signed request. A 400 or 401 may be due to a wrong clock, so it is retried once with the server's time. If that time is
   * unknown, as it may be in a browser, the retry uses a token with a wide validity margin, for servers that accept an old one.
   * After a slow upload the token may have aged on its way, so the retry's is dated for the end of the upload.
   */
  async #signedRequest(
    server: string,
    hash: string,
    request: RequestFields,
    moreTags?: Tags,
  ): Promise<HttpOutcome> {
    const verb = request.method === 'PUT' ? 'upload' : 'delete';
    // Sign with a separate key per server, so that a token is useless at any other server. A `server` tag would do the same, but servers
    // that don't know their own name reject it.
    const signer = hmac(this.#secret, encodeUtf8(`lockstep blossom key\0${server}\0${hash}`));
    const club = this.#clubAt(server);
    const send = (
      now: number,
      backdateMs = TOKEN_BACKDATE_MS,
      expiryMs = TOKEN_EXPIRY_MS,
    ): Promise<HttpOutcome> => {
      const expiration = String(secondsOf(now + expiryMs));
      const tags = Object.entries({ t: verb, x: hash, expiration, ...moreTags });
      if (club !== undefined) tags.push([PASS_TAG, club.pass]);
      const fields = {
        kind: BLOSSOM_TOKEN_KIND,
        created_at: secondsOf(now - backdateMs),
        tags,
        content: verb,
      };
      const json = JSON.stringify(signEvent(fields, signer));
      // Servers differ in whether they accept base64 or base64url. With the JSON padded to a multiple of three bytes, the two agree.
      const token = base64Of(encodeUtf8(json.padEnd(Math.ceil(json.length / 3) * 3)));
      const headers = { ...request.headers, Authorization: `Nostr ${token}` };
      return this.#request(server, verb === 'upload' ? verb : hash, { ...request, headers });
    };
    const bytes = request.body?.length ?? 0;
    const lateMs = (): number => bytes * (this.#judgeLate.get(server)?.msPerByte ?? 0);
    const start = monotonicNow();
    const answer = await send(wallNow() + lateMs());
    if (typeof answer === 'string' || ![400, 401].includes(answer.status)) return answer;
    const tookMs = monotonicNow() - start;
    if (bytes > 0 && tookMs > TOKEN_BACKDATE_MS)
      this.#judgeLate.set(server, { msPerByte: tookMs / bytes });
    else this.#judgeLate.delete(server);
    if (!Number.isNaN(answer.date)) return send(answer.date + lateMs());
    return lateMs() > 0
      ? send(wallNow() + lateMs())
      : send(wallNow(), CLOCK_ERROR_MS, CLOCK_ERROR_MS);
  }

  #isCoolingDown(server: string): boolean {
    return monotonicNow() < (this.#timedOutAt.get(server) ?? -Infinity) + COOLDOWN_MS;
  }

  async #request(
    server: string,
    path: string,
    fields: RequestFields,
    attempt?: Attempt,
  ): Promise<HttpOutcome> {
    if (this.#isCoolingDown(server)) return 'lost';
    const allowed = this.#allowed;
    const timing = this.#uplink.fileServer(server);
    const answer = await timedRequest({
      ...fields,
      url: `${this.#dial?.get(server) ?? server}/${path}`,
      isPublicOnly: !(allowed instanceof RegExp ? allowed.test(server) : allowed.includes(server)),
      responseBytesMax: SEALED_PART_BYTES_MAX,
      uplink: this.#uplink,
      timing,
      signals: [
        this.#closing.signal,
        attempt?.abort.signal ?? [],
        fields.turn?.signal ?? [],
      ].flat(),
      onData: (bytes) => {
        timing.heardAt = monotonicNow();
        if (attempt !== undefined) attempt.bytes += bytes;
      },
    });
    this.#hasHeard ||= typeof answer !== 'string';
    if (answer !== 'timeout') return answer;
    this.#timedOutAt.set(server, monotonicNow());
    return 'lost';
  }
}

type RequestFields = Pick<HttpRequest, 'body' | 'headers' | 'method'> & {
  readonly turn?: UploadTurn;
};
type Put = (hash: string, body: Uint8Array, tags?: Tags) => Promise<HttpOutcome>;
type Tags = Readonly<Record<string, string>>;

function failureOf(answer: HttpOutcome): Failure | null {
  if (typeof answer === 'string') return answer === 'forbidden' ? answer : 'unreachable';
  if (answer.status >= 400) return isTransient(answer.status) ? 'unreachable' : 'refusing';
  return null;
}

function isTransient(status: number): boolean {
  return status === 429 || status >= 500;
}

/**
 * Tests whether a server accepts encrypted uploads from an unknown user, and serves them back: the smallest part, and then the largest,
 * which a proxy may refuse. `relays` may hold the server's pass. The probe does not queue behind the uploads of the `uplink`, and only takes its round trip.
 */
export async function probeFileServer(
  url: string,
  allowed: readonly string[] | RegExp,
  relays: readonly string[] = [],
  { dial, uplink }: Routing = {},
): Promise<ServerProbe> {
  const own = new Uplink();
  own.relay('').trackAnswer(uplink?.roundTripMs ?? 0);
  const secret = secureRandomBytes(BLOB_KEY_BYTES);
  const client = new BlossomClient(allowed, secret, () => relays, { dial, uplink: own });
  const probe = (bytes: number): Promise<ServerProbe['result']> => {
    const key = secureRandomBytes(BLOB_KEY_BYTES);
    const part = sealPart(key, { index: 0, isLast: true }, new Uint8Array(bytes));
    return client.probe(url, part, own.fileServer(url).silenceMs, bytes === 0);
  };
  const smallest = await probe(0);
  if (smallest !== 'keeps') return { url, result: smallest };
  const largest = await probe(PART_CONTENT_BYTES_MAX);
  // A timeout now may be due to this device's own slow uplink.
  return { url, result: client.isClosed ? 'keeps' : largest };
}
