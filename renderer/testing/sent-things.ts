/** Fixture rows for the gallery: messages with lists and with files. */
import type { Attachment } from '../../shared/files/attachment.ts';
import type { List } from '../../shared/record/list.ts';
import { assert } from '../../shared/util/assert.ts';
import { ownZone } from '../../shared/util/zones.ts';
import type { Row } from '../../shared/view/row.ts';
import { keyOf, textRow } from './samples.ts';

type Said = Parameters<typeof textRow>[1];

/** The rows have timestamps in the last few minutes, and the ids `m1`, `m2` and so on. */
function rowsOf(said: readonly Said[]): readonly Row[] {
  const begun = Date.now() - said.length * 60_000;
  return said.map((part, i) => textRow(i + 1, { writtenAt: begun + i * 60_000, ...part }));
}

function listOf(
  style: List['style'],
  options: readonly (readonly [label: string, seats: number, by: readonly number[]])[],
  isClosed = false,
): List {
  const numbered = options.map(([label, seats, by], i) => ({
    number: i + 1,
    label,
    seats,
    by: by.map(keyOf),
  }));
  return { style, isSingle: true, isClosed, options: numbered };
}

/** An open poll, and a list with seats and a waiting list. */
export function pollRows(): readonly Row[] {
  const poll = listOf('poll', [
    ['The usual place', 0, [2]],
    ['The new one by the river, if they still have a table for all of us', 0, [1, 3, 4, 5, 6, 7]],
    ['At home', 0, []],
  ]);
  const cars = listOf('list', [
    ['Ben’s car, Friday at three', 2, [2, 3, 1]],
    ['The train', 0, [4]],
  ]);
  return rowsOf([
    { author: keyOf(1), text: 'Where do we eat?', list: poll },
    { text: 'Who rides with whom?', list: cars },
  ]);
}

/** A task, a queue, and a poll that is closed. */
export function taskRows(): readonly Row[] {
  const days = [
    ['Friday', 0, [1, 2]],
    ['Saturday', 0, [3]],
  ] as const;
  return rowsOf([
    { text: 'Book the cabin', list: listOf('task', [['', 1, []]]) },
    { author: keyOf(3), text: 'Who speaks next?', list: listOf('queue', [['', 1, [2, 1, 3]]]) },
    { author: keyOf(1), text: 'When do we leave?', list: listOf('poll', days, true) },
  ]);
}

/** A cancelled event, a coming one with a waiting list, and the user's seat notice. */
export function eventRows(): readonly Row[] {
  const list = listOf('list', [
    ['Going', 2, [2, 1, 3]],
    ['Maybe', 0, [4]],
    ['Can’t', 0, []],
  ]);
  const start = new Date(new Date().getFullYear() + 1, 2, 27, 18).getTime();
  const event = {
    isAllDay: false,
    start,
    end: start + 7_200_000,
    place: 'Boathouse, Lake Road 12',
    isCancelled: false,
    sequence: 0,
    changes: [],
  };
  return rowsOf([
    {
      text: 'Night swim',
      list: { ...list, isClosed: true, event: { ...event, isCancelled: true } },
    },
    { author: keyOf(1), text: 'Canoe tour', list: { ...list, event } },
    { kind: 'seat-notice', message: 'm2', who: keyOf(1) },
  ]);
}

/** The user's weekly training, whose first date is cancelled. */
export function seriesRows(): readonly Row[] {
  const [, row] = eventRows();
  assert(row?.kind === 'text' && row.list?.event !== undefined, 'the second row is an event');
  const { event, options } = row.list;
  const rule = { every: 'week', zone: ownZone(), last: 20 } as const;
  const exceptions = { 1: { isCancelled: true, schedule: event } };
  const list = { ...row.list, event: { ...event, rule, exceptions }, occurrences: { 2: options } };
  return rowsOf([{ author: keyOf(1), text: 'Training', list }]);
}

function fileOf(name: string, media: Attachment['media']): Attachment {
  const [width, height] = media === 'picture' ? [1200, 800] : [0, 0];
  return { digest: name, size: 2_400_000, media, width, height, name, thumbnail: new Uint8Array() };
}

/** Three pictures of another member, and two of the user. */
export function albumRows(): readonly Row[] {
  return rowsOf(
    [2, 2, 2, 1, 1].map((author, index) => ({
      author: keyOf(author),
      text: '',
      file: fileOf(`lake-${index}.jpg`, 'picture'),
    })),
  );
}

/** A picture, a document, an audio file, and a link with its preview. */
export function fileRows(): readonly Row[] {
  const address = 'https://cabins.example/lake';
  const linkPreview = {
    address,
    title: 'A cabin for eight',
    site: 'Cabins',
    picture: new Uint8Array(),
  };
  const reactions = [{ emoji: '👍', by: [keyOf(1), keyOf(3)] }];
  return rowsOf([
    { text: 'The view from the cabin', file: fileOf('lake.jpg', 'picture'), reactions },
    {
      author: keyOf(1),
      text: '',
      file: fileOf('Booking confirmation for the weekend.pdf', 'file'),
    },
    { author: keyOf(3), text: '', file: fileOf('Campfire song.mp3', 'sound') },
    { text: address, linkPreview },
  ]);
}

export const SAMPLE_CSV = 'Probe;Masse (g);Notiz\nA1;1,25;"trocken; *kühl*"\nA2;1,31;\n';

/** A wide table, a narrow one, and a CSV file with {@link SAMPLE_CSV}. */
export function tableRows(): readonly Row[] {
  const wide = `Today's run:
| Sample | Mass (g) | Yield | Solvent | Temperature | Remarks |
| --- | --: | --: | --- | --- | --- |
| A1 | 1.25 | **82 %** | ethanol | $T_0 + 5$ | clear, no residue |
| A2 | 11.31 | 79 % | water | $T_0$ | cloudy |`;
  const size = new TextEncoder().encode(SAMPLE_CSV).length;
  return rowsOf([
    { text: wide },
    { author: keyOf(1), text: '| Who | Owes |\n| --- | --- |\n| Ben | $5 |\n| Chiara | $10 |' },
    { author: keyOf(3), text: '', file: { ...fileOf('proben.csv', 'file'), size } },
  ]);
}

export const SAMPLE_SCRIPT = `import numpy as np

def fit(masses, yields):
    """Fits a line through the yields of all runs, and returns its slope and its intercept."""
    return np.polyfit(masses, yields, 1)

print(fit([1, 2], [3, 4]))`;

/** Headings, tasks, the user's code, and files of several kinds. The script has {@link SAMPLE_SCRIPT}. */
export function planRows(): readonly Row[] {
  const sent = (name: string): Said => ({ text: '', file: fileOf(name, 'file') });
  return rowsOf([
    sent('paper.pdf'),
    sent('setup.svg'),
    sent('fit.py'),
    {
      text: '## Plan\n- [x] Weigh the samples\n- [ ] Repeat the second run with water, and compare it with the first\n### Later\nWrite it up.',
    },
    {
      author: keyOf(1),
      text: 'Try this:\n```python\nslope = fit(masses, yields)[0]\n```\nIt worked here.',
    },
  ]);
}

/** Formulas in a line and on their own, an invalid one, and prices. */
export function formulaRows(): readonly Row[] {
  return rowsOf([
    {
      text: String.raw`With $E = mc^2$ and $\sigma = \sqrt{\frac{1}{n}\sum_i x_i^2}$ it costs $5 and $10.`,
    },
    { author: keyOf(1), text: String.raw`$$\int_0^\infty e^{-x^2}\,dx = \frac{\sqrt{\pi}}{2}$$` },
    {
      text: String.raw`$$\hat{A} = \begin{pmatrix} a & b \\ c & d \end{pmatrix} \vec{v} + \pmb{w}, \quad f'(x) \in \mathbb{R}$$`,
    },
    { author: keyOf(3), text: String.raw`Not $\frac{1}{$, then.` },
  ]);
}

/** A question, an unrelated message, and the question's replies. */
export function threadRows(): readonly Row[] {
  const repliers = [keyOf(4), keyOf(3), keyOf(1)];
  const inThread = { thread: 'm1', threadRoot: 'm1' };
  return rowsOf([
    { text: 'Who has the key to the boathouse?', replyCount: 3, repliers },
    { author: keyOf(3), text: 'Training starts at six today.' },
    { author: keyOf(1), text: 'I gave it to Chiara on Sunday.', replyTo: 'm1', ...inThread },
    { author: keyOf(3), text: 'True, I will bring it along.', replyTo: 'm3', ...inThread },
    { author: keyOf(4), text: 'There is a spare one at the kiosk.', ...inThread },
  ]);
}

/** The same question, with answers that stay in its thread. */
export function threadOnlyRows(): readonly Row[] {
  return threadRows().map((row) =>
    row.kind === 'text' && row.thread !== undefined
      ? { ...row, isThreadOnly: true, staysInThread: true }
      : row,
  );
}
