/**
 * How a command asks the peer that runs on a data folder: `lockstep status`, `invite`, `export` and `backup`. The peer
 * answers on a socket in that folder, which only the folder's user can open, whatever others may do in the folder. One line
 * asks, and one line of JSON answers. The app has such a socket for `backup` alone.
 */
import { randomUUID } from 'node:crypto';
import { chmodSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { NodeStatus, Seq, WaitingMessage } from '../../shared/model.ts';
import { err, ok, type Result } from '../../shared/result.ts';
import type { Logger } from '../peer/logger.ts';
import { type Pin, pinDatabase } from '../peer/storage/sqlite-log-store.ts';
import { noteOn } from './terminal/membership-commands.ts';
import { peerLines, statusLines } from './terminal/status-lines.ts';

/** What can be asked, and its answer. */
export interface Answers {
  readonly status: NodeStatus;
  /** Null while the group is not known. */
  readonly invite: string | null;
  /** The same. */
  readonly log: LogPart | null;
}

/** Some of the final entries, from the number on that was asked for; bytes are in base64. */
export interface LogPart {
  /** The roots of the group: its id is their digest. */
  readonly roots: string;
  /** Entries up to here are final. */
  readonly commit: Seq;
  /** As the log packs them. */
  readonly entries: string;
  /** Hidings that are not final yet. Only the part from 1 has them, and older peers leave them out. */
  readonly hidings?: readonly WaitingMessage[];
}

type Question = keyof Answers;

/** Gives the answer to each question; `from` is the number behind it, or 1. */
export type Answerer = {
  readonly [Q in Question]: (from: Seq) => Answers[Q] | Promise<Answers[Q]>;
};

const QUESTION = /^(status|invite|log)(?: (\d{1,15}))?\n$/;
/** Asks for a pin of the database, or of that of the app's group with this name. */
const PIN_QUESTION = /^pin(?: ([\w-]{1,64}))?\n$/;
/** The longest question, characters. */
const QUESTION_MAX = 70;
/** A pin makes the write-ahead log grow and keeps deleted texts on disk, so it ends after an hour; milliseconds. */
const PIN_MS = 3_600_000;
/** A pin waits for the disk, and for the copy of another backup; milliseconds. */
const PIN_ANSWER_MS = 60_000;
/** A peer that is up answers at once, milliseconds. */
const ANSWER_MS = 5_000;
/** The longest path of a socket that every system takes, bytes. A longer one is reached by a short way. */
const SOCKET_PATH_MAX = 103;

/** In the data folder: the socket itself, or on Windows the name of the pipe. */
const SOCKET_FILE = 'peer.sock';
const PIPE_FILE = 'peer.pipe';

/** In the app's data folder: it has a data folder for each group. */
export const GROUPS_FOLDER = 'groups';

/**
 * Answers until the server is closed; without an `answerer` only requests for a pin. The data folder must belong to this
 * process: a socket that a crash has left there is removed.
 */
export function answerCommands(folder: string, answerer: Answerer | null, log: Logger): Server {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.setTimeout(ANSWER_MS, () => socket.destroy());
    let asked = '';
    socket.setEncoding('utf8').on('data', (piece: string) => {
      asked += piece;
      const [, question, from = '1'] = QUESTION.exec(asked) ?? [];
      const [isPin, group] = PIN_QUESTION.exec(asked) ?? [];
      if (isPin !== undefined) {
        void servePin(socket, group === undefined ? folder : join(folder, GROUPS_FOLDER, group));
      } else if (question !== undefined && answerer !== null) {
        const answer = answerOf(answerer, question as Question, Number(from));
        void answer.then((given) => socket.end(JSON.stringify(given)));
      } else if (asked.includes('\n') || asked.length > QUESTION_MAX) socket.destroy();
    });
  });
  const notHeard = (why: string): void => log.warn('commands-not-heard', { why });
  server.on('error', ({ message }) => notHeard(message));
  try {
    listenIn(folder, server);
  } catch (error) {
    notHeard((error as Error).message);
  }
  return server;
}

/**
 * Answers `true` once the database is pinned. At the next line it releases the pin, and answers whether the pin has held.
 * The end of the connection releases it too.
 */
async function servePin(socket: Socket, folder: string): Promise<void> {
  socket.removeAllListeners('data').setTimeout(PIN_MS);
  const isDone = new Promise((done) => {
    socket.once('data', done).once('close', done);
  });
  const pin = await pinDatabase(folder);
  if (pin !== null) socket.write('true\n');
  if (pin !== null) await isDone;
  socket.end(`${(await pin?.release()) ?? false}\n`);
}

/** Asks the program that runs on this folder to pin its database, or that of one of its groups; null if none does it. */
export async function pinRunning(folder: string, group?: string): Promise<Pin | null> {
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
    : bySocketPath(folder, (path) => connect(path));
}

function listenIn(folder: string, server: Server): void {
  if (process.platform === 'win32') {
    server.listen(newPipe(folder));
    return;
  }
  const path = join(resolve(folder), SOCKET_FILE);
  rmSync(path, { force: true });
  bySocketPath(folder, (short) => server.listen(short));
  // The socket is there now, with the rights that files have here by default. An invite is for the user alone.
  if (server.listening) chmodSync(path, 0o600);
}

/**
 * Uses the socket of a data folder by a path that the system takes: its own, or one through a link to the folder. The link
 * is needed only while the socket is bound or connected to, and both happen at once.
 */
function bySocketPath<T>(folder: string, use: (path: string) => T): T {
  const path = join(resolve(folder), SOCKET_FILE);
  if (Buffer.byteLength(path) <= SOCKET_PATH_MAX) return use(path);
  // Nobody else can change what lies in it.
  const own = mkdtempSync(join(tmpdir(), 'lockstep-'));
  try {
    const link = join(own, 'data');
    symlinkSync(resolve(folder), link);
    return use(join(link, SOCKET_FILE));
  } finally {
    rmSync(own, { recursive: true });
  }
}

async function answerOf(answerer: Answerer, question: Question, from: Seq): Promise<unknown> {
  return await answerer[question](from);
}

/** What a command prints, and its exit code: 0 if the peer has answered. */
interface Told {
  readonly code: 0 | 1;
  readonly words: string;
  /** For a person, beside what a program may read. */
  readonly note?: string | null;
}

/** `status`: how the peer stands that runs on this data folder. */
export async function describeRunning(folder: string, isForPrograms: boolean): Promise<Told> {
  const status = await askPeer(folder, 'status');
  if (!status.ok) return { code: 1, words: status.error };
  const { value } = status;
  const words = isForPrograms
    ? JSON.stringify(value)
    : [...statusLines(value), ...peerLines(value)].join('\n');
  return { code: 0, words };
}

/** `invite`: a link of that peer. */
export async function inviteOfRunning(folder: string): Promise<Told> {
  const invite = await askPeer(folder, 'invite');
  if (!invite.ok) return { code: 1, words: invite.error };
  return invite.value === null
    ? { code: 1, words: 'This peer has not found its group yet.' }
    : { code: 0, words: invite.value, note: noteOn(invite.value) };
}

/** Asks the peer that runs on this data folder; the error says in words why there is no answer. */
export async function askPeer<Q extends Question>(
  folder: string,
  question: Q,
  from: Seq = 1,
): Promise<Result<Answers[Q], string>> {
  try {
    const socket = connectTo(folder);
    socket.setTimeout(ANSWER_MS, () => socket.destroy(new Error('no answer')));
    socket.write(from === 1 ? `${question}\n` : `${question} ${from}\n`);
    return ok(JSON.parse(await text(socket)) as Answers[Q]);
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
 * Windows has its pipes outside of all folders, and any user can take a name that can be guessed. So the name is new at each
 * start, and a file in the data folder has it.
 */
function newPipe(folder: string): string {
  const path = `\\\\.\\pipe\\lockstep-${randomUUID()}`;
  writeFileSync(join(folder, PIPE_FILE), path);
  return path;
}
