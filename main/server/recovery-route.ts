/**
 * Stores and serves the recovery files of passkeys. Reading takes only the id, since an empty browser has nothing else. Writing takes the
 * pass, and a member's recovery invite that vouches for the file. Once that invite has ended, the file is refused, and later deleted.
 */
import type { IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { RECOVERY_PATH } from '../../shared/mailbox/club-server.ts';
import { KeyedTokenBuckets } from '../../shared/util/token-bucket.ts';
import type { RecoveryInviteState } from '../peer/commands/device-commands.ts';
import {
  parseStoredFile,
  STORED_FILE_BYTES_MAX,
  verifyStoredFile,
} from '../peer/keys/stored-file.ts';
import { ConnectionLimiter } from '../peer/network/connection-limiter.ts';
import type { PageRoute } from '../platform/pages/page-route.ts';
import {
  RECOVERY_FILES_PER_PERSON,
  RECOVERY_REQUESTS_PER_SOURCE,
  RECOVERY_TRANSFERS,
} from './stores/limits.ts';
import { isPass } from './stores/pass.ts';
import type { StoreThread } from './stores/store-thread.ts';

const PATH = new RegExp(`^${RECOVERY_PATH}([0-9a-f]{64})$`);

/** The files share the page's origin, so a browser must run none. */
const HEADERS = {
  'cache-control': 'no-store',
  'content-type': 'application/octet-stream',
  'content-security-policy': "sandbox; default-src 'none'",
  'x-content-type-options': 'nosniff',
};

const STATUS = {
  stored: 204,
  forged: 401,
  forbidden: 403,
  missing: 404,
  'bad-method': 405,
  stale: 409,
  'too-large': 413,
  full: 413,
  busy: 429,
  failed: 503,
} as const;

type Outcome = keyof typeof STATUS;

export interface RecoveryRouteDeps {
  readonly pass: string;
  /** Null until the stores are open. */
  readonly store: () => Pick<StoreThread, 'call'> | null;
  /** The invites of the server's own group. Null while its peer doesn't run. */
  readonly invites: () => { recoveryInvite(key: string): RecoveryInviteState | null } | null;
}

export class RecoveryRoute implements PageRoute {
  readonly #deps: RecoveryRouteDeps;
  readonly #rates = new KeyedTokenBuckets<string>(RECOVERY_REQUESTS_PER_SOURCE);
  readonly #transfers = new ConnectionLimiter(() => performance.now(), RECOVERY_TRANSFERS);
  /** One change at a time, because each depends on what is stored. */
  #changes: Promise<unknown> = Promise.resolve();
  #waitingWrites = 0;

  constructor(deps: RecoveryRouteDeps) {
    this.#deps = deps;
  }

  readonly answer: NonNullable<PageRoute['answer']> = (request, response, client) => {
    const id = PATH.exec(request.url ?? '')?.[1];
    if (id === undefined) return false;
    const slot = this.#rates.tryTake(client, 1, performance.now())
      ? this.#transfers.enter(client, () => response.destroy())
      : null;
    response.once('close', () => slot?.release());
    const reply = (outcome: Outcome | Uint8Array): void => {
      if (typeof outcome !== 'string') response.writeHead(200, HEADERS).end(outcome);
      else response.writeHead(STATUS[outcome], { ...HEADERS, connection: 'close' }).end();
    };
    if (slot === null) reply('busy');
    else this.#serve(id, request).then(reply, () => response.destroy());
    return true;
  };

  /** Deletes the files whose invite has ended. A file with an unknown invite stays: the server may have been restored, and be catching up. */
  sweep(): Promise<void> {
    return this.#change(() => this.#deleteEnded());
  }

  async #serve(id: string, request: IncomingMessage): Promise<Outcome | Uint8Array> {
    const { headers, method } = request;
    if (method === 'GET') return this.#read(id);
    if (method !== 'PUT') return 'bad-method';
    if (!isPass(headers.authorization ?? '', `Bearer ${this.#deps.pass}`)) return 'forbidden';
    if (!(Number(headers['content-length']) <= STORED_FILE_BYTES_MAX)) return 'too-large';
    const content = await buffer(request);
    // A body stays in memory until its turn, also if its connection has closed.
    if (this.#waitingWrites >= RECOVERY_TRANSFERS.atOnce) return 'busy';
    this.#waitingWrites += 1;
    return this.#change(() => this.#write(id, content)).finally(() => (this.#waitingWrites -= 1));
  }

  async #read(id: string): Promise<Outcome | Uint8Array> {
    const content = await this.#deps.store()?.call('readRecoveryFile', [id]);
    if (content === undefined || content === 'failed' || this.#deps.invites() === null)
      return 'failed';
    return content === null || this.#hasEnded(parseStoredFile(content).invite)
      ? 'missing'
      : content;
  }

  async #write(id: string, content: Uint8Array): Promise<Outcome> {
    const [store, invites] = [this.#deps.store(), this.#deps.invites()];
    if (store === null || invites === null) return 'failed';
    const file = verifyStoredFile(id, content);
    if (file === null) return 'forged';
    const invite = invites.recoveryInvite(file.invite);
    if (invite?.isValid !== true) return 'forbidden';
    const stored = await store.call('readRecoveryFile', [id]);
    const rows = await store.call('listRecoveryFiles', []);
    if (stored === 'failed' || rows === 'failed') return 'failed';
    const earlier = stored && parseStoredFile(stored);
    if (earlier !== null && earlier.publicKey !== file.publicKey) return 'forbidden';
    if (earlier !== null && earlier.version >= file.version) return 'stale';
    const others = rows.filter(
      (row) => row.id !== id && invites.recoveryInvite(row.invite)?.person === invite.person,
    );
    const ended = others.filter((row) => this.#hasEnded(row.invite));
    if (others.length - ended.length >= RECOVERY_FILES_PER_PERSON) return 'full';
    for (const row of ended) await store.call('deleteRecoveryFile', [row.id]);
    return store.call('putRecoveryFile', [{ id, invite: file.invite }, content]);
  }

  async #deleteEnded(): Promise<void> {
    const store = this.#deps.store();
    const rows = await store?.call('listRecoveryFiles', []);
    for (const { id, invite } of typeof rows === 'object' ? rows : [])
      if (this.#hasEnded(invite)) await store?.call('deleteRecoveryFile', [id]);
  }

  #hasEnded(invite: string): boolean {
    return this.#deps.invites()?.recoveryInvite(invite)?.isValid === false;
  }

  #change<Value>(work: () => Promise<Value>): Promise<Value> {
    const done = this.#changes.then(work);
    this.#changes = done.catch(() => null);
    return done;
  }
}
