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

export const LEVELS_PER_SECOND = 10;
/** In order of preference. Chromium writes a duration only into MP4; older Safaris lack Opus, and Firefox lacks MP4. */
const MIME_TYPES = ['audio/mp4;codecs=opus', 'audio/mp4', 'audio/ogg;codecs=opus'];
/** Bits per second: good enough for speech, at 14 MB an hour. */
const BITRATE = 32_000;
/** Window for the peak level, in samples: a sixth of a second. */
const PEAK_WINDOW_SAMPLES = 8192;

/**
 * Records from when the microphone is available until `stop` is aborted or the microphone is lost. Resolves to null for an empty
 * recording. `onLevels` gets the peak level of each tenth of a second so far, 0 to 1.
 */
export async function recordVoice(
  stop: AbortSignal,
  onLevels: (levels: readonly number[]) => void,
): Promise<Result<RecordedAudio | null, MicrophoneProblem>> {
  let track: MediaStreamTrack | undefined;
  try {
    const microphone = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1 } });
    [track] = microphone.getAudioTracks();
    if (stop.aborted) {
      track?.stop();
      return ok(null);
    }
    const mimeType = MIME_TYPES.find((type) => MediaRecorder.isTypeSupported(type)) ?? '';
    const recorder = new MediaRecorder(microphone, { mimeType, audioBitsPerSecond: BITRATE });
    stop.addEventListener('abort', () => {
      // Stop the recorder before the track: WebKit drops the recording if its track ends first.
      recorder.stop();
      track?.stop();
    });
    const levels: number[] = [];
    const stopMeasuring = measureLevels(microphone, levels, () => onLevels([...levels]));
    const sound = await recordUntilStopped(recorder, mimeType).finally(stopMeasuring);
    if (sound.size === 0) return ok(null);
    const m4a = t.voice.name(formatForName(Date.now()));
    const name = sound.type.startsWith('audio/ogg') ? m4a.replace(/m4a$/, 'ogg') : m4a;
    const fileMetadata = recordingMetadata(name, await drawWaveform(levels));
    return ok({ file: new File([sound], name, { type: sound.type }), fileMetadata });
  } catch (error) {
    track?.stop();
    return err(problemOf(error));
  }
}

/** Appends to `levels` until the returned function is called. */
function measureLevels(microphone: MediaStream, levels: number[], onAdded: () => void): () => void {
  const context = new AudioContext();
  const analyser = new AnalyserNode(context, { fftSize: PEAK_WINDOW_SAMPLES });
  context.createMediaStreamSource(microphone).connect(analyser);
  const samples = new Float32Array(PEAK_WINDOW_SAMPLES);
  const begin = performance.now();
  const timer = setInterval(() => {
    analyser.getFloatTimeDomainData(samples);
    const level = samples.reduce((most, sample) => Math.max(most, Math.abs(sample)), 0);
    // Timers are throttled in a hidden window, so several levels may be due.
    const due = Math.floor(((performance.now() - begin) / 1_000) * LEVELS_PER_SECOND);
    while (levels.length < due) levels.push(Math.min(1, level));
    onAdded();
  }, 1_000 / LEVELS_PER_SECOND);
  return () => {
    clearInterval(timer);
    void context.close();
  };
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
