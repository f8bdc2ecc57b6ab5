/** Journal and database finish in every order, and after each step the power may fail. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { WriteOp } from '../../shared/protocol/ready.ts';
import { Random } from '../../shared/random.ts';
import { DELETION } from '../../shared/record/record.ts';
import type { Request } from './storage-server.ts';
import { messageOf } from './store.acceptance.ts';
import { type OpSink, unpackOps } from './write-codec.ts';
import { LAZY_MS, WriteQueue, type WriteQueueOptions } from './write-queue.ts';

const SEEDS = 200;
const STEPS = 150;
/** Records for which the journal has room. */
const ROOM = 6;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Each write has its own number as a mark. */
function numbersIn(packed: Uint8Array): number[] {
  const numbers: number[] = [];
  const sink = { mark: (seq: number) => void numbers.push(seq), addPending: () => {} };
  unpackOps(Buffer.from(packed), sink as unknown as OpSink);
  return numbers;
}

/** A disk that finishes a write only when it is told to. */
class Disk {
  readonly requests: Extract<Request, { kind: 'write' }>[] = [];
  readonly database = { key: 0, numbers: [] as number[] };
  records: { readonly key: number; readonly numbers: readonly number[] }[] = [];
  finishJournal: (() => void) | null = null;
  reported = 0;
  #key = 0;
  #at = ROOM;

  readonly queue = new WriteQueue({
    journal: this.#journal(),
    highestId: '',
    isAsked: () => false,
    toDatabase: (request) => this.requests.push(request),
    persisted: (upTo) => {
      this.reported = upTo;
    },
    failed: (error) => expect.fail(error.message),
  });

  #journal(): WriteQueueOptions['journal'] {
    const begin = (change: () => void, done: (error: null) => void): void => {
      expect(journal.isBusy).toBe(false);
      journal.isBusy = true;
      this.finishJournal = () => {
        [this.finishJournal, journal.isBusy] = [null, false];
        change();
        done(null);
      };
    };
    const journal = {
      isBusy: false,
      takes: () => this.#at < ROOM,
      renew: () => {
        this.#at = 0;
        return ++this.#key;
      },
      append: (packed: Uint8Array, done: (error: null) => void) => {
        const [at, record] = [this.#at++, { key: this.#key, numbers: numbersIn(packed) }];
        begin(() => (this.records[at] = record), done);
      },
      wipe: (done: (error: null) => void) => begin(() => (this.records = []), done),
    };
    return journal;
  }

  finishDatabase(): void {
    const request = this.requests.shift();
    if (request === undefined) return;
    this.database.key = request.journalKey;
    this.database.numbers.push(...numbersIn(request.packed));
    this.queue.stored(request.upTo);
  }

  /** The writes that an opening would find. */
  get found(): readonly number[] {
    const end = this.records.findIndex(({ key }) => key !== this.database.key);
    const counted = end === -1 ? this.records : this.records.slice(0, end);
    return [...this.database.numbers, ...counted.flatMap(({ numbers }) => numbers)];
  }
}

const upTo = (last: number): number[] => Array.from({ length: last }, (_, at) => at + 1);

const deletion: WriteOp = {
  kind: 'add-pending',
  messages: [{ ...messageOf(1), body: Uint8Array.of(DELETION) }],
  at: 'back',
};

test('what is reported is found, once and in order, and a deletion leaves no earlier record', () => {
  let onlyInJournal = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const [random, disk] = [new Random(seed), new Disk()];
    let [number, deletedIn] = [0, 0];
    const write = (urgent: boolean, ...more: WriteOp[]): void =>
      disk.queue.write({ number: ++number, ops: [{ kind: 'mark', seq: number }, ...more], urgent });
    const remove = (): void => {
      write(true, deletion);
      deletedIn = number;
    };
    const finish = [() => disk.finishJournal?.(), () => disk.finishDatabase()];
    const rare = [remove, () => vi.advanceTimersByTime(LAZY_MS), () => disk.queue.handOver()];
    const often = [() => write(random.chance(0.7)), ...finish, ...finish];
    for (let step = 0; step < STEPS; step++) {
      random.pick(random.chance(0.1) ? rare : often)();
      const { found } = disk;
      const isRight = found.length >= disk.reported && found.every((each, at) => each === at + 1);
      if (!isRight) expect.fail(`seed ${seed}: reported ${disk.reported}, found ${found.join()}`);
      if (disk.reported > disk.database.numbers.length) onlyInJournal += 1;
    }
    vi.advanceTimersByTime(LAZY_MS);
    while (disk.finishJournal !== null || disk.requests.length > 0) random.pick(finish)();
    const traces = disk.records.flatMap(({ numbers }) => numbers).filter((n) => n <= deletedIn);
    expect([seed, disk.database.numbers, disk.reported, traces]).toEqual([
      seed,
      upTo(number),
      number,
      [],
    ]);
  }
  expect(onlyInJournal).toBeGreaterThan(SEEDS);
});

test('a journal that hangs delays a write only until the database has it', () => {
  const disk = new Disk();
  for (const number of [1, 2]) {
    disk.queue.write({ number, ops: [{ kind: 'mark', seq: number }], urgent: true });
    disk.finishDatabase();
  }
  expect(disk.reported).toBe(1);
  vi.advanceTimersByTime(LAZY_MS);
  disk.finishDatabase();
  expect(disk.reported).toBe(2);
});

test('later writes do not wait for a journal that the database has overtaken', () => {
  const disk = new Disk();
  for (const number of [1, 2, 3]) {
    disk.queue.write({ number, ops: [{ kind: 'mark', seq: number }], urgent: true });
    if (number === 2) vi.advanceTimersByTime(LAZY_MS);
    disk.finishDatabase();
  }
  expect(disk.reported).toBe(3);
});

test('writes are stored whatever numbers their callers give them', () => {
  const disk = new Disk();
  for (const [at, number] of [0, 1, 1, 1].entries()) {
    disk.queue.write({ number, ops: [{ kind: 'mark', seq: at + 1 }], urgent: true });
    disk.queue.handOver();
    disk.finishDatabase();
  }
  expect([disk.database.numbers, disk.reported]).toEqual([upTo(4), 1]);
});
