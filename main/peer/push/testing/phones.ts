/** Subscriptions for peers that stand in for phones, and what a mock push service has shown on them. */
import type { MailState } from '../../../../shared/mailbox/state.ts';
import type { PushTarget, Subscription } from '../../../../shared/push/subscription.ts';
import type { MockPushService } from '../../../platform/web-push/testing/mock-push-service.ts';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export function subscriptionOf(
  target: PushTarget,
  choices: Partial<Subscription> = {},
): Subscription {
  return {
    target,
    navigate: 'https://site.invalid/#group=g',
    tag: 'g',
    notice: 'New message',
    several: '# new messages',
    admitted: 'You are in!',
    waiting: 'Somebody is waiting',
    level: 'all',
    muted: [],
    previews: true,
    ...choices,
  };
}

/** The JSON of a device's subscription in a data folder; empty if there is none. */
export function subscriptionAt(folder: string, device: string): string {
  const state = JSON.parse(readFileSync(join(folder, 'mailbox.json'), 'utf8')) as MailState;
  return state.subscriptions[device]?.content ?? '';
}

/** The bodies of a target's notifications. */
export function ringsAt(service: MockPushService, target: Pick<PushTarget, 'endpoint'>): string[] {
  return service.received
    .filter(({ endpoint }) => endpoint === target.endpoint)
    .map(({ text }) =>
      (JSON.parse(text) as { notification: { body: string } }).notification.body.replace(
        /\p{Cf}/gu,
        '',
      ),
    );
}
