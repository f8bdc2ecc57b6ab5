import { expect, test } from 'vitest';
import { withPrivateCandidates } from './candidates.ts';

const candidate = (address, type = 'host') =>
  `a=candidate:1 1 udp 2122 ${address} 5000 typ ${type}`;

test.for([
  '10.0.0.2',
  '172.16.0.1',
  '192.168.1.2',
  '169.254.3.4',
  'fd12::1',
  'fe80::1',
  '1f4e-9a.local',
])('keeps %s', (address) => {
  const sdp = `v=0\r\n${candidate(address)}\r\n`;
  expect(withPrivateCandidates(sdp)).toBe(sdp);
});

test.for([
  candidate('203.0.113.5'),
  candidate('172.32.0.1'),
  candidate('127.0.0.1'),
  candidate('2001:db8::1'),
  candidate('10.0.0.1.example.org'),
  candidate('192.168.1.2', 'relay'),
  'a=rtcp:9 IN IP4 203.0.113.5',
])('drops %s', (line) => {
  expect(withPrivateCandidates(`v=0\n${line}\nc=IN IP4 203.0.113.5\n`)).toBe(
    'v=0\r\nc=IN IP4 0.0.0.0\r\n',
  );
});
