/** Sets up a group of three apps, and asserts that they show the same conversation. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { freePort } from '../free-port.ts';
import type { AppDriver, AppLauncher } from './electron-app.ts';
import { settled } from './settled.ts';

/** Ada (1) starts a group; Ben (2) and Cleo (3) join by her address, all by the form. */
export async function openThree(
  desk: AppLauncher,
): Promise<readonly [AppDriver, AppDriver, AppDriver]> {
  const [ada, ben, cleo] = await Promise.all([desk.open(), desk.open(), desk.open()]);
  const ports = [await freePort(), await freePort(), await freePort()] as const;
  await ada.startGroup({ id: 1, name: 'Ada', port: ports[0] });
  await ada.untilOpen();
  const seed = `127.0.0.1:${ports[0]}`;
  await ben.joinGroup({ id: 2, name: 'Ben', port: ports[1] }, seed);
  await ben.untilOpen();
  await cleo.joinGroup({ id: 3, name: 'Cleo', port: ports[2] }, seed);
  await cleo.untilOpen();
  await settled([ada, ben, cleo], { leader: 3 });
  return [ada, ben, cleo];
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
