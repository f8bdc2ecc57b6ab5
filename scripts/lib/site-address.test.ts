import { expect, test } from 'vitest';
import { forwarderAddress, siteAddress } from './site-address.mjs';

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

test("the forwarder's URL must be HTTPS, and fit into a content security policy", () => {
  expect(['', 'https://A.example'].map(forwarderAddress)).toEqual([null, 'https://a.example/']);
  for (const wrong of ['a.example', 'http://a.example', 'https://u@a.example', 'https://a;b']) {
    expect(() => forwarderAddress(wrong)).toThrow('LOCKSTEP_FORWARDER');
  }
});
