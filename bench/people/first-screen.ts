/**
 * `npx node bench/people/first-screen.ts`: the app's start until a message is on screen, with 24 groups and chats ("other") and with 240 ("this"), in turns.
 * Options: --pairs N.
 */
import '../set-up.ts';
import { AppLauncher } from '../../e2e/app/electron-app.ts';
import { encodeValue, TEXT } from '../../shared/record/record-types.ts';
import { must } from '../../shared/util/assert.ts';
import { inTurns, printHeading } from '../in-turns.ts';
import { readBenchOptions } from '../options.ts';
import { scratchFolder } from '../scratch.ts';
import { createApp } from './app.ts';
import { makeManyGroups } from './many-groups.ts';

const { pairs } = readBenchOptions({ counts: { pairs: 5 } });

/** Its views are built, as at every start but the first. */
async function dataRootOf(scale: number): Promise<string> {
  const root = scratchFolder();
  await makeManyGroups(root, {
    people: 50 * scale,
    sizes: Array.from({ length: 4 * scale }, () => 30),
    chats: 20 * scale,
    fill: (write, [user]) =>
      void write(must(user, 'the user is a member'), [
        [TEXT, encodeValue(TEXT, { text: 'Hello' })],
      ]),
  });
  const app = createApp(root);
  await app.costOf(() => app.manager.openAll());
  await app.quit();
  return root;
}

const roots = [await dataRootOf(1), await dataRootOf(10)] as const;
const launcher = new AppLauncher();
try {
  printHeading(pairs);
  await inTurns(roots, pairs, async (data) => {
    const began = performance.now();
    const app = await launcher.open({ data });
    await app.page.locator('article').first().waitFor();
    const shownMs = performance.now() - began;
    await app.kill();
    return { 'start → the first message, ms': shownMs };
  });
} finally {
  await launcher.close();
}
