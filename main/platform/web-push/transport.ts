/** Sends Web Push requests. The endpoint URLs come from other members, so only known push services are contacted. */
import { request as httpRequest, type RequestOptions } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { classifyPushEndpoint } from '../../../shared/push/services.ts';
import {
  pushHeadersOf,
  type PushReply,
  type PushStatus,
  type SealedPush,
} from '../../../shared/push/transport.ts';
import { routeTo, USER_AGENT } from '../route.ts';
import { withSystemAuthorities } from '../system-authorities.ts';

const TIMEOUT_MS = 15_000;

interface Answer {
  readonly status: PushStatus;
  readonly date?: string | undefined;
}

/** Posts the pushes to their services. `setting` is `LOCKSTEP_PUSH`, which says which services are allowed. A push under way keeps the process alive. */
export async function postPushes(
  pushes: readonly SealedPush[],
  setting: string,
): Promise<PushReply> {
  const answers = await Promise.all(pushes.map((push) => postPush(push, setting)));
  return {
    statuses: answers.map(({ status }) => status),
    serverTime: answers.map(({ date = '' }) => Date.parse(date)).find(Number.isFinite) ?? null,
  };
}

/** Never rejects. */
export function postPush(
  push: SealedPush,
  setting: string,
  signal: AbortSignal = AbortSignal.timeout(TIMEOUT_MS),
): Promise<Answer> {
  return postIfAllowed(push, setting, signal).catch(() => ({ status: 'unreachable' }));
}

async function postIfAllowed(
  push: SealedPush,
  setting: string,
  signal: AbortSignal,
): Promise<Answer> {
  if (!URL.canParse(push.endpoint)) return { status: 'forbidden' };
  const url = new URL(push.endpoint);
  const verdict = classifyPushEndpoint(url, setting);
  if (verdict === 'forbidden') return { status: verdict };
  const route = await routeTo(url, 'https:', { isPublicOnly: verdict !== 'own', signal });
  // Report `unreachable` rather than `forbidden`: behind a captive portal, DNS temporarily returns a private address.
  if (route === null) return { status: 'unreachable' };
  return withSystemAuthorities((trust) => post(url, push, { ...route, ...trust, signal }));
}

function post(url: URL, push: SealedPush, options: RequestOptions): Promise<Answer> {
  const request = url.protocol === 'https:' ? httpsRequest : httpRequest;
  const headers = { ...USER_AGENT, ...pushHeadersOf(push) };
  return new Promise((resolve, reject) => {
    request(url, { agent: false, ...options, method: 'POST', headers }, (response) => {
      resolve({ status: response.statusCode ?? 'unreachable', date: response.headers.date });
      response.destroy();
    })
      .on('error', reject)
      .end(Buffer.from(push.body, 'base64url'));
  });
}
