import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  appView,
  changeTo,
  conversationOf,
  groupCard,
  snapshot,
  startView,
  status,
  textRow,
  textRows,
  waitingMessage,
} from '../../../renderer/testing/samples.ts';
import { decodeLastScreen } from '../last-screen.ts';
import { LastScreenWriter, REWRITE_MS } from './last-screen-writer.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const showing = (...rows) => snapshot({ conversation: conversationOf(rows) });

/** `snapshots` by ref, the most recently opened first. */
function cacheOf(snapshots) {
  const disk = { text: '' };
  const file = {
    clear: () => void (disk.text = ''),
    write: (bytes) => void (disk.text += new TextDecoder().decode(bytes)),
  };
  const refs = Object.keys(snapshots);
  const groups = refs.map((ref) => groupCard({ ref, sharedId: `id of ${ref}` }));
  const writer = new LastScreenWriter(file, {
    build: 'this build',
    app: () => appView({ groups, start: startView({ inviteLink: 'a secret link' }) }),
    groups: () => refs,
    snapshot: (ref) => snapshots[ref],
  });
  writer.write();
  const read = (tapped = null) => decodeLastScreen(disk.text, 'this build', tapped);
  return { disk, read, writer };
}

test('a deletion empties the file on disk at once, and the next write lacks the text', () => {
  const snapshots = { club: showing(textRow(1, { text: 'regretted' })) };
  const { disk, read, writer } = cacheOf(snapshots);
  expect(disk.text).toContain('regretted');
  const erased = textRow(1, { kind: 'erased', text: undefined });
  snapshots.club = showing(erased);
  writer.onGroupEvent({ kind: 'rows-changed', payload: changeTo(erased) });
  expect([disk.text, read()]).toEqual(['', null]);
  vi.advanceTimersByTime(REWRITE_MS);
  expect(read()?.snapshot.conversation.rows).toEqual([erased]);
});

test('an idle group writes nothing', () => {
  const { read, writer } = cacheOf({ club: showing() });
  writer.onGroupEvent({ kind: 'status-changed', payload: status() });
  expect([read()?.app.selected, vi.getTimerCount()]).toEqual(['club', 0]);
});

test('a tap chooses its group by ref or id, and never gets another one', () => {
  const { read } = cacheOf({ ended: snapshot({ status: null }), club: showing(), lab: showing() });
  const shown = [null, 'lab', 'id of club', 'unknown'].map((tap) => read(tap)?.app.selected);
  expect(shown).toEqual([undefined, 'lab', 'club', undefined]);
});

test('nobody is online or writing in the cached screen, and it has no invite', () => {
  const members = status().members.map((member) => ({ ...member, isHeardOnlyByOthers: true }));
  const presence = { typing: ['ben'], readReceipts: {}, lastSeen: {}, traceSubscribers: [] };
  const { disk, read } = cacheOf({ club: snapshot({ presence, status: status({ members }) }) });
  const cached = read()!.snapshot;
  expect(cached.status?.peers.map(({ connected }) => connected)).toEqual([false, false]);
  expect([cached.status?.leader, cached.presence.typing]).toEqual([null, []]);
  expect(disk.text).not.toMatch(/secret|heard/);
});

test('texts and pictures come back as they were', () => {
  const row = textRow(1, { text: '{"$hex":"00"}\n\u2028', reducedPicture: Uint8Array.of(0, 255) });
  expect(cacheOf({ club: showing(row) }).read()?.snapshot.conversation.rows).toEqual([row]);
});

test('the file is bounded, whatever the history, the backlog and the number of groups', () => {
  const pending = Array.from({ length: 501 }, () => waitingMessage('waits'));
  const huge = showing(textRow(1, { text: 'x'.repeat(1_000_000) }));
  const long = showing(...textRows(1, 100));
  const snapshots = { long, backlog: snapshot({ pending }), huge, d: long, e: long, sixth: long };
  const { read } = cacheOf(snapshots);
  const rows = Object.keys(snapshots).map((ref) => read(ref)?.snapshot.conversation.rows.length);
  expect(rows).toEqual([30, undefined, undefined, 30, 30, undefined]);
});

test('a torn file, or one of another build, is not shown', () => {
  const { disk } = cacheOf({ club: showing(textRow(1)) });
  expect(decodeLastScreen(disk.text, 'the next build', null)).toBeNull();
  for (let length = 0; length < disk.text.length; length += 7)
    expect(decodeLastScreen(disk.text.slice(0, length), 'this build', null)).toBeNull();
});

test('a group is left out while it is closing, or while a deleted text is still pending', () => {
  const regretted = waitingMessage('regretted');
  const deletion = waitingMessage('', { payload: { kind: 'deletion', message: regretted.id } });
  const closing = snapshot({ conversation: conversationOf([], { rowGeneration: 0 }) });
  const { disk, read } = cacheOf({ closing, club: snapshot({ pending: [regretted, deletion] }) });
  expect([read('closing'), read('club')]).toEqual([null, null]);
  expect(disk.text).not.toContain('regretted');
});
