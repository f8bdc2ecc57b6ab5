/** Records a voice message with the microphone of this computer. It becomes a file like any other. */
import { err, ok, type Result } from '../../../../shared/result.ts';
import { t } from '../../../../shared/i18n/texts.ts';
import type { FileFacts } from '../../../store/files/file-metadata.ts';
import { formatForName } from '../../../text/dates.ts';
import { waveOf } from './waveform.ts';

interface Sound {
  readonly file: File;
  readonly facts: FileFacts;
}

/** Why there is no sound: somebody does not allow it, there is no microphone, or it does not work now. */
export type MicrophoneProblem = 'refused' | 'missing' | 'silent';

/** The loudness is told so many times a second. */
export const LEVELS_A_SECOND = 10;
/** Of the other kinds Chromium writes no length, and then nobody can seek. */
const MIME_TYPE = 'audio/mp4;codecs=opus';
/** Bits a second: a voice sounds well, and an hour takes 14 MB. */
const BITRATE = 32_000;
/** Samples among which the loudest one counts, a sixth of a second. */
const HEARD_SAMPLES = 8192;

export class Recording {
  /** Once somebody stops it, or the microphone is gone; null if it has nothing in it. */
  readonly ended: Promise<Result<Sound | null, MicrophoneProblem>>;
  readonly #onLevels: (levels: readonly number[]) => void;
  /** Each tenth of a second at its loudest, from 0 to 1. */
  #levels: readonly number[] = [];
  #track: MediaStreamTrack | null = null;
  #isOver = false;

  /** Begins as soon as the microphone is there. */
  constructor(onLevels: (levels: readonly number[]) => void) {
    this.#onLevels = onLevels;
    this.ended = this.#record();
  }

  stop(): void {
    this.#isOver = true;
    this.#track?.stop();
  }

  async #record(): Promise<Result<Sound | null, MicrophoneProblem>> {
    try {
      const microphone = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1 } });
      this.#track = microphone.getAudioTracks()[0] ?? null;
      // Somebody was faster than the microphone.
      if (this.#isOver) {
        this.#track?.stop();
        return ok(null);
      }
      const stopListening = this.#listen(microphone);
      const sound = await soundOf(microphone).finally(stopListening);
      if (sound.size === 0) return ok(null);
      const name = t.voice.name(formatForName(Date.now()));
      const facts = recordingFacts(name, await waveOf(this.#levels));
      return ok({ file: new File([sound], name, { type: sound.type }), facts });
    } catch (error) {
      this.#track?.stop();
      return err(problemOf(error));
    }
  }

  /** Tells how loud it is until the function that it answers is called. */
  #listen(microphone: MediaStream): () => void {
    const context = new AudioContext();
    const ear = new AnalyserNode(context, { fftSize: HEARD_SAMPLES });
    context.createMediaStreamSource(microphone).connect(ear);
    const samples = new Float32Array(HEARD_SAMPLES);
    const begin = performance.now();
    const timer = setInterval(() => {
      ear.getFloatTimeDomainData(samples);
      const level = samples.reduce((most, sample) => Math.max(most, Math.abs(sample)), 0);
      // In a hidden window this comes late.
      const due = ((performance.now() - begin) / 1_000) * LEVELS_A_SECOND - this.#levels.length;
      this.#levels = [...this.#levels, ...Array.from({ length: due }, () => Math.min(1, level))];
      this.#onLevels(this.#levels);
    }, 1_000 / LEVELS_A_SECOND);
    return () => {
      clearInterval(timer);
      void context.close();
    };
  }
}

export function recordingFacts(name: string, wave: Uint8Array): FileFacts {
  return { name, media: 'sound', width: 0, height: 0, preview: wave };
}

/** All that the microphone hears until it is switched off. */
async function soundOf(microphone: MediaStream): Promise<Blob> {
  const options = { mimeType: MIME_TYPE, audioBitsPerSecond: BITRATE };
  const recorder = new MediaRecorder(microphone, options);
  const parts: Blob[] = [];
  recorder.addEventListener('dataavailable', ({ data }) => parts.push(data));
  const stopped = new Promise((resolve) => recorder.addEventListener('stop', resolve));
  recorder.start();
  await stopped;
  return new Blob(parts, { type: MIME_TYPE });
}

function problemOf(error: unknown): MicrophoneProblem {
  const name = error instanceof DOMException ? error.name : '';
  if (name === 'NotAllowedError') return 'refused';
  return name === 'NotFoundError' ? 'missing' : 'silent';
}
