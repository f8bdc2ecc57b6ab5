/** Records a voice message from the microphone. The result is an ordinary file. */
import { t } from '../../../../shared/i18n/texts.ts';
import { err, ok, type Result } from '../../../../shared/util/result.ts';
import { type AttachmentMetadata, recordingMetadata } from '../../../store/files/file-metadata.ts';
import { formatForName } from '../../../text/dates.ts';
import { repairMp4 } from './repair-mp4.ts';
import { drawWaveform } from './waveform.ts';

interface RecordedAudio {
  readonly file: File;
  readonly fileMetadata: AttachmentMetadata;
}

/** Why recording failed: permission denied, no microphone, or a microphone that does not work. */
export type MicrophoneProblem = 'refused' | 'missing' | 'silent';

/** Rate of level reports. */
export const LEVELS_PER_SECOND = 10;
/** In order of preference. Chromium writes a duration only into MP4; older Safaris lack Opus, and Firefox lacks MP4. */
const MIME_TYPES = ['audio/mp4;codecs=opus', 'audio/mp4', 'audio/ogg;codecs=opus'];
/** Bits per second: good enough for speech, at 14 MB an hour. */
const BITRATE = 32_000;
/** Window for the peak level, in samples: a sixth of a second. */
const PEAK_WINDOW_SAMPLES = 8192;

export class Recording {
  /** Resolves when recording is stopped or the microphone is lost; null for an empty recording. */
  readonly ended: Promise<Result<RecordedAudio | null, MicrophoneProblem>>;
  readonly #onLevels: (levels: readonly number[]) => void;
  /** Peak level of each tenth of a second, 0 to 1. */
  #levels: readonly number[] = [];
  #track: MediaStreamTrack | null = null;
  #recorder: MediaRecorder | null = null;
  #isOver = false;

  /** Starts recording as soon as the microphone is available. */
  constructor(onLevels: (levels: readonly number[]) => void) {
    this.#onLevels = onLevels;
    this.ended = this.#record();
  }

  stop(): void {
    this.#isOver = true;
    // Stop the recorder before the track: WebKit drops the recording if its track ends first.
    this.#recorder?.stop();
    this.#track?.stop();
  }

  async #record(): Promise<Result<RecordedAudio | null, MicrophoneProblem>> {
    try {
      const microphone = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1 } });
      this.#track = microphone.getAudioTracks()[0] ?? null;
      // The user stopped before the microphone opened.
      if (this.#isOver) {
        this.#track?.stop();
        return ok(null);
      }
      const mimeType = MIME_TYPES.find((type) => MediaRecorder.isTypeSupported(type)) ?? '';
      this.#recorder = new MediaRecorder(microphone, { mimeType, audioBitsPerSecond: BITRATE });
      const stopReporting = this.#reportLevels(microphone);
      const sound = await recordUntilStopped(this.#recorder, mimeType).finally(stopReporting);
      if (sound.size === 0) return ok(null);
      const m4a = t.voice.name(formatForName(Date.now()));
      const name = sound.type.startsWith('audio/ogg') ? m4a.replace(/m4a$/, 'ogg') : m4a;
      const fileMetadata = recordingMetadata(name, await drawWaveform(this.#levels));
      return ok({ file: new File([sound], name, { type: sound.type }), fileMetadata });
    } catch (error) {
      this.#track?.stop();
      return err(problemOf(error));
    }
  }

  /** Reports levels until the returned function is called. */
  #reportLevels(microphone: MediaStream): () => void {
    const context = new AudioContext();
    const analyser = new AnalyserNode(context, { fftSize: PEAK_WINDOW_SAMPLES });
    context.createMediaStreamSource(microphone).connect(analyser);
    const samples = new Float32Array(PEAK_WINDOW_SAMPLES);
    const begin = performance.now();
    const timer = setInterval(() => {
      analyser.getFloatTimeDomainData(samples);
      const level = samples.reduce((most, sample) => Math.max(most, Math.abs(sample)), 0);
      // Timers are throttled in a hidden window, so several levels may be due.
      const due = ((performance.now() - begin) / 1_000) * LEVELS_PER_SECOND - this.#levels.length;
      this.#levels = [...this.#levels, ...Array.from({ length: due }, () => Math.min(1, level))];
      this.#onLevels(this.#levels);
    }, 1_000 / LEVELS_PER_SECOND);
    return () => {
      clearInterval(timer);
      void context.close();
    };
  }
}

/** Records until the recorder is stopped or its stream ends. */
async function recordUntilStopped(recorder: MediaRecorder, type: string): Promise<Blob> {
  const parts: Blob[] = [];
  recorder.addEventListener('dataavailable', ({ data }) => parts.push(data));
  const stopped = new Promise((resolve) => recorder.addEventListener('stop', resolve));
  recorder.start();
  const begin = performance.now();
  await stopped;
  return repairMp4(new Blob(parts, { type }), (performance.now() - begin) / 1_000);
}

function problemOf(error: unknown): MicrophoneProblem {
  const name = error instanceof DOMException ? error.name : '';
  if (name === 'NotAllowedError') return 'refused';
  return name === 'NotFoundError' ? 'missing' : 'silent';
}
