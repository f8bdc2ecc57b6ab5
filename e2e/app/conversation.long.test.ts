/**
 * Conversation behaviour that needs real layout: scrolling, selection, folding and text direction. The tests share one
 * window, whose peer is the only voter, and some continue from the previous one.
 */
import { beforeAll, expect, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import type { Locator } from '@playwright/test';
import { t } from '../../shared/i18n/texts.ts';
import { filesWith } from '../files-with.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, like } from './text-patterns.ts';

let app: AppDriver;
let groups = 0;

beforeAll(async () => {
  const env = { LC_ALL: '', LC_TIME: 'de_DE.UTF-8' };
  app = await launcher.open({ args: ['--start-group', '--host', '127.0.0.1'], env });
  await app.untilOpen();
});

/** An empty conversation in a window of typical size. */
async function beginAnew(): Promise<void> {
  groups += 1;
  await app.enterNewGroup(`Group ${groups}`);
  // A test that failed may have left larger text.
  await app.page.keyboard.press('Control+0');
  await resize(1280, 820);
}

async function resize(width: number, height: number): Promise<void> {
  await app.electron.evaluate(
    ({ BrowserWindow }, [w, h]) => BrowserWindow.getAllWindows()[0]?.setContentSize(w ?? 0, h ?? 0),
    [width, height],
  );
  await expect.poll(() => app.page.evaluate(() => window.innerHeight)).toBe(height);
}

test('the empty-conversation hint overlaps nothing in a small window', async () => {
  await expect.poll(() => app.statusLine()).toContain(t.health.established.onlyYou);
  await resize(640, 480);
  const note = app.page.getByRole('note').last();
  const words = app.page.getByRole('button', { name: t.invite.title });
  // The sidebars give way a frame after the window has its new size.
  const gap = async (): Promise<number> => {
    const [below, above] = [await note.boundingBox(), await words.boundingBox()];
    return (below?.y ?? 0) - (above?.y ?? 0) - (above?.height ?? 0);
  };
  await expect.poll(gap).toBeGreaterThan(0);
});

test('sending while scrolled up reveals the sent message', async () => {
  await beginAnew();
  for (let i = 1; i <= 8; i += 1) await app.say(`${i}\n`.repeat(12));
  await expect.poll(async () => (await app.messages('final')).length).toBe(8);
  await app.conversation.press('Home');
  const jump = app.page.getByRole('button', { name: t.conversation.toLatest });
  await jump.waitFor();
  await app.say('here I am');
  await expect.poll(() => jump.count()).toBe(0);
  const text = app.conversation.getByText('here I am');
  const composer = app.composer;
  const bottom = async () => {
    const box = await text.boundingBox();
    return box === null ? Infinity : box.y + box.height;
  };
  await expect.poll(bottom).toBeLessThan((await composer.boundingBox())?.y ?? 0);
});

test('larger text widens a narrow window, and keeps the newest message visible, also if the list did not scroll before', async () => {
  await beginAnew();
  await app.say('Shall we meet tomorrow at eight in front of the library?');
  await expect.poll(async () => (await app.messages('final')).length).toBe(1);
  await resize(480, 640);
  const seen = () =>
    app.page.evaluate(() => `${innerWidth} px at ${Math.round(devicePixelRatio * 100)}`);
  const list = app.conversation;
  const scrolls = () => list.evaluate((e) => e.scrollHeight > e.clientHeight);
  await expect.poll(scrolls).toBe(false);
  for (const next of [
    '436 px at 110',
    '400 px at 125',
    '400 px at 150',
    '400 px at 175',
    '400 px at 200',
  ]) {
    await app.page.keyboard.press('Control+=');
    await expect.poll(seen).toBe(next);
  }
  await expect.poll(scrolls).toBe(true);
  const below = () =>
    list.evaluate((e) => Math.round(e.scrollHeight - e.clientHeight - e.scrollTop));
  await expect.poll(below).toBeLessThan(2);
  expect(await app.page.getByRole('button', { name: t.conversation.toLatest }).count()).toBe(0);
  await app.page.keyboard.press('Control+0');
  await expect.poll(seen).toBe('800 px at 100');
});

test('copying several messages includes names and times; copying a line or code gives only that', async () => {
  await beginAnew();
  await app.say('one **two**');
  await app.say('```bash\necho  three\n\necho four\n```');
  await expect.poll(async () => (await app.messages('final')).length).toBe(2);
  const code = app.conversation.locator('pre');
  await code.evaluate((element) => window.getSelection()?.selectAllChildren(element));
  await app.page.keyboard.press('Control+c');
  await expect.poll(async () => (await copied()).trim()).toBe('echo  three\n\necho four');
  await app.conversation.getByText('two').click({ clickCount: 3 });
  await app.page.keyboard.press('Control+c');
  await expect.poll(async () => (await copied()).trim()).toBe('one two');
  await app.conversation.getByText('two').click();
  await app.page.keyboard.press('Control+a');
  await app.page.keyboard.press('Control+c');
  await expect.poll(copied).toMatch(/^Ada, \S+.*, one two\nAda, .*, echo {2}three\n\necho four$/);
});

function copied(): Promise<string> {
  return app.electron.evaluate(({ clipboard }) => clipboard.readText());
}

test.runIf(has('Linux'))('the English UI formats times by the regional settings', async () => {
  const time = app.conversation.locator('article time').first();
  await expect.poll(() => time.innerText()).toMatch(/^\d\d:\d\d$/);
  const about = await time.getAttribute('title');
  expect(about).toMatch(/^[A-Z][a-z]+day, \d+ [A-Z][a-z]+ \d{4} at \d\d:\d\d:\d\d$/);
});

/** The parts of a text in visual order, from left to right. */
function fromLeft(text: Locator, parts: readonly string[]): Promise<readonly string[]> {
  return text.evaluate((element, wanted) => {
    const leftOf = (part: string): number => {
      const nodes = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
      for (let node = nodes.nextNode(); node !== null; node = nodes.nextNode()) {
        const at = node.textContent?.indexOf(part) ?? -1;
        if (at === -1) continue;
        const range = document.createRange();
        range.setStart(node, at);
        range.setEnd(node, at + 1);
        return range.getBoundingClientRect().left;
      }
      throw new Error(`there is no ${part}`);
    };
    return wanted.toSorted((a, b) => leftOf(a) - leftOf(b));
  }, parts);
}

test('each line has its own text direction, code is left-to-right, and names are bidi-isolated', async () => {
  await beginAnew();
  const talk = [
    ['See below:\nשלום! מה?', ['?', '!', 'ש']],
    ['مرحبا\nhow are you?', ['how', '?']],
    ['לחם\n- חלב;', [';', 'ח', '-']],
    ['> שלום!\nfine.', ['!', 'ש']],
    ['> שלום!\nfine.', ['fine', '.']],
    ['תריץ `f(a, b);` תודה', ['תודה', 'f', ';', 'תריץ']],
    ['תריץ:\n```\nif (a) {\n```', ['if', '{']],
  ] as const;
  for (const [at, [text, parts]] of talk.entries()) {
    await app.say(text);
    await expect.poll(async () => (await app.messages('final')).length).toBe(at + 1);
    expect(await fromLeft(app.conversation.locator('article .text').last(), parts)).toEqual(parts);
  }
  // The heading wraps the name in a bidi isolate.
  await app.enterNewGroup('\u2068חוג!\u2069');
  const named = app.conversation
    .getByRole('note')
    .filter({ hasText: like(t.rows.groupName(ANY, ANY)) });
  expect(await fromLeft(named, ['Ada', '!', 'ח', '”'])).toEqual(['Ada', '!', 'ח', '”']);
});

test('a long message expands from its start, and stays visible when collapsed', async () => {
  await beginAnew();
  const { page } = app;
  const lines = Array.from({ length: 120 }, (_, i) => `line ${i + 1}`);
  await app.say(lines.join('\n'));
  const showAll = t.message.showAll(lines.join('\n').length);
  // Taller than the window.
  for (const text of [lines.slice(0, 20).join('\n'), 'after that']) await app.say(text);
  await expect.poll(async () => (await app.messages('final')).length).toBe(3);
  const list = app.conversation;
  const below = () =>
    list.evaluate((e) => Math.round(e.scrollHeight - e.clientHeight - e.scrollTop));
  await expect.poll(below).toBe(0);
  const top = () => list.evaluate((element) => element.scrollTop);
  const before = await top();
  await page.getByRole('button', { name: showAll }).press('Enter');
  await page.getByRole('button', { name: t.conversation.toLatest }).waitFor();
  expect(await top()).toBe(before);
  const less = page.getByRole('button', { name: t.message.showLess });
  await less.press('Enter');
  const all = page.getByRole('button', { name: showAll });
  await expect.poll(() => all.evaluate((e) => document.activeElement === e)).toBe(true);
  const [button, frame] = [await all.boundingBox(), await list.boundingBox()];
  expect(button?.y).toBeGreaterThanOrEqual(frame?.y ?? Infinity);
  expect(button?.y).toBeLessThan((frame?.y ?? 0) + (frame?.height ?? 0));

  // It also expands in place while the list is scrolling to the end.
  await list.press('Home');
  await page.getByRole('button', { name: t.conversation.toLatest }).waitFor();
  // Both in one frame: no user is that quick, but an incoming message starts the same scroll.
  const [landed, later] = await list.evaluate(
    async (element, [jump, unfold]) => {
      const press = async (name: string) => {
        const buttons = [...document.querySelectorAll('button')];
        buttons.find((button) => button.textContent.startsWith(name))?.click();
        await Promise.resolve();
      };
      const frame = () => new Promise(requestAnimationFrame);
      await press(jump);
      const top = element.scrollTop;
      await press(unfold);
      for (let i = 0; i < 10; i += 1) await frame();
      return [top, element.scrollTop];
    },
    [t.conversation.toLatest, showAll] as const,
  );
  expect(landed).toBeGreaterThan(0);
  await page.getByRole('button', { name: t.message.showLess }).waitFor();
  expect(later).toBe(landed);
});

test('deleting a message asks once and erases its text, also after a reload', async () => {
  await beginAnew();
  await app.say('a slip of the tongue');
  await app.say('what stays');
  await expect.poll(async () => (await app.messages('final')).length).toBe(2);
  const slip = app.page.getByRole('article').filter({ hasText: 'a slip of the tongue' });
  await expect.poll(() => filesWith(app.data, 'a slip of the tongue')).not.toEqual([]);
  await slip.hover();
  await slip.getByRole('button', { name: t.message.moreActions }).click();
  await app.page.getByRole('menuitem', { name: t.message.delete }).click();
  await app.saveScreenshots('delete');
  await app.page.getByRole('button', { name: t.deletion.delete }).click();
  await app.conversation.getByText(t.rows.erased).waitFor();
  expect(await app.page.getByText('a slip of the tongue').count()).toBe(0);
  await expect.poll(() => filesWith(app.data, 'a slip of the tongue')).toEqual([]);
  await app.page.reload();
  await app.conversation.getByText('what stays').waitFor();
  await app.conversation.getByText(t.rows.erased).waitFor();
  expect(await app.page.getByText('a slip of the tongue').count()).toBe(0);
});

/** Rows of a long history with hundreds of elections between any two of them. */
const QUIET_ROWS = 320;

/** Shows that history from a stub, since real elections would take years. The last rows are unread. */
async function showQuiet(unread: number): Promise<void> {
  await app.electron.evaluate(
    async ({ BrowserWindow, ipcMain }, { rowCount, missed }) => {
      const page = BrowserWindow.getAllWindows()[0]?.webContents;
      const ask = 'lockstep.getApp({}).then((a) => lockstep.getSnapshot({ group: a.selected }))';
      const real = (await page?.executeJavaScript(ask)) as {
        readonly conversation: { readonly rowGeneration: number };
      };
      const row = (rowIndex: number) => ({
        rowIndex,
        seq: 300 * rowIndex,
        id: `message ${rowIndex}`,
        author: 'somebody else',
        writtenAt: Date.now() - (rowCount - rowIndex) * 600_000,
        protocolEventsBefore: null,
        kind: 'text',
        text: `message ${rowIndex}`,
      });
      const rows = (from: number, limit: number) =>
        Array.from({ length: Math.min(limit, rowCount - from + 1) }, (_, i) => row(from + i));
      ipcMain.removeHandler('getSnapshot');
      ipcMain.handle('getSnapshot', () => ({
        ...real,
        conversation: {
          ...real.conversation,
          seq: 300 * rowCount,
          rowCount,
          protocolEventsAfter: null,
          rows: rows(rowCount - 199, 200),
        },
        unread: { count: missed, first: missed === 0 ? null : rowCount - missed + 1 },
      }));
      ipcMain.removeHandler('markPartlyRead');
      ipcMain.handle('markPartlyRead', () => missed);
      ipcMain.removeHandler('loadRows');
      ipcMain.handle('loadRows', (_event, { from, limit }: { from: number; limit: number }) =>
        rows(from, limit),
      );
    },
    { rowCount: QUIET_ROWS, missed: unread },
  );
  await app.page.reload();
  await app.untilOpen();
}

/** Numbers of the visible messages, and the largest gap between two of them, px. */
async function onScreen(list: Locator): Promise<{ seqs: readonly number[]; gap: number }> {
  return list.evaluate((element) => {
    const frame = element.getBoundingClientRect();
    const boxes = [...element.querySelectorAll<HTMLElement>('article')]
      .map((row) => ({ seq: Number(row.dataset['seq']), box: row.getBoundingClientRect() }))
      .filter(({ box }) => box.bottom > frame.top && box.top < frame.bottom)
      .toSorted((a, b) => a.seq - b.seq);
    const gaps = boxes.slice(1).map(({ box }, i) => box.top - (boxes[i]?.box.bottom ?? 0));
    return { seqs: boxes.map(({ seq }) => seq), gap: Math.max(0, ...gaps) };
  });
}

test('the virtual list renders a long conversation at every scroll position', async () => {
  await showQuiet(0);
  const list = app.conversation;
  const fills = async () => (await onScreen(list)).seqs.length;
  const last = 300 * QUIET_ROWS;
  await expect.poll(fills).toBeGreaterThan(6);
  await expect.poll(async () => (await onScreen(list)).seqs.at(-1)).toBe(last);

  const passed = new Set<number>();
  await list.hover();
  const scrolled = async (): Promise<number> => {
    const { gap, seqs } = await onScreen(list);
    // Only a day heading may leave a gap between two messages.
    if (gap < 60) for (const seq of seqs) passed.add(seq);
    if (passed.size < QUIET_ROWS) await app.page.mouse.wheel(0, -300);
    return passed.size;
  };
  await expect.poll(scrolled, { interval: 30 }).toBe(QUIET_ROWS);
  // A wheel scroll still in progress would move the list after the key press.
  await expect.poll(() => list.getAttribute('data-still')).toBe('true');
  await list.press('End');
  await expect.poll(async () => (await onScreen(list)).seqs.at(-1)).toBe(last);
  await list.press('Home');
  await expect.poll(async () => (await onScreen(list)).seqs[0]).toBe(300);
});

test('narrowing the window in one step keeps the reading place', async () => {
  await resize(1280, 820);
  await showQuietEnd();
  const list = app.conversation;
  const top = async (): Promise<number | undefined> => {
    await expect.poll(() => list.getAttribute('data-still')).toBe('true');
    return (await onScreen(list)).seqs[0];
  };
  const atEnd = await top();
  await list.press('PageUp');
  await expect.poll(top).not.toBe(atEnd);
  const before = await top();
  await resize(540, 820);
  await app.page.getByRole('navigation').waitFor({ state: 'detached' });
  expect(await top()).toBe(before);
});

const QUIET_TEXTS = Array.from({ length: QUIET_ROWS }, (_, i) => `message ${i + 1}`);

function quietRow(rowIndex) {
  return app.conversation.getByText(`message ${rowIndex}`, { exact: true });
}

/** Returns to the end of that history, with nothing selected. */
async function showQuietEnd(): Promise<void> {
  await app.page.evaluate(() => getSelection().removeAllRanges());
  await app.conversation.press('End');
  await expect
    .poll(async () => (await onScreen(app.conversation)).seqs.at(-1))
    .toBe(300 * QUIET_ROWS);
}

async function expectToCopy(texts) {
  await app.electron.evaluate(({ clipboard }) => clipboard.clear());
  await app.page.keyboard.press('Control+c');
  await expect.poll(async () => (await copied()).match(/message \d+$/gm)).toEqual(texts);
}

test('copying a long selection includes rows that are not rendered', async () => {
  await showQuietEnd();
  await quietRow(QUIET_ROWS).click();
  await app.conversation.hover();
  const scrolled = async (): Promise<number> => {
    await app.page.mouse.wheel(0, -3000);
    return quietRow(1).count();
  };
  await expect.poll(scrolled).toBe(1);
  await quietRow(1).click({ modifiers: ['Shift'], position: { x: 1, y: 8 } });
  await expectToCopy(QUIET_TEXTS);
});

test.each([420, 1280])(
  'Select All takes the whole conversation and nothing else, at %i px',
  async (width) => {
    await resize(width, 820);
    await showQuietEnd();
    await quietRow(QUIET_ROWS).click();
    expect(await quietRow(1).count()).toBe(0);
    await app.page.keyboard.press('Control+a');
    await expectToCopy(QUIET_TEXTS);

    await app.conversation.press('Home');
    await quietRow(2).click();
    await expect.poll(() => quietRow(QUIET_ROWS).count()).toBe(0);
    await app.page.keyboard.press('Control+a');
    await expectToCopy(QUIET_TEXTS);
    const isInList = (list) => list.contains(getSelection().getRangeAt(0).commonAncestorContainer);
    await expect.poll(() => app.conversation.evaluate(isInList)).toBe(true);
  },
);

test('a selection that leaves the list takes every row on that side', async () => {
  await showQuietEnd();
  await quietRow(QUIET_ROWS - 2).evaluate((text) =>
    getSelection().setBaseAndExtent(text, 1, document.body, 0),
  );
  await expectToCopy(QUIET_TEXTS.slice(0, -2));

  await app.conversation.press('Home');
  await quietRow(3).evaluate((text) =>
    getSelection().setBaseAndExtent(text, 0, document.body, document.body.childNodes.length),
  );
  await expectToCopy(QUIET_TEXTS.slice(2));
});

test('missed messages are counted and appear below the unread divider', async () => {
  await showQuiet(20);
  const list = app.conversation;
  const divider = app.page.getByRole('separator', { name: t.conversation.unreadDividerAloud });
  const first = divider.locator('xpath=following::article[1]');
  const missed = String(300 * (QUIET_ROWS - 19));
  await expect.poll(() => first.getAttribute('data-seq')).toBe(missed);
  const fromTop = async (): Promise<number> =>
    ((await divider.boundingBox())?.y ?? Infinity) - ((await list.boundingBox())?.y ?? 0);
  // The divider moves until the rows above it are measured.
  await expect.poll(fromTop).toSatisfy((px: number) => px >= 0 && px < 100);
  expect(await app.page.title()).toBe(t.groups.windowTitle(20));
  await app.saveScreenshots('quiet-weeks');
});
