import { expect, test } from 'vitest';
import { siteAddress } from './site-address.mjs';

test("the site's URL must allow a page and a secret fragment to be appended", () => {
  expect(['', 'https://A.example', 'https://a.example/chat/'].map(siteAddress)).toEqual([
    null,
    'https://a.example',
    'https://a.example/chat',
  ]);
  for (const wrong of [
    'a.example',
    'http://a.example',
    'https://a.example/?x',
    'https://a.example/#',
  ]) {
    expect(() => siteAddress(wrong)).toThrow('LOCKSTEP_SITE');
  }
});
