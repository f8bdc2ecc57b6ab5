/** The HTTP side of hooks, with the answers of Slack's incoming webhooks. A URL holds its hook's secret, so nothing here logs. Import it dynamically. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { PeerError } from '../../../shared/model.ts';
import { KeyedTokenBuckets } from '../../../shared/util/token-bucket.ts';
import type { PageRoute } from '../../platform/pages/page-route.ts';
import { HOOK_PATH } from './program-file.ts';
import type { ProgramHost } from './program-host.ts';

/** Grafana lists every alert of a group, however many there are. */
const BODY_BYTES_MAX = 4 * 1024 * 1024;
/** A longer body is read up to here and dropped, since many clients see no answer before they have sent everything. */
const DROPPED_BYTES_MAX = 32 * 1024 * 1024;
/** For each hook. Slack also allows one message a second, and bursts. */
const RATE_LIMIT = { rate: 1, capacity: 60 };
/** A body counts as one message for each part of this size, since converting it takes time by its length. */
const BYTES_PER_MESSAGE = 16 * 1024;
/** Only the beginning of a longer body is converted. The largest alert must not need a full bucket. */
const COST_MAX = 16;

/** The status of each answer's body. */
const STATUS = {
  ok: 200,
  invalid_payload: 400,
  no_text: 400,
  action_prohibited: 403,
  no_service: 404,
  invalid_method: 405,
  channel_is_archived: 410,
  payload_too_large: 413,
  msg_too_long: 413,
  rate_limited: 429,
  service_unavailable: 503,
} as const;

type Answer = keyof typeof STATUS;

type Hooks = Pick<ProgramHost, 'hookWithSecret' | 'sendText' | 'writingPeer'>;

export function hookRoute(hooks: Hooks): PageRoute {
  const buckets = new KeyedTokenBuckets<string>(RATE_LIMIT);
  const answerOf = async (
    request: IncomingMessage,
    response: ServerResponse,
    secret: string,
  ): Promise<Answer> => {
    const known = hooks.hookWithSecret(secret);
    if (known === null) return 'service_unavailable';
    if (known === undefined) return 'no_service';
    if (request.method !== 'POST') return 'invalid_method';
    const body = await bodyOf(request);
    if (body === null) return 'payload_too_large';
    const cost = Math.min(Math.ceil(body.length / BYTES_PER_MESSAGE), COST_MAX);
    if (!buckets.tryTake(known.hash, cost, performance.now())) {
      response.setHeader('retry-after', cost / RATE_LIMIT.rate);
      return 'rate_limited';
    }
    const content = await withoutMultipart(body, request.headers['content-type'] ?? '');
    const { hookMentionsOf, hookPayloadIn, hookTextOf } = await import('./hook-payload.ts');
    // The hook may have been removed while the body came.
    const hook = hooks.hookWithSecret(secret);
    if (!hook) return 'no_service';
    const payload = hookPayloadIn(content);
    if (payload === null) return 'invalid_payload';
    const peer = hooks.writingPeer();
    if (!peer.ok) return answerTo(peer.error);
    const text = hookTextOf(payload);
    if (text.trim() === '') return 'no_text';
    const { members, topics = [] } = peer.value.status();
    const sent = await hooks.sendText({
      text,
      mentions: hookMentionsOf(payload, text, members),
      program: hook.name,
      topic: topics.find(({ id }) => id === hook.topic?.id)?.id ?? hook.topic,
    });
    return sent.ok ? 'ok' : answerTo(sent.error);
  };
  return {
    answer(request, response) {
      const [path = ''] = (request.url ?? '').split('?');
      if (!path.startsWith(`/${HOOK_PATH}`)) return false;
      // Jenkins appends a slash and its token.
      const [secret = ''] = path.slice(1 + HOOK_PATH.length).split('/');
      answerOf(request, response, secret).then(
        (answer) => reply(response, answer),
        () => response.destroy(),
      );
      return true;
    },
  };
}

/** Null if it is too long. */
function bodyOf(request: IncomingMessage): Promise<Buffer | null> {
  if (Number(request.headers['content-length']) > DROPPED_BYTES_MAX) return Promise.resolve(null);
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let length = 0;
    request.on('data', (chunk: Buffer) => {
      length += chunk.length;
      if (length <= BODY_BYTES_MAX) chunks.push(chunk);
      else if (length > DROPPED_BYTES_MAX) resolve(null);
    });
    request.once('end', () => resolve(length > BODY_BYTES_MAX ? null : Buffer.concat(chunks)));
    request.once('error', reject);
  });
}

/** The field `payload` of a multipart form, as `curl -F` sends it; any other body as it is. */
async function withoutMultipart(body: Buffer, type: string): Promise<Uint8Array> {
  if (!type.startsWith('multipart/form-data')) return body;
  const response = new Response(new Uint8Array(body), { headers: { 'content-type': type } });
  const payload = (await response.formData().catch(() => null))?.get('payload') ?? '';
  return new Uint8Array(await new Blob([payload]).arrayBuffer());
}

function answerTo({ code, reason }: PeerError): Answer {
  if (code === 'TOO_LONG' || reason === 'text-too-long') return 'msg_too_long';
  if (reason === 'topic-closed') return 'channel_is_archived';
  return code === 'REMOVED' || code === 'BAD_COMMAND' ? 'action_prohibited' : 'service_unavailable';
}

function reply(response: ServerResponse, answer: Answer): void {
  response.writeHead(STATUS[answer], {
    // Some versions of Grafana parse an answer of any other type as JSON.
    'content-type': 'text/html',
    'content-length': answer.length,
    connection: 'close',
    ...(answer === 'service_unavailable' && { 'retry-after': '1' }),
    ...(answer === 'invalid_method' && { allow: 'POST' }),
  });
  response.end(answer);
}
