/** Steps for tests that share their windows. */
import { isDeepStrictEqual } from 'node:util';
import type { Locator } from '@playwright/test';
import { expect, onTestFinished } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { Cluster } from '../processes/cluster.ts';
import type { AppDriver } from './electron-app.ts';

export function button({ page }: AppDriver, name: string): Locator {
  return page.getByRole('button', { name, exact: true });
}

/** Waits until so many ask with a link, and lets them in. */
export async function letIn({ page }: Pick<AppDriver, 'page'>, count = 1): Promise<void> {
  const card = page.getByRole('region', { name: t.nearby.requests });
  if (count > 1)
    await card
      .getByRole('listitem')
      .nth(count - 1)
      .waitFor();
  const name = count > 1 ? t.nearby.letAllIn : t.nearby.letIn;
  const answer = card.getByRole('button', { name, exact: true });
  // Nobody is let in unseen, and a long list scrolls.
  for (const row of await card.getByRole('listitem').all()) {
    await row.scrollIntoViewIfNeeded();
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
  await answer.click();
}

/** Headless peers that end with the test. */
export function newCluster(): Cluster {
  const cluster = new Cluster();
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Joins as Ada through the preload bridge, as the form does, and waits for the conversation. */
export async function enterGroup(
  app: AppDriver,
  groupName: string,
  inviteLink: string,
  id: number | null = null,
): Promise<void> {
  const self = { id, name: 'Ada', host: '127.0.0.1', port: await freePort() };
  const form = { ...self, inviteLink, seed: '', code: '' };
  await app.page.evaluate((values) => window.lockstep.joinGroup(values), form);
  await app.page.getByRole('banner').getByRole('heading', { name: groupName }).waitFor();
  await app.untilOpen();
}

/** Reads the link in the invite dialog, which has to be open. */
export function shownLink({ page }: AppDriver): Promise<string> {
  return page.getByLabel(t.invite.link, { exact: true }).inputValue();
}

/** Lets the system's dialogs for saving and opening choose this path. */
export async function answerFileDialogs(app: AppDriver, path: string): Promise<void> {
  await app.electron.evaluate(({ dialog }, filePath) => {
    dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath });
    dialog.showOpenDialog = () => Promise.resolve({ canceled: false, filePaths: [filePath] });
  }, path);
}

/** Waits until all windows show these messages as final, in one order with the same numbers. */
export async function expectSameConversation(
  apps: readonly AppDriver[],
  texts: readonly string[],
): Promise<void> {
  for (const app of apps) {
    const final = async () => (await app.messages('final')).toSorted();
    await expect.poll(final).toEqual(texts.toSorted());
  }
  // Rows after the last message may appear in one window slightly before another.
  const differing = async () => {
    const [first = [], ...others] = await Promise.all(apps.map((app) => app.rows()));
    return others
      .filter((rows) => !isDeepStrictEqual(rows, first))
      .flatMap((rows) => [first, rows]);
  };
  await expect.poll(differing).toEqual([]);
  const numbers = ((await apps[0]?.rows()) ?? []).map((row) => row.seq ?? Infinity);
  expect(numbers).toEqual([...new Set(numbers)].toSorted((a, b) => a - b));
}
