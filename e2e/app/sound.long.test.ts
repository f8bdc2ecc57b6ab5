/**
 * Voice messages, songs and videos, and drafts across a restart. Each test continues from the previous one. Until the restart the window
 * has Chromium's fake microphone, which beeps.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Locator } from '@playwright/test';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { t } from '../../shared/i18n/texts.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { groupFoldersIn } from './group-folders.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, like } from './text-patterns.ts';
import { enterBensGroup, fileAt } from './window-peers.ts';

const [WIDTH, HEIGHT] = [6000, 900];

let ada: AppDriver;

beforeAll(async () => {
  ada = await launcher.open({ args: ['--use-fake-device-for-media-stream'] });
});

afterEach(() => expect(ada.complaints.splice(0)).toEqual([]));

const button = (name: string) => ada.page.getByRole('button', { name, exact: true });
const cards = () => ada.page.getByRole('list', { name: t.files.toSend }).getByRole('listitem');
const recording = () => ada.page.getByRole('group', { name: t.voice.recording });
const photo = { name: t.files.named(t.files.media.picture, 'hills.png') };

/** Waits until the recording is at least this many seconds long. A busy machine may skip any one timer reading. */
async function untilRecorded(seconds: number): Promise<void> {
  const timer = recording().getByText(/^\d+:\d\d$/);
  const shown = async (): Promise<number> => Number((await timer.innerText()).replace(':', ''));
  await expect.poll(shown).toBeGreaterThanOrEqual(seconds);
}

async function record(): Promise<void> {
  await button(t.voice.record).click();
  await untilRecorded(1);
}

/** Toggles looping of audio and video, so that no test races the end of a short clip. */
async function loopPlayback(isOn: boolean): Promise<void> {
  await ada.page.evaluate((loop) => {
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

test('voice messages are recorded by a click or a hold, and those of another member play in sequence', async () => {
  const { peer: reader } = await enterBensGroup(ada, 'Lake');
  await button(t.voice.record).click();
  await recording().waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await untilRecorded(2);
  await button(t.voice.stop).click();
  const length =
    (await cards()
      .getByText(/^0:\d\d$/)
      .textContent()) ?? '';
  await loopPlayback(true);
  await cards().getByRole('button', { name: t.sound.play }).click();
  await cards().getByRole('button', { name: t.sound.pause }).waitFor();
  await button(t.composer.send).click();
  const clicked = await fileAt(reader, {});
  await button(t.voice.record).hover();
  await ada.page.mouse.down();
  // The timer may be ahead of the sound that is recorded.
  await untilRecorded(2);
  await ada.page.mouse.up();
  const held = await fileAt(reader, { id: expect.not.stringMatching(clicked.id) });

  const { peer: ben } = await enterBensGroup(ada, 'Voices');
  for (const { bytes, file } of [clicked, held]) await sendFile(ben, bytes, file);
  const messages = ada.conversation.getByRole('group', { name: t.voice.title });
  await messages.first().getByText(length, { exact: true }).waitFor();
  await messages
    .nth(1)
    .getByText(/^0:(?!00)\d\d$/)
    .waitFor();
  const news = ada.conversation.getByRole('img', { name: t.voice.isNew });
  await expect.poll(() => news.count()).toBe(2);
  const first = messages.first();
  await loopPlayback(true);
  await first.getByRole('button', { name: t.sound.play }).click();
  await first.getByRole('button', { name: t.sound.speed(1) }).click();
  await first.getByRole('button', { name: t.sound.speed(1.5) }).click();
  await ada.saveScreenshots('voice-message-plays');
  expect(await axeViolations(ada)).toEqual([]);
  const place = first.getByRole('slider', { name: t.sound.place });
  await place.press('ArrowLeft');
  await place.press('ArrowRight');
  await loopPlayback(false);
  // The second one started without a click.
  await expect.poll(() => news.count()).toBe(0);
  await first.getByRole('button', { name: t.sound.play }).waitFor();
});

test('a recording can be restored after Escape, and after its removal from the composer', async () => {
  await ada.enterNewGroup('Club');
  // A window that is busy at the release must not take the click for a hold, which would send.
  await ada.page.evaluate(() => {
    const stall = (): void => {
      for (const end = performance.now() + 600; performance.now() < end;);
    };
    window.addEventListener('pointerup', stall, { capture: true, once: true });
  });
  await record();
  await ada.page.keyboard.press('Escape');
  await button(t.voice.undo).waitFor();
  expect([await recording().count(), await cards().count()]).toEqual([0, 0]);
  await button(t.voice.undo).click();
  await cards().getByRole('button').last().click();
  await button(t.voice.undo).click();
  await cards().getByRole('button', { name: t.sound.play }).waitFor();
  await cards().getByRole('button').last().click();
});

test("a voice message can be a reply, and an unsent one stays in its group's draft", async () => {
  await record();
  await button(t.common.newGroup).click();
  await recording().waitFor({ state: 'detached' });
  await ada.group('Club').click();
  await cards().getByRole('button', { name: t.sound.play }).waitFor();
  await cards()
    .getByRole('button', { name: like(t.files.takeOff(ANY)) })
    .click();

  await ada.say('When do we leave?');
  await expect.poll(() => ada.messages('final')).toHaveLength(1);
  const last = ada.conversation.getByRole('article').last();
  await clickHoverButton(last, t.message.reply);
  await record();
  await recording().getByRole('button', { name: t.composer.send }).click();
  await last.getByRole('group', { name: t.voice.title }).waitFor();
  await last.getByText('When do we leave?').waitFor();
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
  await cards().getByText('10:00').waitFor();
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
  const playing = page.getByRole('region', { name: 'Song.wav' });
  expect(await playing.count()).toBe(0);
  for (const line of ['La', 'Li', 'Lo']) await ada.say(`${line}\n`.repeat(60));
  await playing.getByRole('button', { name: t.sound.pause }).click();
  // The audit includes the rows above the screen.
  expect([await broken.count(), await song.count()]).toEqual([1, 1]);
  expect(await axeViolations(ada)).toEqual([]);
  await playing.getByRole('button', { name: t.sound.end }).click();
  await playing.waitFor({ state: 'detached' });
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

/** Records three seconds of a counter. Attaches them twice: as Waves.mp4 with 3 MB of padding before each of its six segments, and as Wind.mp4. */
async function attachVideos(): Promise<void> {
  await ada.page.locator('input[type=file]').evaluate(async (element) => {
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
    while (now() < 3) {
      context.fillStyle = `hsl(${200 + 20 * now()} 40% 40%)`;
      context.fillRect(0, 0, 320, 180);
      context.fillStyle = 'white';
      context.fillText(now().toFixed(1), 100, 120);
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    recorder.stop();
    await ended;

    const bytes = new Uint8Array(await new Blob(parts).arrayBuffer());
    const view = new DataView(bytes.buffer);
    const room = new Uint8Array(3 * 2 ** 20);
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
    chosen.items.add(new File(spread, 'Waves.mp4', { type: 'video/mp4' }));
    chosen.items.add(new File(parts, 'Wind.mp4', { type: 'video/mp4' }));
    (element as HTMLInputElement).files = chosen.files;
    element.dispatchEvent(new Event('change', { bubbles: true }));
  });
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
  const { peer: ben } = await enterBensGroup(ada, 'Films');
  await attachVideos();
  await expect.poll(() => cards().getByRole('img').count()).toBe(2);
  await ada.say('At the lake');
  await fileAt(ben, { text: 'At the lake' });
  const called = (name: string): Locator =>
    ada.conversation.getByRole('figure', { name: t.files.named(t.files.media.video, name) });
  const [waves, wind] = [called('Waves.mp4'), called('Wind.mp4')];
  await wind.getByText(/^0:0\d$/).waitFor();
  await waves.getByText(/^0:0\d$/).waitFor();
  await ada.saveScreenshots('videos');

  await loopPlayback(true);
  // A video that is not yet downloaded plays as soon as it arrives.
  const row = ada.conversation.getByRole('article').filter({ hasText: 'At the lake' });
  await clickHoverButton(row, t.message.moreActions);
  await ada.page.getByRole('menuitem', { name: t.common.more }).click();
  await ada.page.getByRole('menuitem', { name: t.files.free }).click();
  await waves.locator('video').waitFor({ state: 'detached' });
  await waves.getByRole('button', { name: t.sound.play }).click();
  await expect.poll(() => stateOf(waves)).toMatch(/plays$/);
  await wind.getByRole('button', { name: t.sound.play }).click();
  await expect.poll(() => stateOf(wind)).toMatch(/plays$/);
  expect(await stateOf(waves)).toMatch(/paused$/);
  for (const second of [2, 0, 1]) {
    for (const video of [waves, wind]) {
      await video.locator('video').evaluate((element, to) => {
        const player = element as HTMLVideoElement;
        player.pause();
        player.currentTime = to + 0.1;
      }, second);
      await expect.poll(() => stateOf(video)).toBe(`${second} paused`);
    }
  }

  const isFull = (): Promise<boolean> =>
    ada.page.evaluate(() => document.fullscreenElement?.tagName === 'VIDEO');
  await waves.locator('video').dblclick();
  await expect.poll(isFull).toBe(true);
  await ada.page.evaluate(() => document.exitFullscreen());
  await waves.getByRole('button', { name: t.files.open }).click();
  const viewer = ada.page.getByRole('dialog', { name: 'Ada' });
  await expect.poll(() => stateOf(viewer)).toMatch(/plays$/);
  expect(await stateOf(waves)).toMatch(/paused$/);
  await viewer.getByRole('button', { name: t.files.after }).click();
  await expect.poll(() => stateOf(viewer)).toMatch(/plays$/);
  await ada.page.keyboard.press('Escape');
});

/** A picture that is much wider than the window. */
async function panorama(): Promise<Buffer> {
  const address = await ada.page.evaluate(
    (size) => {
      const canvas = Object.assign(document.createElement('canvas'), size);
      canvas.getContext('2d')?.fillRect(0, 0, size.width, size.height);
      return canvas.toDataURL();
    },
    { width: WIDTH, height: HEIGHT },
  );
  return Buffer.from(address.split(',')[1]!, 'base64');
}

test('a running recording and an attached photo survive quitting, and leave the drafts when sent', async () => {
  await ada.enterNewGroup('Hills');
  const buffer = await panorama();
  await record();
  const hills = { name: 'hills.png', mimeType: 'image/png', buffer };
  await ada.page.locator('input[type=file]').setInputFiles(hills);
  await ada.closeWindow();
  ada = await launcher.open({ data: ada.data });
  await ada.untilOpen();
  await cards().getByRole('img', photo).waitFor();
  await cards()
    .getByText(/^0:\d\d$/)
    .waitFor();
  await ada.saveScreenshots('drafts-restored');
  await button(t.composer.send).click();
  await ada.conversation.getByRole('img', photo).waitFor();
  await ada.conversation.getByRole('group', { name: t.voice.title }).waitFor();
  const drafts = groupFoldersIn(ada.data)
    .map((group) => join(group, 'drafts'))
    .filter(existsSync);
  expect(drafts).not.toEqual([]);
  await expect.poll(() => drafts.flatMap((folder) => readdirSync(folder))).toEqual([]);
});

test('recording without a microphone shows an error', async () => {
  await button(t.voice.record).click();
  await ada.page.getByText(t.voice.missing).waitFor();
  await ada.composer.waitFor();
});

test('dragging a photo or a sound hands a copy under its name to the system, and the seek bar seeks', async () => {
  const dragged = await ada.electron.evaluateHandle(({ BrowserWindow }) => {
    const paths: string[] = [];
    BrowserWindow.getAllWindows()[0]!.webContents.startDrag = ({ file }) => void paths.push(file);
    return paths;
  });
  const { mouse } = ada.page;
  await ada.conversation.getByRole('img', photo).hover();
  await mouse.down();
  await mouse.move(0, 0, { steps: 4 });
  await expect.poll(() => dragged.jsonValue()).toHaveLength(1);
  await mouse.up();
  const [path = ''] = await dragged.jsonValue();
  expect([basename(path), readFileSync(path).readUInt32BE(16)]).toEqual(['hills.png', WIDTH]);

  const voice = ada.conversation.getByRole('group', { name: t.voice.title });
  const bar = voice.getByRole('slider');
  const sought = await bar.evaluateHandle((input: HTMLInputElement) => {
    const shares: number[] = [];
    input.addEventListener('input', () => shares.push(input.valueAsNumber / Number(input.max)));
    return shares;
  });
  await bar.hover({ position: { x: 2, y: 4 } });
  await mouse.down();
  const { width, x, y } = (await bar.boundingBox())!;
  await mouse.move(x + 0.8 * width, y + 4, { steps: 4 });
  await mouse.up();
  await expect.poll(async () => Math.max(...(await sought.jsonValue()))).toBeGreaterThan(0.5);
  await voice.getByRole('button').first().hover();
  await mouse.down();
  await mouse.move(0, 0, { steps: 4 });
  await expect.poll(() => dragged.jsonValue()).toHaveLength(2);
  await mouse.up();
  expect((await dragged.jsonValue())[1]).toMatch(/\.m4a$/);
});

test('the viewer zooms by double click, keys, wheel and pinch, and pans', async () => {
  const { keyboard, mouse } = ada.page;
  await ada.conversation.getByRole('img', photo).click();
  const picture = ada.page.getByRole('dialog').getByRole('img', photo);
  await picture.evaluate((image: HTMLImageElement) => image.decode());
  const box = async () => (await picture.boundingBox())!;
  const times = (width: number) => expect.poll(async () => (await box()).width / width);
  const fitted = await box();
  const [x, y] = [fitted.x + fitted.width / 2, fitted.y + fitted.height / 2];
  await mouse.dblclick(x, y);
  await times(WIDTH).toBeCloseTo(1);
  const before = await box();
  await mouse.down();
  await mouse.move(x - 120, y, { steps: 3 });
  await mouse.up();
  await keyboard.press('ArrowRight');
  await expect.poll(async () => before.x - (await box()).x).toBeCloseTo(200, 0);
  expect(await axeViolations(ada)).toEqual([]);
  await keyboard.press('0');
  await times(fitted.width).toBeCloseTo(1);
  await mouse.move(x, y);
  await mouse.wheel(0, -120);
  await times(fitted.width).toBeCloseTo(Math.SQRT2);
  const screen = await ada.page.context().newCDPSession(ada.page);
  const fingers = (far: number) => [-far, far].map((by, id) => ({ id, x: x + by, y }));
  await screen.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(50) });
  await screen.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: fingers(150) });
  await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await times(fitted.width).toBeCloseTo(3 * Math.SQRT2, 1);
});
