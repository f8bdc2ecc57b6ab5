/** Which messages are marked as having arrived late. */
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { decodedMessageOf } from '../../../shared/record/payload.ts';
import { NO_RULINGS } from '../../../shared/view/fold.ts';
import { BY_POSITION } from '../../../shared/view/pending-order.ts';
import { says, story } from '../../../shared/view/testing/log-builder.ts';
import { packEntries } from '../../peer/storage/write-codec.ts';
import { localViews } from '../testing/local-views.ts';
import { Conversation } from './conversation.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';

const HOUR = 3_600_000;
const WRITTEN = 1_800_000_000_000;

interface Story {
  readonly author?: number;
  /** The author is a linked device of this user. */
  readonly isLinked?: boolean;
  readonly joined?: number;
  /** Hours after which the message arrives as pending, and after which it is final. */
  readonly waitsAt?: number;
  readonly finalAt: number;
  /** Hours by which the clock of its author is known to be ahead. */
  readonly ahead?: number;
}

test.each<[string, Story, number | undefined]>([
  ['is final at once', { finalAt: 0 }, undefined],
  ['comes after hours', { finalAt: 5 }, 5],
  ['is on screen at once, and final after hours', { waitsAt: 0, finalAt: 5 }, undefined],
  ['comes after hours, and is final still later', { waitsAt: 3, finalAt: 5 }, 3],
  ['is this user’s own', { author: 1, finalAt: 5 }, undefined],
  ['is from this user’s other device', { isLinked: true, finalAt: 5 }, undefined],
  ['was written before this user joined', { joined: 3, finalAt: 5 }, undefined],
  ['comes at once from a slow clock', { ahead: -5, finalAt: 5 }, undefined],
])('the arrival of a message that %s', async (_, told, hours) => {
  const { ahead = 0, author = 2, finalAt, isLinked, joined = 2, waitsAt } = told;
  const linked = { person: keyOf(1), from: 2, until: Infinity };
  const devices = new Map(isLinked === true ? [[keyOf(author), linked]] : []);
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-late-'));
  const log = story([1], [1, 2], says(7, author, 'Lunch?')).map((one) => ({
    ...one,
    sentAt: WRITTEN,
  }));
  let [final, now] = [2, WRITTEN];
  const clocks = () => ({ now, ahead: { [keyOf(author)]: ahead * HOUR } });
  const nothing = (): void => undefined;
  const conversation = new Conversation({
    folder,
    origin: new Uint8Array(16),
    selfPerson: keyOf(1),
    commit: final,
    wasTruncated: false,
    listener: {
      onRowsChanged: nothing,
      onCounted: nothing,
      onListNotice: nothing,
    },
    admissionSeq: () => joined,
    order: () => BY_POSITION,
    isAdmin: () => false,
    topics: () => [],
    isBehind: () => false,
    isPermitted: () => true,
    views: localViews,
    clocks,
    read: async (from) => ({
      packed: packEntries(log.slice(from - 1, final)),
      rulings: { ...NO_RULINGS, devices },
      clocks: clocks(),
    }),
    readState: { marks: () => ({ readTo: 1 }), topics: () => ({ topics: [], muted: [] }) },
    onFailed: ({ message }) => expect.unreachable(message),
  });
  onTestFinished(async () => {
    await conversation.close();
    rmSync(folder, { recursive: true });
  });
  await conversation.load([]);
  const expected = hours === undefined ? undefined : WRITTEN + hours * HOUR;
  if (waitsAt !== undefined) {
    now = WRITTEN + waitsAt * HOUR;
    const shown = conversation.addPending(decodedMessageOf(log[2] as never, 1, () => true));
    expect(shown?.arrivedAt).toBe(expected);
  }
  [final, now] = [3, WRITTEN + finalAt * HOUR];
  conversation.addFinal(log.slice(2));
  await vi.waitFor(() => expect(conversation.allTopics.seq).toBe(3));
  const row = conversation.allTopics.rows.at(-1);
  expect([row?.kind, row?.arrivedAt]).toEqual(['text', expected]);
});
