/** The steps that are measured in a group with many topics or series. `checkout` is another built checkout, whose programs are run. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { PeerProcess } from '../../e2e/processes/peer-process.ts';
import { ISOLATED_ENV } from '../../e2e/setup/isolated-env.ts';
import { untilIdle } from '../../e2e/usage.ts';
import { t } from '../../shared/i18n/texts.ts';
import { must } from '../../shared/util/assert.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { timeEach } from '../measure.ts';
import { scratchFolder } from '../scratch.ts';
import { makeSeries, makeTopics, NEXT_DATE, topicIdOf } from './clubs.ts';
import { TracedApp } from './traced-app.ts';

const JSON_RUNS = 10;
/** The window reads the clock this often. */
const CLOCK_POLL_MS = 10_000;

export async function measureTopics(count: number, checkout?: string): Promise<void> {
  const options = { data: await makeTopics(count), ...(checkout && { checkout }) };
  await TracedApp.measure(`${count} topics`, options, async (app) => {
    const [shown, other, topic] = [topicIdOf(0), topicIdOf(1), topicIdOf(2)];
    const send = () => app.request('sendText', { text: 'Hello', replyTo: null, topic });
    const click = (name: string) =>
      app.driver.page.evaluate((wanted) => {
        const names = [...document.querySelectorAll<HTMLElement>('.topic > bdi')];
        names.find(({ textContent }) => textContent === wanted)?.click();
      }, name);
    // The first message and the first switch also load code.
    await send();
    await app.request('selectTopic', { topic: shown });
    for (const name of ['Topic 3', 'Topic 4', 'Topic 5']) {
      await app.step('a switch', () => click(name));
      await app.step('a message', send);
    }
    await app.step('a read mark', () =>
      app.request('markRead', { topic: other, seq: 100 * count }),
    );
    await app.step('a rename', () => app.request('renameTopic', { topic, name: 'Trip' }));
    await app.step('a mute', () => app.request('setTopicLevel', { topic, level: 'calls' }));
  });
}

export async function measureSeries(count: number, checkout?: string): Promise<void> {
  const { root, series } = await makeSeries(count);
  const options = { data: root, ...(checkout && { checkout }) };
  await TracedApp.measure(`${count} series`, options, async (app) => {
    const { page } = app.driver;
    const message = must(series.at(-1), 'a series');
    const answer = (option: number) =>
      app.request('pick', { message, occurrence: NEXT_DATE, option, isOn: true });
    const send = () => app.request('sendText', { text: 'Hello', replyTo: null });
    await send();
    await app.step('an answer', () => answer(2));
    await app.step('a text', send);
    const tab = await page.getByRole('tab', { name: t.lists.title }).elementHandle();
    await app.step('opening Lists', () => tab.evaluate((button: HTMLElement) => button.click()));
    await app.step('an answer, with Lists', () => answer(3));
    await app.step('a text, with Lists', send);
    await app.step('a day, with Lists (10 s)', async () => {
      await app.driver.skewClock(DAY_MS);
      await page.evaluate((ahead) => {
        const now = Date.now.bind(Date);
        Date.now = () => now() + ahead;
      }, DAY_MS);
      await page.waitForTimeout(CLOCK_POLL_MS);
    });
  });
}

export async function measureJson(count: number, checkout?: string): Promise<void> {
  const { root, series } = await makeSeries(count);
  const folder = must(readdirSync(join(root, 'groups'))[0], 'a group');
  const peer = new PeerProcess({
    home: scratchFolder(),
    env: ISOLATED_ENV,
    args: ['--json', '--data', join(root, 'groups', folder), '--host', '127.0.0.1', '--port', '0'],
    ...(checkout && { program: join(checkout, 'dist', 'main', 'cli.js') }),
  });
  try {
    await peer.event('ready');
    await untilIdle(peer.pid);
    console.log(`JSON, ${count} series: ${peer.processorMs} ms of processor time until idle`);
    const start = new Date(Date.now() + DAY_MS).toISOString();
    const commands = {
      make: () => ({ cmd: 'list', text: 'Rowing', start, every: 'week', zone: 'Europe/Berlin' }),
      read: (run: number) => ({ cmd: 'result', message: series[run] }),
      answer: (run: number) => ({ cmd: 'pick', message: series[run], option: 2 }),
    };
    for (const [name, commandOf] of Object.entries(commands)) {
      const before = peer.processorMs;
      const { p50 } = await timeEach(JSON_RUNS, async (run) => {
        const answer = await peer.ask(commandOf(run));
        if (answer.event === 'error') throw new Error(answer.message);
      });
      const used = (peer.processorMs - before) / JSON_RUNS;
      console.log(`  ${name.padEnd(8)} median ${p50.toFixed(1)} ms, processor time ${used} ms`);
    }
  } finally {
    await peer.kill();
  }
}
