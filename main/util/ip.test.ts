import { isIPv4, isIPv6 } from './ip.ts';
import * as net from 'node:net';
import { expect, test } from 'vitest';

/** Up to nine groups, with `::` at each position, and with good and bad beginnings and endings. */
function candidates() {
  const cores: string[] = [];
  for (let count = 0; count <= 9; count++) {
    const groups = Array(count).fill('aB0');
    cores.push(groups.join(':'));
    for (let at = 0; at <= count; at++) {
      cores.push(`${groups.slice(0, at).join(':')}::${groups.slice(at).join(':')}`);
    }
  }
  const v4 = [
    '1.2.3.4',
    '0.0.0.0',
    '255.249.199.99',
    '1.2.3.256',
    '01.2.3.4',
    '1.2.3',
    '1.2.3.4.5',
  ];
  const ends = ['', ':', '::', 'f', 'ff', 'g', '\n', ...v4, ...v4.map((each) => `:${each}`)];
  const zones = ['', '%', '%eth0', '%a.b-c:1', '%a_b', '%a%b'];
  return ['', ':', ' ', '1.2.3.4:'].flatMap((start) =>
    cores.flatMap((core) => ends.flatMap((end) => zones.map((zone) => start + core + end + zone))),
  );
}

test.each([
  ['isIPv4', isIPv4, net.isIPv4],
  ['isIPv6', isIPv6, net.isIPv6],
])('%s agrees with node:net', (_name, own, reference) => {
  const texts = candidates();
  expect(texts.some((text) => reference(text))).toBe(true);
  expect(texts.filter((text) => own(text) !== reference(text))).toEqual([]);
});
