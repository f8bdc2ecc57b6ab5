import { parseSite } from './site.ts';
import { expect, test } from 'vitest';

test.each([
  [' https://School.example/chat/ ', 'https://school.example/chat'],
  ['https://a.example:8443', 'https://a.example:8443'],
  ['http://localhost:8080/', 'http://localhost:8080'],
  ['http://[::1]:8080', 'http://[::1]:8080'],
])('%s is a site', (text, site) => {
  expect([parseSite(text), parseSite(site)]).toEqual([site, site]);
});

test.each([
  '',
  'a.example',
  'http://a.example',
  'http://localhost.a.example',
  'http://localhost@a.example',
  'https://user@a.example',
  'https://a.example/?x',
  'https://a.example/join/#',
  'javascript:alert(1)',
  `https://a.example/${'x'.repeat(200)}`,
])('%s is no site', (text) => {
  expect(parseSite(text)).toBeNull();
});
