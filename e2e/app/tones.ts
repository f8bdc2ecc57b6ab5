/** False microphones that each play a tone, and an ear for what a page plays. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { FALSE_DEVICES } from './call-steps.ts';

const SAMPLE_RATE = 48_000;
/** Noise suppression would remove a steady tone. */
const PULSE_SAMPLES = SAMPLE_RATE / 4;
/** Longer than a pulse and its pause. */
const LISTEN_MS = 800;
/** Decibels of the strongest frequency, below which a player counts as silent. */
const SILENCE_DB = -60;

/** The browser's arguments for a microphone that plays pulses of `hertz`, a multiple of 100. */
export function falseDevices(folder: string, hertz: number): readonly string[] {
  const samples = Int16Array.from({ length: 2 * PULSE_SAMPLES }, (_, at) => {
    const volume = 16_000 * Math.max(0, Math.sin((Math.PI * at) / PULSE_SAMPLES));
    return volume * Math.sin((2 * Math.PI * hertz * at) / SAMPLE_RATE);
  });
  const file = join(folder, `tone-${hertz}.wav`);
  writeFileSync(file, wavOf(samples));
  return [FALSE_DEVICES, `--use-file-for-fake-audio-capture=${file}`];
}

/** 16-bit PCM, mono. */
function wavOf({ buffer, byteLength }: Int16Array): Buffer {
  const header = Buffer.from('RIFF....WAVEfmt ....................data....');
  header.writeUInt32LE(36 + byteLength, 4);
  // The chunk's length; format and channels; samples and bytes a second; bytes and bits of a sample.
  const format = [16, 0x1_00_01, SAMPLE_RATE, 2 * SAMPLE_RATE, 0x10_00_02];
  for (const [index, word] of format.entries()) header.writeUInt32LE(word, 16 + 4 * index);
  header.writeUInt32LE(byteLength, 40);
  return Buffer.concat([header, new Uint8Array(buffer)]);
}

/** The strongest frequency of each audible stream that the page plays, to the nearest 100 Hz, in ascending order. */
export async function tonesHeardIn(page: Page): Promise<readonly number[]> {
  const session = await page.context().newCDPSession(page);
  // The players are not in the document.
  const prototype = await session.send('Runtime.evaluate', {
    expression: 'HTMLAudioElement.prototype',
  });
  const { objects } = await session.send('Runtime.queryObjects', {
    prototypeObjectId: prototype.result.objectId ?? '',
  });
  const { result } = await session.send('Runtime.callFunctionOn', {
    objectId: objects.objectId ?? '',
    functionDeclaration: LISTEN,
    awaitPromise: true,
    returnByValue: true,
    userGesture: true,
  });
  await session.detach();
  return result.value as number[];
}

const LISTEN = `async function () {
  const context = new AudioContext({ sampleRate: ${SAMPLE_RATE} });
  const ears = this.filter((one) => one.srcObject && !one.paused && !one.muted && one.volume > 0).map((player) => {
    const analyser = new AnalyserNode(context, { fftSize: 4096, smoothingTimeConstant: 0 });
    const source = context.createMediaStreamSource(player.srcObject);
    source.connect(analyser);
    return { analyser, source, level: -Infinity, hertz: 0 };
  });
  await context.resume();
  const spectrum = new Float32Array(2048);
  for (const end = context.currentTime + ${LISTEN_MS / 1_000}; context.currentTime < end; ) {
    await new Promise((resolve) => setTimeout(resolve, 40));
    for (const ear of ears) {
      ear.analyser.getFloatFrequencyData(spectrum);
      const level = Math.max(...spectrum);
      if (level > ear.level) Object.assign(ear, { level, hertz: (spectrum.indexOf(level) * ${SAMPLE_RATE}) / 4096 });
    }
  }
  await context.close();
  const audible = ears.filter(({ level }) => level > ${SILENCE_DB});
  return audible.map(({ hertz }) => 100 * Math.round(hertz / 100)).sort((a, b) => a - b);
}`;
