/** Plays plans on real processes of one program. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Failure } from '../../shared/judge/failure.ts';
import { parseAnswer } from '../../shared/judge/lines.ts';
import type { Plan } from '../../shared/judge/plan.ts';
import { type Outcome, Run } from '../../shared/judge/run.ts';
import { drawPlan } from '../../shared/judge/stages.ts';
import { excerpt } from '../../shared/judge/wording.ts';
import type { PeerId } from '../../shared/model.ts';
import type { TraceEvent } from '../../shared/trace/events.ts';
import { assert, must } from '../../shared/util/assert.ts';
import { diagnose, hindranceOf } from './diagnosis.ts';
import { type Command, ProgramProcess, type Reply } from './program-process.ts';

/** The program's own time (answer-clock.ts) for the first answer of all, which may include a compilation, and for any other. */
const FIRST_START_MS = 10_000;
const ANSWER_MS = 3_000;
/** The answers of a run that take longer than `SLOW_MS` may take this long together. */
const SLOW_TOTAL_MS_MAX = 5_000;
const SLOW_MS = 100;
/** Longer than the timeouts that people choose, so that a program with a real clock answers differently after it. */
const PAUSE_MS = 2_000;
/** The judge keeps a run's answers, so their length is bounded to protect its memory. */
const RUN_LENGTH_MAX = 50_000_000;

export interface Attempt {
  readonly failure: Failure | null;
  /** How the machine has caused the failure; null if the program has. */
  readonly hindrance: string | null;
}

export interface Played extends Outcome, Attempt {
  readonly plan: Plan;
  /** The program's answers, in order. */
  readonly lines: readonly string[];
  /** Empty unless the run was recorded. */
  readonly events: readonly TraceEvent[];
}

export interface PlayOptions {
  /** Keeps the trace and standard error, and looks for the cause of a silence. */
  readonly isRecorded?: boolean;
  /** The answers of an earlier run of this plan. Any other answer is a failure. */
  readonly expected?: readonly string[];
  /** Real time passes at this simulated time. */
  readonly pauseAt?: number;
  /** The run is given up as soon as this is false. */
  readonly isWanted?: () => boolean;
}

export class Player {
  readonly #command: Command;
  readonly #folder = mkdtempSync(join(tmpdir(), 'lockstep-judge-'));
  #errorFiles = 0;
  #isClosed = false;
  #startPatienceMs = FIRST_START_MS;

  constructor(command: Command) {
    this.#command = command;
    // A signal ends the judge in mid-run.
    process.on('exit', this.close);
  }

  readonly close = (): void => {
    this.#isClosed = true;
    process.off('exit', this.close);
    // On Windows a process that is just ending still holds its file.
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 10 });
  };

  /** Whether the program answers a start event. A silence may be the machine's doing, so it gets a second attempt. */
  async probe(): Promise<Attempt> {
    const first = await this.#probeOnce();
    const isDoubtful =
      first.hindrance !== null ||
      (first.failure?.kind === 'silent' && process.platform !== 'linux');
    return isDoubtful ? this.#probeOnce() : first;
  }

  /**
   * Gives one process its start event, and learns how long that takes. A twin gets the event and the end of its input, so
   * it answers also if it doesn't flush. That tells such a program from a slow one without a long wait.
   */
  async #probeOnce(): Promise<Attempt> {
    const run = new Run(drawPlan('elect', 1));
    const line = JSON.stringify(must(run.next(), 'a run begins with a start').event);
    const [program, twin] = [this.#start(true), this.#start(false)];
    const replied = program.ask(line, FIRST_START_MS);
    void twin.ask(line, FIRST_START_MS);
    void twin.closeInput(FIRST_START_MS).then(({ kind }) => {
      if (kind !== 'silent' && kind !== 'starved') program.setPatience(1_000 + 3 * twin.spentMs);
    });
    const reply = await replied;
    // The processes of all runs start at once and share the processors, which only Linux's clock leaves out.
    const factor = process.platform === 'linux' ? 3 : 30;
    this.#startPatienceMs = ANSWER_MS + factor * (program.spentMs + SLOW_MS);
    twin.kill();
    await this.#handle(run, program, reply, true);
    program.kill();
    return { failure: run.outcome.failure, hindrance: hindranceOf(reply) };
  }

  async play(plan: Plan, options: PlayOptions = {}): Promise<Played> {
    const { expected = [], isRecorded = false, isWanted = () => true } = options;
    let { pauseAt = Infinity } = options;
    const events: TraceEvent[] = [];
    const lines: string[] = [];
    const run = new Run(plan, isRecorded ? { onTrace: (event) => events.push(event) } : {});
    // The first processes start side by side.
    const spares = plan.peers.map(() => this.#start(isRecorded));
    const programs = new Map<PeerId, ProgramProcess>();
    let [slowMs, length] = [0, 0];
    let hindrance: string | null = null;
    for (let question = run.next(); question !== null && isWanted(); question = run.next()) {
      const { event, peer } = question;
      const isStart = event.event === 'start';
      if (isStart) {
        programs.get(peer)?.kill();
        programs.set(peer, spares.shift() ?? this.#start(isRecorded));
      }
      if (event.now >= pauseAt) pauseAt = await sleep(PAUSE_MS, Infinity);
      const program = must(programs.get(peer), 'the peer has started');
      const reply = await program.ask(
        JSON.stringify(event),
        isStart ? this.#startPatienceMs : ANSWER_MS,
      );
      hindrance = hindranceOf(reply);
      if (!isStart && program.spentMs >= SLOW_MS) slowMs += program.spentMs;
      if (reply.kind === 'line') {
        length += reply.line.length;
        const before = expected[lines.push(reply.line) - 1] ?? reply.line;
        if (!isSameAnswer(before, reply.line, plan))
          run.abort('unrepeatable', explainDifference(before, reply.line));
        else if (slowMs > SLOW_TOTAL_MS_MAX)
          run.abort(
            'silent',
            'has taken more than 0.1 s for this answer and many others.\nIt must not sleep or wait: answer at once, and set a timer.',
          );
        else if (length > RUN_LENGTH_MAX)
          run.abort(
            'flood',
            `has printed more than ${RUN_LENGTH_MAX.toLocaleString('en')} characters in one run.\nLook for a list that grows for ever.`,
          );
      }
      if (!run.isOver) await this.#handle(run, program, reply, isRecorded);
    }
    for (const program of [...spares, ...programs.values()]) program.kill();
    return { ...run.outcome, hindrance, plan, lines, events };
  }

  #start(isRecorded: boolean): ProgramProcess {
    // After an exception in one run, this ends the runs beside it.
    assert(!this.#isClosed, 'the player is open');
    return new ProgramProcess(
      this.#command,
      isRecorded ? join(this.#folder, String(this.#errorFiles++)) : null,
    );
  }

  async #handle(
    run: Run,
    program: ProgramProcess,
    reply: Reply,
    isRecorded: boolean,
  ): Promise<void> {
    const printed = program.takePrinted();
    run.print(printed);
    if (reply.kind === 'line') run.answer(reply.line);
    else if (reply.kind === 'silent' && !isRecorded) run.abort('silent', 'did not answer in time.');
    else {
      const { deed, kind } = await diagnose(reply, { command: this.#command, program, printed });
      run.abort(kind, deed);
    }
  }
}

/** The order of an object's keys, and of messages to different peers, changes no run. A malformed line gets its own sentence. */
function isSameAnswer(a: string, b: string, { peers }: Plan): boolean {
  if (a === b) return true;
  const [first, second] = [a, b].map((line) => {
    const answer = parseAnswer(line, peers);
    return answer.ok
      ? { ...answer.value, send: answer.value.send?.toSorted((x, y) => x.to - y.to) }
      : null;
  });
  return first === null || second === null || isDeepStrictEqual(first, second);
}

function explainDifference(a: string, b: string): string {
  let common = 0;
  while (a[common] === b[common]) common += 1;
  const part = (line: string): string =>
    common > 100 ? `…${excerpt(line.slice(common - 60))}` : excerpt(line);
  return [
    'answered differently when the same run was repeated:',
    `  | ${part(a)}`,
    `  | ${part(b)}`,
    'It reads a real clock or a file, uses unseeded chance, or iterates over a map in a random order. Take the time from "now", seed a random generator with "seed", and sort the keys.',
  ].join('\n');
}
