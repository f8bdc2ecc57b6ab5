/**
 * Drives one headless peer process as a black box through its JSON interface, with no import from main/. Every wait has
 * a deadline and a description, and signals go only to the spawned pid.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, openSync, writeSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { fileURLToPath } from 'node:url';
import { processorMsOf, residentMbOf } from '../usage.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
export const cliPath = `${root}dist/main/cli.js`;

/** Default deadline for a condition. It lies well above the longest patience: just after an outage, a suspicion may take 20 s. */
export const PEER_TIMEOUT_MS = 45_000;

/** Poll interval for conditions on files or the log, whose changes emit no event. */
const LOOK_MS = 100;

/** A final entry as the `final` event has it. */
export interface FinalEvent {
  readonly event: 'final';
  readonly seq: number;
  readonly epoch: readonly [number, number];
  readonly kind: 'message' | 'voters' | 'leader';
  readonly message: string;
  readonly author: string;
  readonly text: string | null;
  readonly sentAt: number;
  readonly hash: string;
  /** Set for a membership record, which is not shown to users. */
  readonly belonging?: string;
  /** Set for a record of the mailbox, which is not shown to users. */
  readonly mailbox?: string;
  /** Set for a features record, which is not shown to users. */
  readonly features?: number;
  readonly file?: { readonly name: string; readonly size: number; readonly digest: string };
  readonly topic?: string;
  /** With `--verify`. */
  readonly signed?: boolean;
  readonly voters?: readonly { id: number; key: string; name: string; address: string }[];
}

export interface StatusEvent {
  readonly event: 'status';
  readonly id: number;
  readonly role: string;
  readonly established: boolean;
  readonly synchronising: boolean;
  readonly leader: number | null;
  readonly epoch: readonly [number, number];
  readonly voters: readonly number[];
  /** Voter sets in effect, newest last. */
  readonly lists: readonly (readonly number[])[];
  readonly commit: number;
  readonly hash: string;
  readonly pending: number;
  readonly diverged: boolean;
  readonly takeover?: { readonly id: number; readonly at: number | null };
  readonly leadWait?: { readonly id: number; readonly cause: string; readonly until?: number };
  readonly topics?: readonly {
    readonly id: string;
    readonly name: string;
    readonly isClosed: boolean;
  }[];
  /** Connections through the internet, and the members that relay them. */
  readonly farLinks: readonly { readonly to: number; readonly through: number | null }[];
  readonly members: readonly {
    readonly id: number;
    readonly address: string;
    readonly departed?: boolean;
    readonly uninvited?: boolean;
    readonly heard?: boolean;
    readonly admin?: boolean;
  }[];
  readonly peers: readonly {
    id: number;
    connected: boolean;
    suspected: boolean;
    phi: number;
    rttMs: number | null;
    commit: number;
  }[];
}

/** The events that tests inspect; all others are stored unparsed. */
export type JsonEvent =
  | FinalEvent
  | StatusEvent
  | {
      readonly event: 'ready';
      readonly id: number;
      readonly key: string;
      readonly host: string;
      readonly port: number;
      readonly group: string;
      readonly commit: number;
    }
  | {
      readonly event: 'invite';
      readonly key: string;
      readonly link: string;
      readonly ref?: unknown;
    }
  | { readonly event: 'gone-on'; readonly by: string; readonly isHere: boolean }
  | {
      readonly event: 'code';
      readonly code: string;
      readonly address: string;
    }
  | { readonly event: 'accepted'; readonly ref: unknown; readonly message: string }
  | {
      readonly event: 'provisional';
      readonly message: string;
      readonly author: string;
      readonly text: string;
      readonly n: number;
    }
  | { readonly event: 'group-code'; readonly digits: readonly string[]; readonly place: number }
  | { readonly event: 'findings'; readonly findings: readonly object[]; readonly ref?: unknown }
  | { readonly event: 'progress'; readonly at: number; readonly target: number }
  | {
      readonly event: 'file';
      readonly digest: string;
      readonly size: number;
      readonly here: number;
      readonly isWanted: boolean;
      readonly isHeldBack: boolean;
      readonly sources: number;
    }
  | { readonly event: 'saved'; readonly message: string; readonly ref?: unknown }
  | {
      readonly event: 'result';
      readonly text: string;
      readonly closed: boolean;
      readonly options: readonly {
        readonly label: string;
        readonly seated: readonly string[];
        readonly line: readonly string[];
      }[];
      readonly ref?: unknown;
    }
  | { readonly event: 'history'; readonly entries: readonly FinalEvent[] }
  | {
      readonly event: 'error';
      readonly code: string;
      readonly message: string;
      readonly ref?: unknown;
    };

/** How a process ended. */
export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface SpawnOptions {
  readonly args: readonly string[];
  /** Per-user folder of keys and default data, so that no test sees another's. */
  readonly home: string;
  /** Another build of the program than the one in dist. */
  readonly program?: string;
  /** Command prefix, such as `ip netns exec NAME`. */
  readonly wrap?: readonly string[];
  /** Other environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** Where stderr goes; kept in memory as well. */
  readonly logFile?: string;
}

/** A spawned peer and all its output so far. */
export class PeerProcess {
  readonly child: ChildProcess;
  readonly events: JsonEvent[] = [];
  /** Final entries in the order of their events. */
  readonly final: FinalEvent[] = [];
  /** Ids of accepted messages by ref. */
  readonly accepted = new Map<unknown, string>();
  /** String refs of the `send` and `delete` commands that the peer has neither accepted nor refused yet. */
  readonly unanswered = new Set<string>();
  /** Lines of stdout that were no JSON object: always a fault. */
  readonly garbage: string[] = [];
  stderr = '';
  exit: Exit | null = null;
  readonly #watchers = new Set<() => void>();
  readonly #ended: Promise<Exit>;

  constructor(options: SpawnOptions) {
    const program = options.program ?? cliPath;
    const words = [program, ...options.args];
    const [command, ...args] = [...(options.wrap ?? []), process.execPath, ...words];
    this.child = spawn(command ?? process.execPath, args, {
      cwd: options.home,
      env: { ...process.env, LOCKSTEP_HOME: options.home, LOCKSTEP_STUN: 'off', ...options.env },
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    const log = options.logFile === undefined ? null : openSync(options.logFile, 'a');
    this.child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.stderr += text;
      if (log !== null) writeSync(log, text);
    });
    // Some tests kill the peer while they write to it, so write errors are expected.
    this.child.stdin?.on('error', () => undefined);
    this.#readLines();
    this.#ended = new Promise((settle) => {
      this.child.once('close', (code, signal) => {
        if (log !== null) closeSync(log);
        this.exit = { code, signal };
        this.#notify();
        settle(this.exit);
      });
    });
  }

  get pid(): number {
    const { pid } = this.child;
    if (pid === undefined) throw new Error('the peer could not be started');
    return pid;
  }

  /** Resident memory, MB; Linux only. */
  get residentMb(): number {
    return residentMbOf(this.pid);
  }

  /** Processor time that it has used so far, milliseconds; Linux only. */
  get processorMs(): number {
    return processorMsOf(this.pid);
  }

  /** Writes commands as JSON lines, in a single write. */
  send(...commands: readonly object[]): void {
    for (const { cmd, ref } of commands as readonly { cmd?: string; ref?: unknown }[]) {
      if ((cmd === 'send' || cmd === 'delete') && typeof ref === 'string') this.unanswered.add(ref);
    }
    this.child.stdin?.write(commands.map((command) => `${JSON.stringify(command)}\n`).join(''));
  }

  /** Writes a command, and waits for the event that answers it. */
  async ask(command: object): Promise<JsonEvent> {
    const ref = randomUUID();
    this.send({ ...command, ref });
    return await this.until(`the answer to ${JSON.stringify(command)}`, () =>
      this.events.find((event) => 'ref' in event && event.ref === ref),
    );
  }

  /** Sends a text and returns its record id; throws if it is refused. */
  async say(command: object): Promise<string> {
    const answer = await this.ask(command);
    if (answer.event !== 'accepted') throw new Error(`refused: ${JSON.stringify(answer)}`);
    return answer.message;
  }

  /** Creates an invite and returns its link. By default it is reusable and never expires. */
  async invite(terms: { readonly uses?: number; readonly hours?: number } = {}): Promise<string> {
    const answer = await this.ask({ cmd: 'invite', uses: 0, hours: 0, ...terms });
    if (answer.event === 'invite') return answer.link;
    if (answer.event !== 'error' || answer.code !== 'NOT_READY') {
      throw new Error(`no invite: ${JSON.stringify(answer)}`);
    }
    // A peer that has just joined may still lack the history.
    await this.change(LOOK_MS);
    return this.invite(terms);
  }

  /** Writes a line as it is. */
  sendRaw(text: string | Uint8Array): void {
    this.child.stdin?.write(text);
  }

  /** Waits until `condition` gives something other than undefined, null or false. */
  async until<T>(
    what: string,
    condition: () => T | undefined | null | false,
    limitMs = PEER_TIMEOUT_MS,
  ): Promise<T> {
    const deadline = Date.now() + limitMs;
    for (;;) {
      const value = condition();
      if (value !== undefined && value !== null && value !== false) return value;
      const left = deadline - Date.now();
      if (left <= 0) throw new Error(`${what}: not within ${limitMs} ms\n${this.describe()}`);
      await this.change(Math.min(left, LOOK_MS));
    }
  }

  /** Waits for an event of this kind that satisfies `accepts`, past or future. */
  async event<K extends JsonEvent['event']>(
    kind: K,
    accepts: (event: Extract<JsonEvent, { event: K }>) => boolean = () => true,
    limitMs = PEER_TIMEOUT_MS,
  ): Promise<Extract<JsonEvent, { event: K }>> {
    return await this.until(
      `event ${kind}`,
      () =>
        this.events.find(
          (event): event is Extract<JsonEvent, { event: K }> =>
            event.event === kind && accepts(event as Extract<JsonEvent, { event: K }>),
        ),
      limitMs,
    );
  }

  /** Asks for a fresh status. */
  async status(): Promise<StatusEvent> {
    const before = this.events.length;
    this.send({ cmd: 'status' });
    return await this.until('status', () =>
      this.events.slice(before).find((event): event is StatusEvent => event.event === 'status'),
    );
  }

  /** Asks for statuses until one satisfies `accepts`. */
  async statusWhere(
    what: string,
    accepts: (status: StatusEvent) => boolean,
    limitMs = PEER_TIMEOUT_MS,
  ): Promise<StatusEvent> {
    const deadline = Date.now() + limitMs;
    for (;;) {
      const status = await this.status();
      if (accepts(status)) return status;
      if (Date.now() > deadline) throw new Error(`${what}: not reached\n${this.describe()}`);
      await this.change(50);
    }
  }

  /** The text of every final message so far. */
  texts(): readonly string[] {
    return this.final.flatMap((entry) => (entry.text === null ? [] : [entry.text]));
  }

  signal(name: NodeJS.Signals): void {
    this.child.kill(name);
  }

  /** Ends the process at once, as a crash does. */
  async kill(): Promise<Exit> {
    if (this.exit === null) this.signal('SIGKILL');
    return await this.#ended;
  }

  /** Waits for the process to end by itself. */
  async ended(limitMs = PEER_TIMEOUT_MS): Promise<Exit> {
    return await this.until('the end of the process', () => this.exit, limitMs);
  }

  /** Leaves gracefully. */
  async quit(): Promise<Exit> {
    this.send({ cmd: 'quit' });
    return await this.ended();
  }

  /** The last events and the log, for a failure's message. */
  describe(): string {
    const statuses = this.events.filter(({ event }) => event === 'status').slice(-2);
    const told = this.events.filter(({ event }) => event !== 'status' && event !== 'accepted');
    const last = [...told.slice(-8), ...statuses].map((event) =>
      JSON.stringify(event).slice(0, 700),
    );
    const ended = this.exit === null ? 'running' : JSON.stringify(this.exit);
    return `peer ${this.child.pid} (${ended})\n${last.join('\n')}\n${this.stderr.slice(-3_000)}`;
  }

  #readLines(): void {
    const decoder = new StringDecoder('utf8');
    // A line may be many megabytes long, so its chunks are joined once, at the newline.
    let parts: string[] = [];
    this.child.stdout?.on('data', (bytes: Buffer) => {
      const [first = '', ...others] = decoder.write(bytes).split('\n');
      parts.push(first);
      if (others.length === 0) return;
      const rest = others.pop() ?? '';
      for (const line of [parts.join(''), ...others]) this.#handleLine(line);
      parts = [rest];
      this.#notify();
    });
  }

  #handleLine(line: string): void {
    let event: JsonEvent;
    try {
      event = JSON.parse(line) as JsonEvent;
    } catch {
      this.garbage.push(line);
      return;
    }
    // Final entries are many; they are kept once, in their own list.
    if (event.event === 'final') this.final.push(event);
    else this.events.push(event);
    if (event.event === 'accepted') this.accepted.set(event.ref, event.message);
    if ('ref' in event && typeof event.ref === 'string') this.unanswered.delete(event.ref);
  }

  #notify(): void {
    for (const watcher of this.#watchers) watcher();
  }

  /** Waits until the process emits output or exits, at most this long. */
  async change(limitMs: number): Promise<void> {
    await new Promise<void>((settle) => {
      const done = (): void => {
        clearTimeout(timer);
        this.#watchers.delete(done);
        settle();
      };
      const timer = setTimeout(done, limitMs);
      this.#watchers.add(done);
    });
  }
}
