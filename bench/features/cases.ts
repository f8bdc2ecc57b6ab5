/** The inputs and steps of run.ts. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { sendFileAt } from '../../main/cli/files.ts';
import { openLocalStore } from '../../main/peer/storage/testing/local-store.ts';
import { valueOf } from '../../main/peer/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { tableSourceOf } from '../../shared/markup/tables.ts';
import { type MessageId, personKeyFrom } from '../../shared/model.ts';
import { startPeer } from '../local-peer.ts';
import { navigation } from './navigation.ts';
import { chance, press, rowOf, type Run, say, shown, type Stage, times, words } from './stage.ts';

const POLL_MS = 5;

function cells(rows: number, columns: number): string[][] {
  return times(rows, () => times(columns, (n) => (n % 2 ? `${chance.below(9_999)}` : words(1))));
}

function formula(n: number): string {
  const [a, b] = [chance.below(99), chance.below(99)];
  return [
    String.raw`so $x_{${n}} = \frac{-${a} \pm \sqrt{b^2 - ${b}c}}{2a}$`,
    String.raw`$$\sum_{k=${a}}^{${n}} \binom{n}{k} \int_0^{${b}} e^{-kt}\,dt$$`,
    String.raw`and $\begin{pmatrix} ${a} & \alpha \\ ${n} & ${b} \end{pmatrix}$`,
  ][n % 3] as string;
}

/** Sending brings the list to its end, where it follows new messages. */
async function goToEnd(stage: Stage): Promise<void> {
  await stage.app.composer.fill('Next');
  await press(stage, '.window-main .composer-send[type="submit"]');
  await shown(stage, '.list[data-still="true"] .list-slot:last-child [data-own="true"][data-seq]');
}

function longText(textOf: (size: number) => string, part: string): Run {
  return async (stage, size) => {
    await goToEnd(stage);
    let row = '';
    await stage.time('arrive', async () => {
      row = rowOf(await say(stage, textOf(size)));
      await shown(stage, `${row} ${part}`);
    });
    const unfold = `${row} [aria-expanded="false"]`;
    if ((await stage.app.page.locator(unfold).count()) === 0) return;
    await stage.time('show all', async () => {
      await press(stage, unfold);
      await shown(stage, `${row} ${part} >> nth=${size - 1}`);
    });
    await press(stage, `${row} [aria-expanded="true"]`);
  };
}

const csv: Run = async (stage, size) => {
  const path = join(stage.folder, `run-${size}.csv`);
  const rows = cells(size, Math.min(size, 50));
  writeFileSync(path, rows.map((row) => row.join(';')).join('\r\n'));
  await goToEnd(stage);
  await stage.time('arrive', async () => {
    const id = valueOf(await sendFileAt(stage.ben, path, { text: '' }));
    await shown(stage, `${rowOf(id)} table`);
  });
};

/** Runs in the renderer. */
async function pasteInto(field: HTMLTextAreaElement, text: string): Promise<void> {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', text);
  field.focus();
  field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  while (!field.value.startsWith('|')) await new Promise(requestAnimationFrame);
}

const paste: Run = async ({ app, time }, size) => {
  const text = cells(size, 10).map((row) => row.join('\t'));
  const field = app.page.locator('.composer-field');
  await time('paste', () => field.evaluate(pasteInto, text.join('\n')));
  await field.fill('');
};

const thread: Run = async (stage, size) => {
  await goToEnd(stage);
  const root = await say(stage, 'Any remarks?');
  const ids = await Promise.all(times(size, () => say(stage, words(1 + chance.below(20)), root)));
  const slot = (id: MessageId | undefined): string => `.thread ${rowOf(id)}`;
  await goToEnd(stage);
  await press(stage, '.list-slot:nth-last-child(2) .quote');
  await shown(stage, `${rowOf(root)} .replies-button`);
  await stage.time('open', async () => {
    await press(stage, `${rowOf(root)} .replies-button`);
    await shown(stage, slot(ids.at(-1)));
  });
  await stage.time('scroll to the first', async () => {
    await stage.app.page.locator('.thread-list').evaluate((list) => list.scrollTo(0, 0));
    await shown(stage, slot(root));
  });
  await stage.time('scroll to the end', async () => {
    await stage.app.page
      .locator('.thread-list')
      .evaluate((list) => list.scrollTo(0, list.scrollHeight));
    await shown(stage, slot(ids.at(-1)));
  });
  await stage.time('one more', async () => shown(stage, slot(await say(stage, 'Me too', root))));
  await stage.time('close', () => press(stage, '.thread-head button'));
};

const replyCounts: Run = async (stage, size) => {
  const ids = await Promise.all(times(size, () => say(stage, words(6))));
  await goToEnd(stage);
  await stage.time('arrive', async () => {
    const answers = await Promise.all(ids.map((id) => say(stage, words(3), id)));
    await shown(stage, rowOf(answers.at(-1)));
  });
};

/** Each applicant is a real peer, which asks and goes offline. */
async function ask({ ben, folder }: Stage, inviteLink: string | null): Promise<void> {
  const waiting = (): number => ben.status().applicants?.length ?? 0;
  const before = waiting();
  const data = mkdtempSync(join(folder, 'applicant-'));
  const name = `${words(1)} ${before}`;
  const peer = await startPeer({
    id: 100 + before,
    name,
    data,
    inviteLink,
    openStore: openLocalStore,
  });
  while (waiting() === before) await delay(POLL_MS);
  await peer.close();
}

/** Fewer than an invite has room for. */
const APPLICANTS_PER_LINK = 30;

const applicants: Run = async (stage, size) => {
  const { app, ben } = stage;
  // Of Ben's links, only admins see the requests.
  for (const { admin, key } of ben.status().members)
    if (admin !== true)
      valueOf(await ben.membership.setAdmin({ who: personKeyFrom(key), isAdmin: true }));
  // Under the pointer the list would stand still.
  await app.page.mouse.move(0, 0);
  let link: string | null = null;
  for (let n = ben.status().applicants?.length ?? 0; n < size - 1; n++) {
    if (link === null || n % APPLICANTS_PER_LINK === 0)
      ({ link } = valueOf(await ben.membership.makeInvite({ until: 0, uses: 0, asks: true })));
    await ask(stage, link);
  }
  const card = (n: number): string => `.request-list > :nth-child(${n})`;
  const putOff = () =>
    app.page.locator('.requests').getByText(t.nearby.later).dispatchEvent('click');
  await shown(stage, card(size - 1));
  await putOff();
  await stage.time('show', async () => {
    await ask(stage, link);
    await shown(stage, card(size));
    await shown(stage, `${card(size)} [aria-disabled="false"]`);
  });
  await putOff();
};

const blocked: Run = async (stage, size) => {
  const who = JSON.stringify(stage.ben.status().key);
  await stage.app.page.evaluate(
    `lockstep.getApp({}).then(({ selected }) => lockstep.block({ group: selected, who: ${who} }))`,
  );
  await goToEnd(stage);
  await stage.time('arrive', async () => {
    const ids = await Promise.all(times(size, () => say(stage, words(8))));
    await shown(stage, `${rowOf(ids.at(-1))}[data-kind="blocked"]`);
  });
};

export const FEATURES: readonly { name: string; sizes: readonly number[]; run: Run }[] = [
  { name: 'messages to move among', sizes: [30, 1_000], run: navigation },
  {
    name: 'rows of a table',
    sizes: [5, 200],
    run: longText((size) => tableSourceOf(cells(size, 10)), 'tr'),
  },
  {
    name: 'formulas',
    sizes: [3, 100],
    run: longText((size) => times(size, formula).join('\n'), 'math'),
  },
  { name: 'rows of a CSV file', sizes: [5, 2_000], run: csv },
  { name: 'rows of a spreadsheet', sizes: [5, 500], run: paste },
  { name: 'replies in a thread', sizes: [5, 2_000], run: thread },
  { name: 'reply counts', sizes: [5, 500], run: replyCounts },
  { name: 'people who ask to join', sizes: [30, 300], run: applicants },
  { name: 'messages of a blocked member', sizes: [5, 2_000], run: blocked },
];
