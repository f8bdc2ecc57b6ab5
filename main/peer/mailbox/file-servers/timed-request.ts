/**
 * One request to a file server, with deadlines that follow its progress. They are multiples of the server's timeout, which is 10 s on a
 * fast uplink (`ServerTiming`).
 */
import { httpRequest, type HttpOutcome, type HttpRequest } from '#platform/http';
import { Alarm, monotonicNow } from '../../../util/clock.ts';
import { waitAtMost } from '../../../util/wait-at-most.ts';
import { type ServerTiming, SILENCE_MS_MIN } from '../../network/server-timing.ts';
import type { Uplink } from '../../network/uplink.ts';
import type { UploadTurn } from '../../network/upload-queue.ts';

/** The delay without data before a hedged request to the next server. It is short because a phone may be open only for seconds. */
export const HEDGE_MS = 2_000;
/** The minimum throughput, 16 kbit/s, of an upload and of all downloads together. It leaves half of a 32 kbit/s uplink to other traffic. */
const BYTES_PER_MS_MIN = 2;
/** A transfer may lag this many timeouts behind the minimum throughput, and pause as long on a crowded uplink. */
const SLACK = 3;

export interface TimedRequest extends Omit<HttpRequest, 'signal'> {
  readonly uplink: Uplink;
  readonly timing: ServerTiming;
  /** Each of them ends the request. */
  readonly signals: readonly AbortSignal[];
  /** Set for an upload. */
  readonly turn?: UploadTurn | undefined;
}

export async function timedRequest(request: TimedRequest): Promise<HttpOutcome | 'timeout'> {
  const { body, uplink, signals, timing, turn } = request;
  if (signals.some(({ aborted }) => aborted)) return 'lost';
  const ending = new AbortController();
  const end = (): void => ending.abort();
  const start = monotonicNow();
  let heardAt = start;
  let hasTimedOut = false;
  let hasData = false;
  /** The time that the bytes so far may take at the minimum throughput. */
  let earnedMs = (body?.length ?? 0) / BYTES_PER_MS_MIN;
  // Fixed at the start, so that a server can't stretch it by answering late.
  const slackMs = SLACK * timing.grownSilenceMs;
  const check = (): void => {
    const silenceMs = timing.grownSilenceMs;
    const crowding = hasData ? uplink.downloadCount + Number(uplink.uploads.isBusy) : 1;
    const pauseMs = silenceMs * (turn === undefined ? Math.min(SLACK, crowding || 1) : SLACK);
    const deadline = Math.min(heardAt + pauseMs, start + slackMs + earnedMs);
    hasTimedOut = monotonicNow() >= deadline;
    if (hasTimedOut) end();
    else watchdog.set(deadline);
  };
  const watchdog = new Alarm(check);
  const onData = (bytes: number): void => {
    heardAt = monotonicNow();
    if (!hasData && turn === undefined) timing.trackAnswer(heardAt - start);
    hasData = true;
    earnedMs += (bytes * Math.max(1, uplink.downloadCount)) / BYTES_PER_MS_MIN;
    request.onData(bytes);
  };
  for (const signal of signals) signal.addEventListener('abort', end);
  check();
  const answering = httpRequest({ ...request, signal: ending.signal, onData });
  if (turn !== undefined)
    void pingDuring(answering, { ...request, turn }, ending.signal, () => {
      heardAt = monotonicNow();
    });
  const answer = await answering;
  watchdog.clear();
  end();
  for (const signal of signals) signal.removeEventListener('abort', end);
  if (!hasTimedOut) return answer;
  timing.trackTimeout();
  return 'timeout';
}

/** An upload shows no progress, so the server's answers to HEAD requests stand in for it. */
async function pingDuring(
  upload: Promise<unknown>,
  { headers, isPublicOnly, timing, turn, url }: TimedRequest & { readonly turn: UploadTurn },
  signal: AbortSignal,
  onAnswer: () => void,
): Promise<void> {
  let isOver = false;
  const over = upload.then(() => (isOver = true));
  const ping = async (): Promise<void> => {
    const start = monotonicNow();
    const answer = await httpRequest({
      url: url.replace(/upload$/, headers['X-SHA-256'] ?? ''),
      method: 'HEAD',
      headers: {},
      isPublicOnly,
      responseBytesMax: 0,
      signal,
      onData: () => undefined,
    });
    if (isOver) return;
    // A failure counts as a sign of life: a browser reports one for a 404 without CORS headers.
    if (typeof answer !== 'string') timing.trackAnswer(monotonicNow() - start);
    onAnswer();
    turn.setSilent(false);
  };
  await waitAtMost(over, HEDGE_MS + timing.roundTripMs);
  // oxlint-disable-next-line no-unmodified-loop-condition -- `over` sets it
  for (let isFirst = true; !isOver; isFirst = false) {
    const silent = isFirst
      ? setTimeout(() => isOver || turn.setSilent(true), HEDGE_MS / 2 + 2 * timing.roundTripMs)
      : undefined;
    await Promise.race([ping(), over]);
    clearTimeout(silent);
    await waitAtMost(over, SILENCE_MS_MIN);
  }
}
