/** Which addresses a machine advertises, in common network setups. */
import type { NetworkInterfaceInfo } from 'node:os';
import { expect, test } from 'vitest';
import { machineHosts, advertisedHosts } from './interfaces.ts';

/** Builds the result of `os.networkInterfaces()` from each interface's addresses. */
function computerIn(
  networks: Readonly<Record<string, string>>,
): Record<string, NetworkInterfaceInfo[]> {
  const rest = { netmask: '', mac: '', cidr: null };
  const infoOf = (address: string): NetworkInterfaceInfo =>
    address.includes(':')
      ? { ...rest, address, internal: address === '::1', family: 'IPv6', scopeid: 0 }
      : { ...rest, address, internal: address === '127.0.0.1', family: 'IPv4' };
  return Object.fromEntries(
    Object.entries(networks).map(([name, addresses]) => [name, addresses.split(' ').map(infoOf)]),
  );
}

test.each([
  [
    'cable and Wi-Fi, each of them before its IPv6',
    { lo: '127.0.0.1 ::1', eth0: '10.0.0.5 2001:db8::5 fe80::5', wlan0: '10.1.0.5 2001:db8:1::5' },
    ['10.0.0.5', '10.1.0.5', '2001:db8::5', '2001:db8:1::5'],
  ],
  [
    'a network with IPv6 only, in which every computer has the same IPv4 address',
    { lo: '127.0.0.1 ::1', en0: 'fe80::5 2001:db8::5 192.0.0.2' },
    ['2001:db8::5', '192.0.0.2'],
  ],
  [
    'a VPN after the network that it goes through',
    { utun3: '100.64.0.7', en0: '192.168.1.5' },
    ['192.168.1.5', '100.64.0.7'],
  ],
  [
    'networks of containers and virtual machines last',
    {
      docker0: '172.17.0.1',
      'br-5f3c2a917b1e': '172.18.0.1 fd01::1',
      'vEthernet (Default Switch)': '172.24.0.1',
      'VMware Network Adapter VMnet8': '192.168.8.1',
      'Ethernet 2': '169.254.7.7',
      eth0: '192.168.1.5 fd00::5',
    },
    ['192.168.1.5', 'fd00::5', '172.17.0.1', '172.18.0.1', '172.24.0.1', '192.168.8.1'],
  ],
])('the order of advertised addresses: %s', (_, networks, told) => {
  expect(advertisedHosts([], computerIn(networks)).slice(0, told.length)).toEqual(told);
});

test('only the oldest IPv6 address of a prefix is advertised, but all count as this machine’s', () => {
  const [today, yesterday, lasting] = ['2001:db8::7:1', '2001:db8:0:0:6::', '2001:db8::5'];
  const linux = computerIn({ eth0: `${today} ${yesterday} ${lasting} fd00::5` });
  expect(advertisedHosts([], linux, true)).toEqual(['fd00::5', lasting]);
  const mac = computerIn({ en0: `${lasting} ${yesterday} ${today}` });
  expect(advertisedHosts([], mac, false)).toEqual([lasting]);
  expect(machineHosts(linux)).toEqual([today, yesterday, lasting, 'fd00::5']);
});

test.each([
  ['Wi-Fi beside a cable to a mixing desk', { enp3s0: '10.0.9.1', wlan0: '10.1.0.5' }, '10.1.0.5'],
  ['the second address of an adapter', { eth0: '10.0.9.1 10.1.0.5' }, '10.1.0.5'],
  ['a network with IPv6 only', { en5: '10.0.9.1', en0: '192.0.0.2 2001:db8::5' }, '2001:db8::5'],
  [
    'Hyper-V’s external switch',
    { 'vEthernet (WSL)': '172.24.0.1', Ethernet: '10.0.9.1', 'vEthernet (External)': '10.1.0.5' },
    '10.1.0.5',
  ],
])('the default route’s address comes first: %s', (_, networks, source) => {
  expect(advertisedHosts([source], computerIn(networks))[0]).toBe(source);
});

test.each([
  ...['tun0', 'tap0', 'wg0', 'utun4', 'ppp0', 'Tailscale', 'ProtonVPN'].map((name) => [name, {}]),
  ['office', { mac: '00:00:00:00:00:00' }],
  ['Mullvad', { netmask: '255.255.255.255' }],
  ['Ethernet 2', { mac: '00:05:9a:3c:7a:00' }],
  ['LAN-Verbindung', { mac: '00:ff:42:5e:d2:9e' }],
  ['Ethernet 3', { mac: '54:5b:b3:13:42:0f' }],
])('the VPN %s with the default route follows the local networks', (name, traits) => {
  const computer = computerIn({ [name]: '10.8.0.2', desk: '10.0.9.1', WLAN: '192.168.1.5' });
  Object.assign(computer[name][0], traits);
  const hosts = advertisedHosts(['10.8.0.2', '192.168.1.5'], computer);
  expect(hosts).toEqual(['192.168.1.5', '10.0.9.1', '10.8.0.2']);
});

test.each([
  ['Ethernet', '54:bf:64:13:42:8f'],
  ['WLAN', '54:14:f3:13:42:0f'],
])('%s with the MAC address %s is not taken for Check Point’s VPN', (name, mac) => {
  const computer = computerIn({ desk: '10.0.9.1', [name]: '192.168.1.5' });
  computer[name][0].mac = mac;
  expect(advertisedHosts(['192.168.1.5'], computer)[0]).toBe('192.168.1.5');
});

test('without a default route, VirtualBox’s adapter on Windows comes last', () => {
  const computer = computerIn({ 'Ethernet 3': '192.168.56.1', WLAN: '192.168.1.5' });
  computer['Ethernet 3'][0].mac = '0a:00:27:00:00:08';
  expect(advertisedHosts([], computer)).toEqual(['192.168.1.5', '192.168.56.1']);
});
