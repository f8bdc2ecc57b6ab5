/**
 * `npx node bench/class.ts [--members 30] [--browsers 2]`: a class joins one app at the same moment, by its QR code. A few members
 * are pages in Chromium. The others are learners in this process that use the browser's transport, since thirty browsers would
 * measure only their contention for the cores.
 */
import './set-up.ts';
import { join } from 'node:path';
import { AppLauncher } from '../e2e/app/electron-app.ts';
import { inviteClass, Phone, scanCode } from '../e2e/app/phone.ts';
import { letIn } from '../e2e/app/window-steps.ts';
import { processorMsOfAll } from '../e2e/usage.ts';
import type { Peer } from '../main/peer/assembly/peer.ts';
import { pageTransport } from '../main/platform/pages/testing/page-transport.ts';
import { payloadOf } from '../shared/record/payload.ts';
import { percentilesOf, timeOf } from './measure.ts';
import { startPeer } from './local-peer.ts';
import { readBenchOptions } from './options.ts';

const ROUNDS = 20;
const WAIT_MAX_MS = 120_000;

const { members, browsers } = readBenchOptions({ counts: { members: 30, browsers: 2 } });

/** Resolves once a member has this text as a final message. */
type Watcher = (text: string) => Promise<unknown>;

const launcher = new AppLauncher();
const learners: Peer[] = [];

async function joinAsLearner(url: URL, id: number): Promise<Watcher> {
  const texts = new Set<string>();
  let check = (): void => undefined;
  const peer = await startPeer(
    {
      id,
      name: `Pupil ${id}`,
      data: join(launcher.folder, `pupil-${id}`),
      inviteLink: url.hash.slice(1),
      learner: true,
      createTransport: () => pageTransport({ host: '127.0.0.1', port: Number(url.port) }),
    },
    (event) => {
      if (event.kind !== 'final') return;
      for (const { body, kind } of event.entries) {
        const payload = kind === 'message' ? payloadOf(body) : null;
        if (payload?.kind === 'text') texts.add(payload.text);
      }
      check();
    },
  );
  learners.push(peer);
  return (text) =>
    new Promise((resolve, reject) => {
      setTimeout(() => reject(new Error(`Pupil ${id} lacks “${text}”`)), WAIT_MAX_MS).unref();
      check = () => {
        if (texts.has(text)) resolve(null);
      };
      check();
    });
}

async function joinInBrowser(url: URL, phone: Phone, at: number): Promise<Watcher> {
  const { page } = phone.app;
  page.setDefaultTimeout(WAIT_MAX_MS);
  await page.goto(url.href);
  await phone.join(`Phone ${at + 1}`);
  return (text) =>
    page.waitForFunction(
      (wanted) =>
        [...document.querySelectorAll('[data-seq] .text')].some(
          (element) => element.textContent === wanted,
        ),
      text,
    );
}

function print(what: string, value: number): void {
  console.log(`${what.padEnd(60)} ${value.toFixed(0).padStart(8)}`);
}

try {
  const laptop = await launcher.open();
  await inviteClass(laptop, '192.0.2.7');
  const url = new URL(await scanCode(laptop));
  const phones = await Promise.all(
    Array.from({ length: browsers }, () => Phone.open(launcher, 'about:blank')),
  );
  const begun = performance.now();
  const used = processorMsOfAll(laptop.pid);
  const [, ...watchers] = await Promise.all([
    letIn(laptop, members),
    ...phones.map((phone, at) => joinInBrowser(url, phone, at)),
    ...Array.from({ length: members - browsers }, (_, at) => joinAsLearner(url, at + 1)),
  ]);
  const everywhere = (text: string): Promise<unknown> =>
    Promise.all(watchers.map((has) => has(text)));
  await laptop.page.keyboard.press('Escape');
  await laptop.say('Welcome');
  await everywhere('Welcome');
  print(`${members} have joined, and have the first message, ms`, performance.now() - begun);
  print('processor time of the app until then, ms', processorMsOfAll(laptop.pid) - used);
  const times = { 'the app': [] as number[], 'a member': [] as number[] };
  for (let round = 0; round < ROUNDS; round++) {
    const question = `Question ${round}`;
    const text = `Answer ${round}`;
    await laptop.composer.fill(question);
    times['the app'].push(
      await timeOf(() => Promise.all([laptop.page.keyboard.press('Enter'), everywhere(question)])),
    );
    const pupil = learners[round % learners.length];
    times['a member'].push(
      await timeOf(() => Promise.all([pupil?.messages.sendText({ text }), everywhere(text)])),
    );
  }
  for (const [who, all] of Object.entries(times)) {
    print(`sent by ${who} → final on all, median, ms`, percentilesOf(all).p50);
    print(`sent by ${who} → final on all, longest, ms`, Math.max(...all));
  }
} finally {
  await Promise.all(learners.map((peer) => peer.close()));
  await launcher.close();
}
