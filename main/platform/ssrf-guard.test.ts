/** The SSRF guard allows only public IP addresses. These tests open no connection. */
import { expect, test } from 'vitest';
import { isPublicIpAddress } from './ssrf-guard.ts';

test.each([
  ...['1.1.1.1', '9.9.9.9', '11.0.0.1', '100.63.255.255', '100.128.0.1', '126.255.255.255'],
  ...[
    '128.0.0.1',
    '172.15.255.255',
    '172.32.0.1',
    '192.167.255.255',
    '198.17.0.1',
    '223.255.255.1',
  ],
  ...['2606:4700::1111', '2a00:1450:4001::1', '2001:4860:4860::8888', '2003::1'],
  ...['64:ff9b::1.1.1.1', '64:ff9b::909:909'],
])('%s is public', (address) => {
  expect(isPublicIpAddress(address)).toBe(true);
});

test.each([
  ['this network', '0.0.0.0'],
  ['this computer', '127.0.0.1'],
  ['this computer', '127.255.255.254'],
  ['private', '10.0.0.1'],
  ['private', '172.16.0.1'],
  ['private', '172.31.255.255'],
  ['private', '192.168.1.1'],
  ['shared by a provider', '100.64.0.1'],
  ['link-local', '169.254.169.254'],
  ['protocol assignments', '192.0.0.8'],
  ['an example', '192.0.2.1'],
  ['an example', '198.51.100.7'],
  ['an example', '203.0.113.7'],
  ['for measuring', '198.18.0.1'],
  ['multicast', '224.0.0.251'],
  ['reserved', '240.0.0.1'],
  ['everybody', '255.255.255.255'],
  ['unspecified', '::'],
  ['this computer', '::1'],
  ['mapped IPv4', '::ffff:1.1.1.1'],
  ['mapped IPv4', '::ffff:7f00:1'],
  ['mapped IPv4 in full', '0:0:0:0:0:ffff:127.0.0.1'],
  ['compatible IPv4', '::127.0.0.1'],
  ['translated IPv4', '::ffff:0:10.0.0.1'],
  ['NAT64', '64:ff9b::a00:1'],
  ['NAT64', '64:ff9b::127.0.0.1'],
  ['NAT64', '64:ff9b::c0a8:101'],
  ['NAT64 of a network', '64:ff9b:1::1'],
  ['6to4', '2002:a00:1::1'],
  ['Teredo', '2001:0:1::1'],
  ['an example', '2001:db8::1'],
  ['an example', '3fff::1'],
  ['discarded', '100::1'],
  ['unique local', 'fc00::1'],
  ['unique local', 'fd12:3456::1'],
  ['link-local', 'fe80::1'],
  ['link-local with a zone', 'fe80::1%eth0'],
  ['public with a zone', '2606:4700::1111%eth0'],
  ['site-local', 'fec0::1'],
  ['multicast', 'ff02::fb'],
  ['no address', ''],
  ['a name', 'localhost'],
  ['a number', '2130706433'],
  ['octal', '0177.0.0.1'],
  ['short', '127.1'],
  ['in brackets', '[2606:4700::1111]'],
  ['with a port', '1.1.1.1:443'],
])('%s is not: %s', (_, address) => {
  expect(isPublicIpAddress(address)).toBe(false);
});
