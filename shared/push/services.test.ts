import { classifyPushEndpoint } from './services.ts';
import { expect, test } from 'vitest';

test.each([
  ['https://fcm.googleapis.com/fcm/send/a:APA91b-_', 'known'],
  ['https://fcm.googleapis.com/wp/a', 'known'],
  ['https://fcm.googleapis.com/preprod/wp/a', 'known'],
  ['https://jmt17.google.com/fcm/send/a', 'known'],
  ['https://updates.push.services.mozilla.com/wpush/v2/a', 'known'],
  ['https://web.push.apple.com/a', 'known'],
  ['https://wns2-par02p.notify.windows.com/w/?token=a%2b%2f', 'known'],
  ['http://fcm.googleapis.com/wp/a', 'forbidden'],
  ['https://fcm.googleapis.com:8443/wp/a', 'forbidden'],
  ['https://user@fcm.googleapis.com/wp/a', 'forbidden'],
  ['https://fcm.googleapis.com/v1/projects', 'forbidden'],
  ['https://fcm.googleapis.com/wp/%2e%2e/v1/projects', 'forbidden'],
  ['https://fcm.googleapis.com.site.invalid/wp/a', 'forbidden'],
  ['https://site.invalid/web.push.apple.com/a', 'forbidden'],
])('%s is %s, and forbidden in a test run', (endpoint, verdict) => {
  expect(classifyPushEndpoint(new URL(endpoint), '')).toBe(verdict);
  expect(classifyPushEndpoint(new URL(endpoint), process.env['LOCKSTEP_PUSH'] ?? '')).toBe(
    'forbidden',
  );
});

test.each([
  ['https://b.invalid/any', 'own'],
  ['https://b.invalid:8443/any', 'forbidden'],
  ['https://b.invalid@c.invalid/any', 'forbidden'],
  ['https://web.push.apple.com/a', 'forbidden'],
])('with origins in the setting, %s is %s', (endpoint, verdict) => {
  expect(classifyPushEndpoint(new URL(endpoint), 'https://a.invalid, https://b.invalid')).toBe(
    verdict,
  );
});
