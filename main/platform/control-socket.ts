/**
 * The control socket, through which `lockstep status` and the other subcommands reach a running peer. It lies in
 * the data folder, and only its owner can open it, whatever the folder's permissions. A request is one line, and the
 * response is one line of JSON. The app opens such a socket for `backup` only.
 */
import { randomUUID } from 'node:crypto';
import { chmodSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import * as v from 'valibot';
import type { PublicAddressReport } from '../../shared/diagnostics/findings.ts';
import type { StatusJson } from '../../shared/status/json.ts';
import type { ServerProbe } from '../../shared/status/mailbox.ts';
import {
  INVITE_USES_MAX,
  type MessageId,
  type PeerError,
  type Seq,
  TEXT_BYTES_MAX,
} from '../../shared/model.ts';
import { TAP_ID } from '../../shared/taps.ts';
import { parseJson } from '../../shared/util/parse-json.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import type { FetchProgress } from '../peer/files/export-hold.ts';
import type { Logger } from '../util/logger.ts';
import { type DatabasePin, pinDatabase } from '../peer/storage/sqlite-log-store.ts';

/** The response type of each request. */
export interface ControlResponses {
  /** `disk` only with `--serve`. */
  readonly status: StatusJson & {
    readonly disk?: Readonly<Record<'letterBytes' | 'fileBytes' | 'quotaBytes', number>>;
  };
  /** The lines that the terminal would print. */
  readonly member: readonly string[];
  /** Null while the group is not known. */
  readonly invite: string | { readonly refusal: string } | null;
  /** Null while the group is not known. */
  readonly log: ControlLogBatch | null;
  /** Begins or extends an export's hold on the files. Null if the group is closed. */
  readonly hold: FetchProgress | null;
  /** Ends that hold. */
  readonly unhold: null;
  /** Empty unless the peer uses the mailbox. */
  readonly probe: readonly ServerProbe[];
  /** Null without `--serve`. */
  readonly address: PublicAddressReport | null;
  /** Coturn's configuration, or why there is none. */
  readonly coturn: Result<string, string>;
  /** Comes once the message is durable. */
  readonly send: Result<
    { readonly message: MessageId; readonly warnings: readonly string[] },
    PeerError
  >;
  /** Whether another member or a relay is known to have the message and its file. */
  readonly delivered: Result<boolean, PeerError>;
  readonly hooks: Result<
    readonly { readonly name: string; readonly topic: string | null }[],
    PeerError
  >;
  /** The page's URL. */
  readonly addhook: Result<string, PeerError>;
  readonly removehook: Result<null, PeerError>;
}

/** The requests of `lockstep send` and `lockstep hook`. */
export type ProgramRequest = 'send' | 'delivered' | 'hooks' | 'addhook' | 'removehook';

/** A batch of final entries, starting at the requested sequence number. Bytes are in base64. */
export interface ControlLogBatch {
  /** The group's roots, whose digest is the group id. */
  readonly roots: string;
  /** The commit index. */
  readonly commit: Seq;
  /** In the log's packed encoding. */
  readonly entries: string;
  /** The pending messages, see main/cli/log-batch.ts. Only the batch that starts at 1 has any. */
  readonly pending: string;
}

type ControlRequest = keyof ControlResponses;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const inviteLimit = v.pipe(count, v.minValue(1), v.maxValue(INVITE_USES_MAX));

/** The argument of each request, which follows its name as JSON. */
const ARGUMENTS = {
  status: v.unknown(),
  invite: v.optional(v.object({ uses: inviteLimit, hours: inviteLimit, asks: v.boolean() })),
  member: v.object({
    command: v.picklist(['admin', 'unadmin', 'remove', 'admit', 'decline', 'confirm']),
    name: v.string(),
  }),
  /** The first sequence number. */
  log: v.optional(count, 1),
  /** The messages whose files the peer is to download. */
  hold: v.array(v.string()),
  unhold: v.unknown(),
  probe: v.unknown(),
  address: v.unknown(),
  coturn: v.unknown(),
  send: v.object({
    tap: v.pipe(v.string(), v.regex(TAP_ID)),
    text: v.string(),
    topic: v.optional(v.string()),
    /** An absolute path. */
    file: v.optional(v.string()),
  }),
  delivered: v.pipe(v.string(), v.uuid()),
  hooks: v.unknown(),
  addhook: v.object({
    name: v.string(),
    hash: v.pipe(v.string(), v.hexadecimal(), v.length(64)),
    topic: v.optional(v.string()),
  }),
  removehook: v.string(),
};

export type ControlArguments = {
  readonly [Q in ControlRequest]: v.InferOutput<(typeof ARGUMENTS)[Q]>;
};

export type ControlHandlers = {
  readonly [Q in ControlRequest]: (
    argument: ControlArguments[Q],
  ) => ControlResponses[Q] | Promise<ControlResponses[Q]>;
};

const REQUEST = new RegExp(`^(${Object.keys(ARGUMENTS).join('|')})(?: ([^\\n]+))?\\n$`);
/** Requests a pin, which keeps the database file unchanged while a backup copies it. In the app, the argument names the group. */
const PIN_REQUEST = /^pin(?: ([\w-]{1,64}))?\n$/;
/** Maximum length of a request, in characters. JSON takes up to six for each byte of a text. */
const REQUEST_LENGTH_MAX = 8 * TEXT_BYTES_MAX;
/** A pin expires after an hour, because it makes the write-ahead log grow and keeps deleted texts on disk. */
const PIN_MS = 3_600_000;
/** Timeout of a pin request, which waits for the disk and for any other backup to finish copying. */
const PIN_ANSWER_MS = 60_000;
/** Timeout of other requests; a running peer answers at once. */
const ANSWER_MS = 5_000;
/** Timeout of a probe request: probing a server takes up to 14 s. */
const PROBE_ANSWER_MS = 20_000;
/** Timeout of a request that writes a record, which may copy a file of 4 GB or wait for one. */
const WRITE_ANSWER_MS = 600_000;
/** Longest socket path that every OS accepts, in bytes. A longer path is reached through a symlink. */
const SOCKET_PATH_MAX = 103;

/** The socket in the data folder; on Windows, a file that holds the pipe's name. */
const SOCKET_FILE = 'peer.sock';
const PIPE_FILE = 'peer.pipe';

/** Subfolder of the app's data folder, with one data folder per group. */
export const GROUPS_FOLDER = 'groups';

/**
 * Serves requests until the server is closed; if `handlers` is null, only pin requests. This process must own the data
 * folder, because a socket left behind by a crash is removed.
 */
export function serveControlSocket(
  folder: string,
  handlers: ControlHandlers | null,
  logger: Logger,
): Server {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.setTimeout(ANSWER_MS, () => socket.destroy());
    let received = '';
    socket.setEncoding('utf8').on('data', (chunk: string) => {
      received += chunk;
      const [, request, json] = REQUEST.exec(received) ?? [];
      const [isPin, group] = PIN_REQUEST.exec(received) ?? [];
      if (isPin !== undefined) {
        void servePin(socket, group === undefined ? folder : join(folder, GROUPS_FOLDER, group));
      } else if (request !== undefined && handlers !== null) {
        socket.setTimeout(answerMsOf(request));
        void answerRequest(socket, handlers, request as ControlRequest, json);
      } else if (received.includes('\n') || received.length > REQUEST_LENGTH_MAX) socket.destroy();
    });
  });
  const warnNotListening = (why: string): void => logger.warn('commands-not-heard', { why });
  server.on('error', ({ message }) => warnNotListening(message));
  try {
    listenIn(folder, server);
  } catch (error) {
    warnNotListening((error as Error).message);
  }
  return server;
}

function answerMsOf(request: string): number {
  if (['send', 'invite', 'member', 'addhook'].includes(request)) return WRITE_ANSWER_MS;
  return request === 'probe' || request === 'address' ? PROBE_ANSWER_MS : ANSWER_MS;
}

async function answerRequest(
  socket: Socket,
  handlers: ControlHandlers,
  request: ControlRequest,
  json: string | undefined,
): Promise<void> {
  const argument = v.safeParse(ARGUMENTS[request], json && (parseJson(json) ?? null));
  if (!argument.success) return void socket.destroy();
  socket.end(JSON.stringify(await handlers[request](argument.output as never)));
}

/**
 * Responds `true` once the database is pinned. When the client sends another line, releases the pin and responds whether it held.
 * Closing the connection also releases it.
 */
async function servePin(socket: Socket, folder: string): Promise<void> {
  socket.removeAllListeners('data').setTimeout(PIN_MS);
  const isDone = new Promise((done) => {
    socket.once('data', done).once('close', done);
  });
  const pin = await pinDatabase(folder);
  if (pin === null) return void socket.end('false\n');
  socket.write('true\n');
  await isDone;
  socket.end(`${await pin.release()}\n`);
}

/**
 * Asks the process that runs on this folder to pin its database, or that of one of its groups; null if no process does.
 */
export async function pinRunningDatabase(
  folder: string,
  group?: string,
): Promise<DatabasePin | null> {
  let socket: Socket;
  try {
    socket = connectTo(folder);
  } catch {
    return null;
  }
  const lines = createInterface({ input: socket });
  const answers = lines[Symbol.asyncIterator]();
  socket.on('error', () => undefined).once('close', () => lines.close());
  const ask = async (line: string): Promise<boolean> => {
    const timer = setTimeout(() => socket.destroy(), PIN_ANSWER_MS);
    socket.write(`${line}\n`);
    const answer = await answers.next().catch(() => null);
    clearTimeout(timer);
    return answer?.value === 'true';
  };
  if (await ask(group === undefined ? 'pin' : `pin ${group}`)) {
    return { release: () => ask('release').finally(() => socket.destroy()) };
  }
  socket.destroy();
  return null;
}

function connectTo(folder: string): Socket {
  return process.platform === 'win32'
    ? connect(readFileSync(join(folder, PIPE_FILE), 'utf8'))
    : withShortSocketPath(folder, (path) => connect(path));
}

function listenIn(folder: string, server: Server): void {
  if (process.platform === 'win32') {
    server.listen(newPipe(folder));
    return;
  }
  const path = join(resolve(folder), SOCKET_FILE);
  rmSync(path, { force: true });
  withShortSocketPath(folder, (short) => server.listen(short));
  // The socket was created with default permissions. Restrict it to its owner, because it hands out invites.
  if (server.listening) chmodSync(path, 0o600);
}

/**
 * Calls `use` with a socket path that is short enough for the OS, through a temporary symlink if necessary. The symlink
 * is needed only for bind and connect, which are both synchronous.
 */
function withShortSocketPath<T>(folder: string, use: (path: string) => T): T {
  const path = join(resolve(folder), SOCKET_FILE);
  if (Buffer.byteLength(path) <= SOCKET_PATH_MAX) return use(path);
  // A private folder, so that no other user can replace the symlink.
  const privateFolder = mkdtempSync(join(tmpdir(), 'lockstep-'));
  try {
    const link = join(privateFolder, 'data');
    symlinkSync(resolve(folder), link);
    return use(join(link, SOCKET_FILE));
  } finally {
    rmSync(privateFolder, { recursive: true });
  }
}

/** Sends a request to the peer that runs on this data folder. The error is a message for the user. `onConnected` is called once the request may have arrived. */
export async function queryControlSocket<Q extends ControlRequest>(
  folder: string,
  request: Q,
  argument?: ControlArguments[Q],
  onConnected?: () => void,
): Promise<Result<ControlResponses[Q], string>> {
  try {
    const socket = connectTo(folder).once('connect', () => onConnected?.());
    socket.setTimeout(answerMsOf(request), () => socket.destroy(new Error('no answer')));
    socket.write(
      argument === undefined ? `${request}\n` : `${request} ${JSON.stringify(argument)}\n`,
    );
    return ok(JSON.parse(await text(socket)) as ControlResponses[Q]);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EACCES') {
      return err(`Only root and the user to whom ${folder} belongs can ask its peer.`);
    }
    const isMissing = code === 'ENOENT' || code === 'ECONNREFUSED';
    const why = isMissing ? '' : ` (${code ?? message})`;
    return err(`No peer answers that runs on the data in ${folder}${why}.`);
  }
}

/**
 * Windows pipes have a global namespace, where any user can squat on a guessable name. So each start picks a new name
 * and writes it to a file in the data folder.
 */
function newPipe(folder: string): string {
  const path = `\\\\.\\pipe\\lockstep-${randomUUID()}`;
  writeFileSync(join(folder, PIPE_FILE), path);
  return path;
}
