/**
 * Passes browsers' sealed pushes on to the push services, which refuse requests from pages (CORS). It has no state, keys
 * or logs. A request is a POST of a JSON array of `SealedPush`, and its answer a JSON array of `PushStatus`.
 */
import * as v from 'valibot';
import { classifyPushEndpoint } from '../../../shared/push/services.ts';
import {
  PUSH_BYTES_MAX,
  PUSHES_MAX,
  pushHeadersOf,
  type PushStatus,
  type SealedPush,
} from '../../../shared/push/transport.ts';
import { bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';

export interface ForwarderEnv {
  /** Origins that replace the known push services: see {@link classifyPushEndpoint}. */
  readonly LOCKSTEP_PUSH?: string | undefined;
}

/** Posts one push to an allowed endpoint. `setting` is `LOCKSTEP_PUSH`. Never rejects. */
export type PostPush = (
  push: SealedPush,
  timeout: AbortSignal,
  setting: string,
) => Promise<PushStatus>;

interface Refusal {
  readonly status: number;
  readonly cause: string;
}

/** Room for the longest endpoint, token and body in every push. */
export const REQUEST_BYTES_MAX = PUSHES_MAX * 12_000;
/** The time for reading the request, and again for starting its pushes. Each push then gets half as long for its answer. */
const TIMEOUT_MS = 10_000;
/** Cloudflare queues a Worker's further requests while this many await their answers. */
const CONNECTIONS_MAX = 6;

const text = v.string('must be a string');
/** No value that a subscriber controls can fail this schema. Otherwise one subscriber could get a whole batch of pushes rejected. */
const sealedPush = v.object(
  {
    endpoint: text,
    authorization: v.pipe(text, v.regex(/^vapid [ -~]{1,4000}$/, 'must be a VAPID header')),
    topic: v.pipe(text, v.regex(/^[\w-]{1,32}$/, 'must be 1 to 32 characters of base64url')),
    ttl: v.optional(
      v.message(
        v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(86_400)),
        'must be 0 to 86400 seconds',
      ),
    ),
    body: v.pipe(
      text,
      v.maxLength(Math.ceil((PUSH_BYTES_MAX * 4) / 3), `must have at most ${PUSH_BYTES_MAX} bytes`),
      v.check((body) => /^[\w-]+$/.test(body) && body.length % 4 !== 1, 'must be base64url'),
    ),
  },
  ({ input }) => (input === undefined ? 'is missing' : 'must be an object'),
);
const batch = v.pipe(
  v.array(sealedPush, 'must be an array'),
  v.maxLength(PUSHES_MAX, `must be at most ${PUSHES_MAX}`),
);

/** Handles one request: posts its pushes, and answers with their statuses. Never rejects. */
export async function forward(
  request: Request,
  env: ForwarderEnv,
  timeoutMs: number = TIMEOUT_MS,
  post: PostPush = postByFetch,
): Promise<Response> {
  if (request.method !== 'POST')
    return refuse({ status: 405, cause: "Lockstep's push forwarder takes only POST" });
  const body = await readBody(request, timeoutMs);
  const pushes = body.ok ? parsePushes(body.value) : body;
  if (!pushes.ok) return refuse(pushes.error);
  const statuses = await postAll(pushes.value, env.LOCKSTEP_PUSH ?? '', timeoutMs, post);
  return Response.json(statuses, { headers: replyHeaders() });
}

function refuse({ cause, status }: Refusal): Response {
  return new Response(`${cause}\n`, { status, headers: replyHeaders() });
}

function replyHeaders(): Record<string, string> {
  return {
    allow: 'POST',
    'access-control-allow-origin': '*',
    // A sender whose clock is wrong needs the server's date.
    'access-control-expose-headers': 'date',
    date: new Date().toUTCString(),
  };
}

async function readBody({ body }: Request, timeoutMs: number): Promise<Result<string, Refusal>> {
  if (body === null) return ok('');
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<null>((resolve) => (timer = setTimeout(resolve, timeoutMs, null)));
  try {
    for (let json = '', bytes = 0; bytes <= REQUEST_BYTES_MAX;) {
      const chunk = await Promise.race([reader.read().catch(() => null), timeout]);
      if (chunk === null) return err({ status: 408, cause: 'the request did not arrive in time' });
      if (chunk.done) return ok(json);
      bytes += chunk.value.length;
      json += decoder.decode(chunk.value, { stream: true });
    }
    return err({ status: 413, cause: `the request must have at most ${REQUEST_BYTES_MAX} bytes` });
  } finally {
    clearTimeout(timer);
  }
}

function parsePushes(json: string): Result<readonly SealedPush[], Refusal> {
  const schema = v.pipe(v.string(), v.parseJson(undefined, 'must be JSON'), batch);
  const parsed = v.safeParse(schema, json, { abortEarly: true });
  if (parsed.success) return ok(parsed.output);
  const [{ message, path = [] }] = parsed.issues;
  return err({
    status: 400,
    cause: `${['pushes', ...path.map(({ key }) => String(key))].join('.')} ${message}`,
  });
}

/** Divides the connections among the push services, so that one that stalls holds up no other. A finished service passes its share on. */
async function postAll(
  pushes: readonly SealedPush[],
  setting: string,
  timeoutMs: number,
  post: PostPush,
): Promise<readonly PushStatus[]> {
  const statuses = pushes.map((): PushStatus => 'unreachable');
  const jobs = pushes.map((push, at) => ({ push, at, service: serviceOf(push, setting) }));
  const services = [...new Set(jobs.map(({ service }) => service))];
  const deadline = AbortSignal.timeout(timeoutMs);
  const work = async (preferred: string | null | undefined): Promise<void> => {
    while (!deadline.aborted) {
      const next = jobs.findIndex(({ service }) => service === preferred);
      const [job] = jobs.splice(Math.max(0, next), 1);
      if (job === undefined) return;
      statuses[job.at] =
        job.service === null
          ? 'forbidden'
          : await post(job.push, AbortSignal.timeout(Math.ceil(timeoutMs / 2)), setting);
    }
  };
  await Promise.all(
    Array.from({ length: CONNECTIONS_MAX }, (_, index) => work(services[index % services.length])),
  );
  return statuses;
}

/** The endpoint's domain, since a service may have many hosts; null if the endpoint is forbidden. */
function serviceOf({ endpoint }: SealedPush, setting: string): string | null {
  const url = URL.canParse(endpoint) ? new URL(endpoint) : null;
  if (url === null || classifyPushEndpoint(url, setting) === 'forbidden') return null;
  return url.host.split('.').slice(-2).join('.');
}

async function postByFetch(push: SealedPush, signal: AbortSignal): Promise<PushStatus> {
  try {
    const response = await fetch(new URL(push.endpoint), {
      method: 'POST',
      headers: pushHeadersOf(push),
      body: bytesOfBase64Url(push.body),
      redirect: 'manual',
      signal,
    });
    // Frees the connection, of which a Worker has few.
    void response.body?.cancel().catch(() => undefined);
    return response.status;
  } catch {
    return 'unreachable';
  }
}
