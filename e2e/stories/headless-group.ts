/** Headless peers for stories: the program's own lifecycle and JSON interface, in the test's process. They end with the test. */
import { cpSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { expect, onTestFinished } from 'vitest';
import { statusToJson } from '../../shared/status/json.ts';
import { err } from '../../shared/util/result.ts';
import { markAsBackup } from '../../main/backup/mark-as-backup.ts';
import { NO_ANSWER, type Transport } from '../../main/peer/network/transport.ts';
import { NO_INVITES, temporaryFolder, until, valueOf } from '../../main/peer/testing/peers.ts';
import { createLogger } from '../../main/platform/logger.ts';
import { network } from '../../main/platform/network.ts';
import { sleep } from '../../main/util/clock.ts';
import { HeadlessPeer } from '../../main/cli/headless-peer.ts';
import { JsonInterface } from '../../main/cli/json/json-interface.ts';
import { mailboxOptionsOf } from '../../main/cli/mailbox-options.ts';
import { type CommandLine, parseCommandLine } from '../../main/cli/options.ts';
import { BufferedStdout } from '../../main/cli/output.ts';

/** Above the longest patience: just after an outage, a suspicion may take 20 s. */
const TIMEOUT_MS = 45_000;

/** One run of the program, and all its output so far. */
export class HeadlessRun {
  // oxlint-disable-next-line typescript/no-explicit-any -- Parsed JSON, on which the stories assert.
  readonly events: Record<string, any>[] = [];
  readonly log: string[] = [];
  exitCode: number | null = null;
  readonly #headless: HeadlessPeer;
  readonly #json: JsonInterface;
  readonly #ended: Promise<void>;
  #refs = 0;

  constructor(args: readonly string[], createTransport: () => Transport) {
    const options = valueOf(parseCommandLine(args)) as CommandLine;
    const logger = createLogger({ level: 'debug', write: (line) => this.log.push(line) });
    const mailbox = mailboxOptionsOf(options, logger);
    let rest = '';
    const stdout = new Writable({
      write: (bytes: Buffer, _encoding, done) => {
        const lines = (rest + bytes.toString('latin1')).split('\n');
        rest = lines.pop() ?? '';
        for (const line of lines) this.events.push(JSON.parse(String(Buffer.from(line, 'latin1'))));
        done();
      },
    });
    const output = new BufferedStdout(stdout, () => undefined);
    let pool;
    const services = {
      createTransport,
      inviteStore: NO_INVITES,
      mailbox: mailbox && { ...mailbox, relays: () => (pool = mailbox.relays()) },
    };
    this.#headless = new HeadlessPeer({ options, output, input: null, logger, services });
    this.#json = new JsonInterface(output, this.#headless, options.verify);
    this.#ended = this.#headless.run(this.#json).then(async (code) => {
      await (await pool)?.close();
      this.exitCode = code;
    });
    onTestFinished(() => this.kill());
  }

  get peer() {
    return this.#headless.peer();
  }

  get status() {
    return statusToJson(this.peer.status());
  }

  /** The text of every final message so far. */
  get texts(): readonly string[] {
    return this.all('final').flatMap(({ text }) => text ?? []);
  }

  all(kind: string) {
    return this.events.filter(({ event }) => event === kind);
  }

  /** Waits for an event of this kind with these fields, past or future. */
  event(kind: string, fields: object = {}) {
    return until(() => {
      const found = this.all(kind).find((one) =>
        expect.objectContaining(fields).asymmetricMatch(one),
      );
      return found ?? expect.fail(`no ${kind} with ${JSON.stringify(fields)}\n${this.#describe()}`);
    }, TIMEOUT_MS);
  }

  async reaches(status: object): Promise<void> {
    await until(() => expect(this.status).toMatchObject(status), TIMEOUT_MS);
  }

  /** Whether this text was reported, with or without a number. */
  hasRead(text: string): boolean {
    return this.events.some((event) => event.text === text);
  }

  async reads(...texts: readonly string[]): Promise<void> {
    await until(() => expect(texts.filter((text) => !this.hasRead(text))).toEqual([]), TIMEOUT_MS);
  }

  /** Waits for a message's file without reading it, which would protect it from eviction. */
  async downloads(message: string): Promise<void> {
    await until(() => {
      const { localBytes, size } = this.peer.files.stateOf(message);
      expect(localBytes).toBe(size);
    }, TIMEOUT_MS);
  }

  send(command: object): void {
    this.#json.handleLine(JSON.stringify(command));
  }

  /** Resolves with the event that answers the command. */
  ask(command: object) {
    const ref = ++this.#refs;
    this.send({ ...command, ref });
    return until(
      () => this.events.find((event) => event.ref === ref) ?? expect.fail(this.#describe()),
      TIMEOUT_MS,
    );
  }

  /** Sends a text or another record, and resolves with its id once it is accepted. */
  async say(what: object | string): Promise<string> {
    const answer = await this.ask(typeof what === 'string' ? { cmd: 'send', text: what } : what);
    expect(answer).toMatchObject({ event: 'accepted' });
    return answer.message;
  }

  /** By default the invite is reusable and never expires. */
  invite(terms: object = {}): Promise<string> {
    return until(async () => {
      const answer = await this.ask({ cmd: 'invite', uses: 0, hours: 0, ...terms });
      return answer.link ?? expect.fail(answer.message);
    });
  }

  async ended(): Promise<number> {
    return until(() => this.exitCode ?? expect.fail(this.#describe()), TIMEOUT_MS);
  }

  async quit(): Promise<void> {
    this.send({ cmd: 'quit' });
    expect(await this.ended()).toBe(0);
  }

  /** Ends without a goodbye to any peer. Unlike a SIGKILL, it completes the queued writes. */
  async kill(): Promise<void> {
    while (this.exitCode === null)
      await Promise.race([this.#ended, this.peer?.close().then(() => this.#ended) ?? this.ended()]);
  }

  #describe(): string {
    const errors = this.all('error').map(({ code, message }) => `${code}: ${message}`);
    return [...errors, ...this.log.slice(-10)].join('\n');
  }
}

/** The latest run of each peer, by the id that names its data folder. */
export class HeadlessGroup {
  readonly #home = temporaryFolder();
  readonly #runs = new Map<number, HeadlessRun>();
  readonly #args: readonly string[];
  readonly #ids = new Map<number, number>();
  readonly #dialled = [];
  #side: readonly number[] = [];

  /** `args`: options of every peer. */
  constructor(...args: readonly string[]) {
    this.#args = args;
  }

  /** The first of these founds the group and invites the others. */
  static async of([founder, ...others]: readonly number[], ...args: readonly string[]) {
    const group = new HeadlessGroup(...args);
    await group.start(founder);
    for (const id of others) await group.join(id, founder);
    await group.settled();
    return group;
  }

  peer(id: number): HeadlessRun {
    return this.#runs.get(id);
  }

  get running(): readonly HeadlessRun[] {
    return [...this.#runs.values()].filter(({ exitCode }) => exitCode === null);
  }

  dataOf(id: number): string {
    return join(this.#home, String(id));
  }

  /** Starts a run without waiting for anything. */
  spawn(id: number, ...args: readonly string[]): HeadlessRun {
    const own = ['--json', '--id', String(id), '--port', '0', '--data', this.dataOf(id)];
    const run = new HeadlessRun([...own, ...this.#args, ...args], () => this.#transportOf(id));
    this.#runs.set(id, run);
    return run;
  }

  async start(id: number, ...args: readonly string[]): Promise<HeadlessRun> {
    const run = this.spawn(id, ...args);
    await run.event('ready');
    await until(() => expect(run.peer).not.toBeNull());
    return run;
  }

  restart(...ids: readonly number[]): Promise<readonly HeadlessRun[]> {
    return Promise.all(ids.map((id) => this.start(id)));
  }

  async join(id: number, host: number): Promise<HeadlessRun> {
    return this.start(id, '--invite', await this.peer(host).invite({ uses: 1 }));
  }

  /** Without ids, it kills all peers. */
  async kill(...ids: readonly number[]): Promise<void> {
    const runs = ids.length === 0 ? this.running : ids.map((id) => this.peer(id));
    await Promise.all(runs.map((run) => run.kill()));
  }

  /** Waits until the running peers all vote, under the highest of them, and share one history with nothing pending. */
  async settled(): Promise<void> {
    await until(() => {
      const statuses = this.running.map(({ status }) => status);
      const ids = statuses.map(({ id }) => id);
      const [{ commit, epoch, hash }] = statuses;
      const lists = [expect.arrayContaining(ids)];
      const agreed = { commit, epoch, hash, lists, established: true, leader: Math.max(...ids) };
      for (const status of statuses) expect(status).toMatchObject({ ...agreed, pending: 0 });
      // A newcomer writes its features record by itself.
      for (const { key, members } of statuses)
        expect(members.find((member) => member.key === key)).toHaveProperty('features');
      for (const { peer } of this.running) expect(peer.notYetDurableCount).toBe(0);
    }, TIMEOUT_MS);
  }

  /** Sends these texts or records, and waits until they are final on every running peer. Resolves with the last one's id. */
  async commit(id: number, ...said: readonly (object | string)[]): Promise<string> {
    const messages = await Promise.all(said.map((what) => this.peer(id).say(what)));
    const message = messages.at(-1);
    await Promise.all(this.running.map((run) => run.event('final', { message })));
    return message;
  }

  /** After damage, this admin confirms the members if she is asked to, and the other users take her word. */
  async confirmMembers(id: number, corrections: object = {}): Promise<void> {
    const { key: admin, unconfirmed } = this.peer(id).status;
    if (unconfirmed !== undefined) {
      const answer = await this.peer(id).ask({ cmd: 'confirm-members', ...corrections });
      expect(answer).toMatchObject({ event: 'confirmed' });
    }
    await sleep(30_000);
    for (const run of this.running) {
      if (run.status.unconfirmed?.confirmedBy.includes(admin))
        await run.ask({ cmd: 'accept-members', admin });
    }
    await sleep(30_000);
  }

  /** The final texts, once the group has settled. */
  async agreedTexts(): Promise<readonly string[]> {
    await this.settled();
    const { entries } = await this.running[0].ask({ cmd: 'history' });
    return entries.flatMap(({ text }) => text ?? []);
  }

  /** The peers that have these words in a file of their data folder. */
  holdersOf(words: string): readonly number[] {
    const has = (folder: string): boolean =>
      readdirSync(folder, { withFileTypes: true }).some(
        (entry) => entry.isFile() && readFileSync(join(folder, entry.name)).includes(words),
      );
    return [...this.#runs.keys()].filter((id) => has(this.dataOf(id)));
  }

  /** Copies the data folder of a running peer, and marks the copy as `lockstep backup` does. */
  async backUp(id: number, { isMarked = true } = {}): Promise<void> {
    // A read queues behind all earlier writes.
    if (this.peer(id).exitCode === null) await this.peer(id).ask({ cmd: 'history', limit: 1 });
    cpSync(this.dataOf(id), `${this.dataOf(id)}-backup`, { recursive: true });
    if (isMarked) valueOf(markAsBackup(`${this.dataOf(id)}-backup`));
  }

  /** Kills all peers, and puts this one's backup in the place of its data folder. */
  async restore(id: number): Promise<void> {
    await this.kill();
    rmSync(this.dataOf(id), { recursive: true });
    renameSync(`${this.dataOf(id)}-backup`, this.dataOf(id));
  }

  /** Breaks the connections between these peers and all others, and lets no dial across. Without ids, it heals the network. */
  cutOff(...ids: readonly number[]): void {
    this.#side = ids;
    for (const { from, stream, to } of this.#dialled) if (this.#isCut(from, to)) stream.destroy();
  }

  #isCut(from: number, to: number): boolean {
    return this.#side.includes(from) !== this.#side.includes(to);
  }

  #transportOf(from: number): Transport {
    const transport = network.createTransport();
    return {
      listen: async (at, owner) => {
        const listening = await transport.listen(at, owner);
        if (listening.ok) this.#ids.set(listening.value.port, from);
        return listening;
      },
      dial: async (address, ...others) => {
        const to = this.#ids.get(address.port);
        if (this.#isCut(from, to)) return err(NO_ANSWER);
        const dialled = await transport.dial(address, ...others);
        if (dialled.ok) this.#dialled.push({ from, to, stream: dialled.value.stream });
        return dialled;
      },
      close: () => transport.close(),
    };
  }
}
