/**
 * Audio, voice messages and video. The tests share two windows: Ada's has Chromium's fake microphone, which beeps;
 * Ben's has none.
 */
import type { Locator } from '@playwright/test';
import { beforeAll, expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { settled } from './settled.ts';
import { ANY, like } from './text-patterns.ts';

let ada: AppDriver;
let ben: AppDriver;

beforeAll(async () => {
  const port = await freePort();
  const group = ['--start-group', '--group-name', 'Lake weekend'];
  const self = ['--id', '1', '--name', 'Ada', '--host', '127.0.0.1', '--port', String(port)];
  const microphone = '--use-fake-device-for-media-stream';
  [ada, ben] = await Promise.all([
    launcher.open({ args: [...group, ...self, microphone] }),
    launcher.open(),
  ]);
  await ada.untilOpen();
  await ben.joinGroup({ id: 2, name: 'Ben', port: await freePort() }, `127.0.0.1:${port}`);
  await ben.untilOpen();
  await settled([ada, ben], { leader: 2 });
});

function startRecording({ page }: AppDriver): Promise<void> {
  return page.getByRole('button', { name: t.voice.record }).click();
}

/** Waits until the recording is at least this many seconds long. A busy machine may skip any one timer reading. */
async function untilRecorded({ page }: AppDriver, seconds: number): Promise<void> {
  const timer = page.getByRole('group', { name: t.voice.recording }).getByText(/^\d+:\d\d$/);
  const shown = async (): Promise<number> => Number((await timer.innerText()).replace(':', ''));
  await expect.poll(shown).toBeGreaterThanOrEqual(seconds);
}

/** Toggles looping of audio and video, so that no test races the end of a short clip. */
async function loopPlayback({ page }: AppDriver, isOn: boolean): Promise<void> {
  await page.evaluate((loop) => {
    const state = window as { looped?: Set<HTMLMediaElement>; loop?: boolean };
    state.loop = loop;
    for (const media of state.looped ?? []) media.loop = loop;
    if (state.looped !== undefined) return;
    state.looped = new Set();
    const note = (media: HTMLMediaElement): void => {
      state.looped?.add(media);
      media.loop = state.loop === true;
    };
    // A sound's element is not in the document, and a video may start without a call.
    document.addEventListener('play', ({ target }) => note(target as HTMLMediaElement), true);
    HTMLMediaElement.prototype.play = new Proxy(Reflect.get(HTMLMediaElement.prototype, 'play'), {
      apply: (play, media: HTMLMediaElement) => {
        note(media);
        return play.call(media);
      },
    });
  }, isOn);
}

test('Ada records and previews voice messages, and Ben plays them in sequence', async () => {
  await startRecording(ada);
  const recording = ada.page.getByRole('group', { name: t.voice.recording });
  await untilRecorded(ada, 2);
  await ada.saveScreenshots('recording');
  expect(await axeViolations(ada)).toEqual([]);
  await recording.getByRole('button', { name: t.voice.stop }).click();
  const card = ada.page.getByRole('list', { name: t.files.toSend });
  const length = (await card.getByText(/^0:\d\d$/).textContent()) ?? '';
  await loopPlayback(ada, true);
  await card.getByRole('button', { name: t.sound.play }).click();
  await card.getByRole('button', { name: t.sound.pause }).waitFor();
  await loopPlayback(ada, false);
  await ada.saveScreenshots('recorded');
  await ada.page.getByRole('button', { name: t.composer.send, exact: true }).click();
  // The second is sent as soon as she releases the button.
  await ada.page.getByRole('button', { name: t.voice.record }).hover();
  await ada.page.mouse.down();
  // The timer may be ahead of the sound that is recorded.
  await untilRecorded(ada, 2);
  await ada.page.mouse.up();

  const messages = ben.conversation.getByRole('group', { name: t.voice.title });
  await messages.first().getByText(length, { exact: true }).waitFor();
  await messages
    .nth(1)
    .getByText(/^0:(?!00)\d\d$/)
    .waitFor();
  const news = ben.conversation.getByRole('img', { name: t.voice.isNew });
  await expect.poll(() => news.count()).toBe(2);
  await ben.saveScreenshots('voice-messages');
  const first = messages.first();
  await loopPlayback(ben, true);
  await first.getByRole('button', { name: t.sound.play }).click();
  await first.getByRole('button', { name: t.sound.speed(1) }).click();
  await first.getByRole('button', { name: t.sound.speed(1.5) }).click();
  await ben.saveScreenshots('voice-message-plays');
  expect(await axeViolations(ben)).toEqual([]);
  const place = first.getByRole('slider', { name: t.sound.place });
  await place.press('ArrowLeft');
  await place.press('ArrowRight');
  await loopPlayback(ben, false);
  // The second one started without a click.
  await expect.poll(() => news.count()).toBe(0);
  await first.getByRole('button', { name: t.sound.play }).waitFor();
  expect([...ada.complaints, ...ben.complaints]).toEqual([]);
});

test("a voice message can be a reply, and an unsent one stays in its group's draft", async () => {
  const recording = ada.page.getByRole('group', { name: t.voice.recording });
  const files = ada.page.getByRole('list', { name: t.files.toSend });
  await startRecording(ada);
  await untilRecorded(ada, 1);
  await ada.page.keyboard.press('Escape');
  await recording.waitFor({ state: 'detached' });
  expect(await files.count()).toBe(0);
  await startRecording(ada);
  await untilRecorded(ada, 1);
  await ada.page.getByRole('button', { name: t.common.newGroup }).click();
  await recording.waitFor({ state: 'detached' });
  await ada.group('Lake').click();
  await files.getByRole('button', { name: t.sound.play }).waitFor();
  await files.getByRole('button', { name: like(t.files.takeOff(ANY)) }).click();

  await ada.say('When do we leave?');
  await clickHoverButton(ada.conversation.getByRole('article').last(), t.message.reply);
  await startRecording(ada);
  await untilRecorded(ada, 1);
  await recording.getByRole('button', { name: t.composer.send }).click();
  const answer = ada.conversation.getByRole('article').last();
  await answer.getByRole('group', { name: t.voice.title }).waitFor();
  await answer.getByText('When do we leave?').waitFor();
  await ada.saveScreenshots('voice-answer');
});

test('a song is seekable, and keeps playing while its row is off screen', async () => {
  const { conversation, page } = ada;
  const files = [
    {
      name: 'Broken.mp3',
      mimeType: 'audio/mpeg',
      buffer: Buffer.from(`ID3${'no sound '.repeat(99)}`),
    },
    { name: 'Song.wav', mimeType: 'audio/wav', buffer: silence(600) },
  ];
  await page.locator('input[type=file]').setInputFiles(files);
  await page.getByRole('list', { name: t.files.toSend }).getByText('10:00').waitFor();
  await ada.saveScreenshots('song-card');
  await ada.say('Listen');
  // The window can't play this one, and offers to save it.
  const broken = conversation.getByRole('group', {
    name: t.files.named(t.files.media.file, 'Broken.mp3'),
  });
  await broken.getByRole('button', { name: t.files.save }).waitFor();
  const song = conversation.getByRole('group', {
    name: t.files.named(t.files.media.sound, 'Song.wav'),
  });
  await song.getByText('10:00').waitFor();
  await song.getByRole('slider').click();
  await song.getByText(/^5:\d\d \/ 10:00/).waitFor();
  await ada.saveScreenshots('song');
  expect(await axeViolations(ada)).toEqual([]);
  const playing = page.getByRole('region', { name: 'Song.wav' });
  expect(await playing.count()).toBe(0);
  for (const line of ['La', 'Li', 'Lo']) await ada.say(`${line}\n`.repeat(60));
  await playing.getByRole('button', { name: t.sound.pause }).click();
  await ada.saveScreenshots('song-out-of-sight');
  expect(await axeViolations(ada)).toEqual([]);
  await playing.getByRole('button', { name: t.sound.end }).click();
  await playing.waitFor({ state: 'detached' });
  expect(ada.complaints).toEqual([]);
});

/** A WAV file: 8,000 samples a second, with a byte each. */
function silence(seconds: number): Buffer {
  const samples = Buffer.alloc(seconds * 8_000, 128);
  const head = Buffer.alloc(44);
  head.write('RIFF');
  head.writeUInt32LE(36 + samples.length, 4);
  head.write('WAVEfmt ', 8);
  head.writeUInt32LE(16, 16);
  // PCM, mono, one byte per sample.
  for (const at of [20, 22, 32]) head.writeUInt16LE(1, at);
  for (const at of [24, 28]) head.writeUInt32LE(8_000, at);
  head.writeUInt16LE(8, 34);
  head.write('data', 36);
  head.writeUInt32LE(samples.length, 40);
  return Buffer.concat([head, samples]);
}

test('recording without a microphone shows an error', async () => {
  await startRecording(ben);
  await ben.page.getByText(t.voice.missing).waitFor();
  await ben.saveScreenshots('no-microphone');
  await ben.composer.waitFor();
});

/** Records a video of a counter and attaches it, with this many padding bytes between its segments (two a second). */
interface Filmed {
  readonly name: string;
  readonly seconds: number;
  readonly between: number;
}

async function attachVideo({ page }: AppDriver, filmed: Filmed): Promise<void> {
  const input = page.locator('input[type=file]');
  await input.evaluate(async (element, { between, name, seconds }) => {
    const canvas = document.createElement('canvas');
    Object.assign(canvas, { width: 320, height: 180 });
    const context = canvas.getContext('2d') as CanvasRenderingContext2D;
    context.font = '80px sans-serif';
    const options = { mimeType: 'video/mp4;codecs=vp9', videoKeyFrameIntervalDuration: 500 };
    const recorder = new MediaRecorder(canvas.captureStream(20), options);
    const parts: Blob[] = [];
    recorder.addEventListener('dataavailable', ({ data }) => parts.push(data));
    const ended = new Promise((resolve) => recorder.addEventListener('stop', resolve));
    const begin = performance.now();
    const now = (): number => (performance.now() - begin) / 1_000;
    recorder.start();
    while (now() < seconds) {
      context.fillStyle = `hsl(${200 + 20 * now()} 40% 40%)`;
      context.fillRect(0, 0, 320, 180);
      context.fillStyle = 'white';
      context.fillText(now().toFixed(1), 100, 120);
      await new Promise((resolve) => requestAnimationFrame(resolve));
    }
    recorder.stop();
    await ended;

    const bytes = new Uint8Array(await new Blob(parts).arrayBuffer());
    const view = new DataView(bytes.buffer);
    const room = new Uint8Array(Math.max(8, between));
    new DataView(room.buffer).setUint32(0, room.length);
    room.set(
      Array.from('free', (sign) => sign.charCodeAt(0)),
      4,
    );
    const spread: Uint8Array<ArrayBuffer>[] = [];
    for (let at = 0; at < bytes.length; at += view.getUint32(at)) {
      const isPart = String.fromCharCode(...bytes.subarray(at + 4, at + 8)) === 'moof';
      spread.push(...(isPart ? [room] : []), bytes.subarray(at, at + view.getUint32(at)));
    }
    const chosen = new DataTransfer();
    chosen.items.add(new File(spread, name, { type: 'video/mp4' }));
    (element as HTMLInputElement).files = chosen.files;
    element.dispatchEvent(new Event('change', { bubbles: true }));
  }, filmed);
}

/** A video's position in whole seconds, and whether it is playing. */
function stateOf(video: Locator): Promise<string> {
  return video.locator('video').evaluate((element) => {
    const { currentTime, paused, readyState, seeking } = element as HTMLVideoElement;
    const isThere = !seeking && readyState >= HTMLMediaElement.HAVE_CURRENT_DATA;
    return `${isThere ? Math.floor(currentTime) : '…'} ${paused ? 'paused' : 'plays'}`;
  });
}

test('two videos in one conversation play one at a time, and are seekable', async () => {
  await attachVideo(ada, { name: 'Waves.mp4', seconds: 3, between: 3 * 2 ** 20 });
  await attachVideo(ada, { name: 'Wind.mp4', seconds: 2, between: 0 });
  const cards = ada.page.getByRole('list', { name: t.files.toSend }).getByRole('img');
  await expect.poll(() => cards.count()).toBe(2);
  await ada.saveScreenshots('video-cards');
  await ada.say('At the lake');
  const called = (name: string): Locator =>
    ben.conversation.getByRole('figure', { name: t.files.named(t.files.media.video, name) });
  const [waves, wind] = [called('Waves.mp4'), called('Wind.mp4')];
  await wind.getByText(/^0:0\d$/).waitFor();
  await waves.getByText(/^0:0\d$/).waitFor();
  await ben.saveScreenshots('videos');

  await loopPlayback(ben, true);
  // A video that is not yet downloaded plays as soon as it arrives.
  const row = ben.conversation.getByRole('article').filter({ hasText: 'At the lake' });
  await clickHoverButton(row, t.message.moreActions);
  await ben.page.getByRole('menuitem', { name: t.common.more }).click();
  await ben.page.getByRole('menuitem', { name: t.files.free }).click();
  await waves.locator('video').waitFor({ state: 'detached' });
  await waves.getByRole('button', { name: t.sound.play }).click();
  await expect.poll(() => stateOf(waves)).toMatch(/plays$/);
  await wind.getByRole('button', { name: t.sound.play }).click();
  await expect.poll(() => stateOf(wind)).toMatch(/plays$/);
  expect(await stateOf(waves)).toMatch(/paused$/);
  for (const second of [2, 0, 1]) {
    for (const video of [waves, wind]) {
      const at = video === waves ? second : second % 2;
      await video.locator('video').evaluate((element, to) => {
        const player = element as HTMLVideoElement;
        player.pause();
        player.currentTime = to + 0.1;
      }, at);
      await expect.poll(() => stateOf(video)).toBe(`${at} paused`);
    }
  }
  await ben.saveScreenshots('videos-play');

  const isFull = (): Promise<boolean> =>
    ben.page.evaluate(() => document.fullscreenElement?.tagName === 'VIDEO');
  await waves.locator('video').dblclick();
  await expect.poll(isFull).toBe(true);
  await ben.page.evaluate(() => document.exitFullscreen());
  await waves.getByRole('button', { name: t.files.open }).click();
  const viewer = ben.page.getByRole('dialog', { name: 'Ada' });
  await expect.poll(() => stateOf(viewer)).toMatch(/plays$/);
  expect(await stateOf(waves)).toMatch(/paused$/);
  await ben.saveScreenshots('video-viewer');
  await viewer.getByRole('button', { name: t.files.after }).click();
  await expect.poll(() => stateOf(viewer)).toMatch(/plays$/);
  expect([...ada.complaints, ...ben.complaints]).toEqual([]);
});
