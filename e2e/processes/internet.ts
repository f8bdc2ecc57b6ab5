/**
 * A simulated, isolated internet: each peer has a network namespace, most behind a NAT router, and all homes use the
 * same private addresses. The DHT nodes, relays and a file server share a public address. Needs root, `ip` and `nft`.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { projectNode } from '../../scripts/lib/paths.mjs';
import { CleanupStack } from './cleanup-stack.ts';
import type { TestNetwork } from './test-network.ts';

/** How a peer is connected. */
export type NatType =
  /** With a public address, and nothing in between. */
  | 'open'
  /** Behind a NAT with endpoint-independent port mapping. */
  | 'router'
  /** Behind a symmetric NAT, which picks an unpredictable port for each flow. */
  | 'random-router'
  /** Behind a router that passes only TCP. */
  | 'no-udp';

const NODES_HOST = '45.0.200.2';
const NODES_PORT = 49_737;
const AT_HOME = '192.168.1.2';
const LAB = 201;
const OPEN_PLACES = 100;
const ETHERNET_HEADER_BYTES = 14;
let opened = 0;

export type Destination = 'relays' | 'dht' | 'files';

/** The addresses of the public servers. */
export interface PublicServers {
  readonly bootstrap: readonly string[];
  readonly relays: readonly string[];
  readonly fileServers: readonly string[];
}

/** A simulated internet with these NAT types. */
export class SimulatedInternet implements TestNetwork {
  readonly #name: string;
  readonly #undo = new CleanupStack();
  readonly #homes: ReadonlyMap<number, NatType>;
  #nodes: ChildProcess | null = null;
  #servers: PublicServers = { bootstrap: [], relays: [], fileServers: [] };

  static async open(homes: ReadonlyMap<number, NatType>): Promise<SimulatedInternet> {
    const internet = new SimulatedInternet(homes);
    try {
      internet.#make();
      await internet.#startNodes();
      return internet;
    } catch (error) {
      await internet.close();
      throw error;
    }
  }

  private constructor(homes: ReadonlyMap<number, NatType>) {
    opened += 1;
    this.#name = `li${process.pid}n${opened}`;
    this.#homes = homes;
  }

  get #middle(): string {
    return `${this.#name}m`;
  }

  #make(): void {
    this.#addNamespace(this.#middle);
    this.#connect(`${this.#name}d`, 200);
    for (const [id, home] of this.#homes) {
      if (home === 'open') this.#connect(this.#namespaceOf(id), id);
      else this.#addHome(id, home);
    }
  }

  #namespaceOf(id: number): string {
    return `${this.#name}p${id}`;
  }

  #addNamespace(name: string): void {
    this.#undo.add('ip', 'netns', 'del', name);
    run('ip', ['netns', 'add', name]);
    run('ip', ['-n', name, 'link', 'set', 'lo', 'up']);
    inside(name, 'echo 1 > /proc/sys/net/ipv4/ip_forward');
  }

  /** A new namespace with a public address. */
  #connect(name: string, number: number): void {
    this.#addNamespace(name);
    this.#wire(
      { name: this.#middle, end: `to${number}`, address: `45.0.${number}.1/24` },
      { name, end: 'wan', address: `45.0.${number}.2/24` },
    );
    run('ip', ['-n', name, 'route', 'add', 'default', 'via', `45.0.${number}.1`]);
  }

  #addHome(id: number, home: NatType): void {
    const router = `${this.#name}r${id}`;
    const name = this.#namespaceOf(id);
    this.#connect(router, id);
    this.#addNamespace(name);
    this.#wire(
      { name: router, end: 'lan', address: '192.168.1.1/24' },
      { name, end: 'wire', address: `${AT_HOME}/24` },
    );
    run('ip', ['-n', name, 'route', 'add', 'default', 'via', '192.168.1.1']);
    run('ip', ['netns', 'exec', router, 'nft', '-f', '-'], rulesOf(home));
  }

  #wire(a: End, b: End): void {
    run('ip', [
      ...['-n', a.name, 'link', 'add', a.end, 'type', 'veth'],
      ...['peer', 'name', b.end, 'netns', b.name],
    ]);
    for (const { name, end, address } of [a, b]) {
      run('ip', ['-n', name, 'addr', 'add', address, 'dev', end]);
      run('ip', ['-n', name, 'link', 'set', end, 'up']);
    }
  }

  async #startNodes(): Promise<void> {
    const program = fileURLToPath(new URL('internet-nodes.ts', import.meta.url));
    const exec = ['netns', 'exec', `${this.#name}d`, projectNode, program];
    const nodes = spawn('ip', [...exec, NODES_HOST, String(NODES_PORT)], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.#nodes = nodes;
    this.#servers = JSON.parse(String(await once(nodes.stdout, 'data'))) as PublicServers;
  }

  get servers(): PublicServers {
    return this.#servers;
  }

  /** Adds one more network behind a router, and takes all peers there. They must have homes with routers. */
  openLab(): void {
    const router = this.#labRouter;
    this.#connect(router, LAB);
    run('ip', ['-n', router, 'link', 'add', 'lan', 'up', 'type', 'bridge']);
    run('ip', ['-n', router, 'addr', 'add', `${this.labHostOf(0)}/24`, 'dev', 'lan']);
    run('ip', ['netns', 'exec', router, 'nft', '-f', '-'], rulesOf('router') + LAB_EXITS);
    for (const id of this.#homes.keys()) {
      run('ip', [
        ...['-n', router, 'link', 'add', `seat${id}`, 'up', 'master', 'lan', 'type', 'veth'],
        ...['peer', 'name', 'wifi', 'netns', this.#namespaceOf(id)],
      ]);
      this.carry(id, 'lab');
    }
  }

  get #labRouter(): string {
    return `${this.#name}r${LAB}`;
  }

  labHostOf(id: number): string {
    return `10.77.0.${id + 1}`;
  }

  /** Takes a peer's computer from one network to the other, without a goodbye. */
  carry(id: number, to: 'home' | 'lab'): void {
    const [from, end, host, router] =
      to === 'lab'
        ? ['wire', 'wifi', this.labHostOf(id), this.labHostOf(0)]
        : ['wifi', 'wire', AT_HOME, '192.168.1.1'];
    const steps = [
      `addr flush dev ${from}`,
      `link set ${from} down`,
      `addr add ${host}/24 dev ${end}`,
      `link set ${end} up`,
      `route add default via ${router}`,
    ];
    run('ip', ['-n', this.#namespaceOf(id), '-batch', '-'], steps.join('\n'));
  }

  /** Takes a peer's computer from its home to a public address, in place of the lab. `carry` takes it home again. */
  carryToOpenAddress(id: number): void {
    const [name, number] = [this.#namespaceOf(id), OPEN_PLACES + id];
    run('ip', ['-n', name, '-batch', '-'], 'addr flush dev wire\nlink set wire down');
    this.#wire(
      { name: this.#middle, end: `to${number}`, address: `45.0.${number}.1/24` },
      { name, end: 'wifi', address: `45.0.${number}.2/24` },
    );
    run('ip', ['-n', name, 'route', 'add', 'default', 'via', `45.0.${number}.1`]);
  }

  /** Each host to which a packet has left the lab. */
  contactedFromLab(): readonly string[] {
    const list = ['netns', 'exec', this.#labRouter, 'nft', 'list', 'set', 'ip', 'exits', 'hosts'];
    return run('ip', list).match(/\d+(?:\.\d+){3}/g) ?? [];
  }

  /** The bytes that a peer's interface has sent and received at home, with all headers. */
  bytesAtHome(id: number): number {
    const counters = '/sys/class/net/wire/statistics/[rt]x_bytes';
    const [received = 0, sent = 0] = inside(this.#namespaceOf(id), `cat ${counters}`).split('\n');
    return Number(received) + Number(sent);
  }

  /** Starts to count a peer's packets at home. The result reads the bytes so far, in both directions and with the Ethernet header. */
  countByDestination(id: number): () => Readonly<Record<Destination, number>> {
    const nft = ['netns', 'exec', this.#namespaceOf(id), 'nft'];
    run('ip', [...nft, '-f', '-'], countersOf(this.#servers));
    const read = (name: Destination): number => {
      const listed = run('ip', [...nft, 'list', 'counter', 'ip', 'traffic', name]);
      const [, packets, bytes] = /packets (\d+) bytes (\d+)/.exec(listed) ?? [];
      return Number(bytes) + Number(packets) * ETHERNET_HEADER_BYTES;
    };
    return () => ({ relays: read('relays'), dht: read('dht'), files: read('files') });
  }

  /** Gives the home a new public address, which breaks its open connections. */
  move(id: number): void {
    const router = `${this.#name}r${id}`;
    run('ip', ['-n', router, 'addr', 'del', `45.0.${id}.2/24`, 'dev', 'wan']);
    run('ip', ['-n', router, 'addr', 'add', `45.0.${id}.3/24`, 'dev', 'wan']);
    run('ip', ['-n', router, 'route', 'replace', 'default', 'via', `45.0.${id}.1`]);
  }

  hostOf(): string {
    return '0.0.0.0';
  }

  portOf(): number {
    return 6001;
  }

  wrapOf(id: number): readonly string[] {
    return ['ip', 'netns', 'exec', this.#namespaceOf(id)];
  }

  argsOf(): readonly string[] {
    return ['--anywhere', '--bootstrap', `${NODES_HOST}:${NODES_PORT}`];
  }

  listening(): void {}

  async close(): Promise<void> {
    if (this.#nodes !== null && this.#nodes.exitCode === null) {
      const ended = once(this.#nodes, 'exit');
      this.#nodes.kill('SIGKILL');
      await ended;
    }
    await this.#undo.now();
  }
}

interface End {
  readonly name: string;
  readonly end: string;
  readonly address: string;
}

/** The router's NAT and firewall rules: inbound traffic passes only in reply to outbound traffic. */
function rulesOf(home: NatType): string {
  const random = home === 'random-router' ? 'fully-random' : '';
  const noUdp = home === 'no-udp' ? 'meta l4proto udp drop' : '';
  return `table ip home {
    chain out { type nat hook postrouting priority 100
      oifname "wan" masquerade ${random}
    }
    chain in { type filter hook input priority 0
      iifname "wan" ct state new drop
    }
    chain through { type filter hook forward priority 0
      iifname "wan" ct state new drop
      ${noUdp}
    }
  }
`;
}

function countersOf({ fileServers, relays }: PublicServers): string {
  const portsOf = (urls: readonly string[]): string => urls.map((url) => new URL(url).port).join();
  const chain = (hook: string, end: 's' | 'd'): string => `chain ${hook} {
    type filter hook ${hook} priority 0
    ip ${end}addr ${NODES_HOST} tcp ${end}port { ${portsOf(relays)} } counter name relays
    ip ${end}addr ${NODES_HOST} tcp ${end}port { ${portsOf(fileServers)} } counter name files
    ip ${end}addr ${NODES_HOST} meta l4proto udp counter name dht
  }`;
  return `table ip traffic {
    counter relays {}
    counter dht {}
    counter files {}
    ${chain('input', 's')}
    ${chain('output', 'd')}
  }
`;
}

const LAB_EXITS = `table ip exits {
  set hosts { type ipv4_addr; flags dynamic; }
  chain through { type filter hook forward priority -1
    oifname "wan" add @hosts { ip daddr }
  }
}
`;

function inside(name: string, command: string): string {
  return run('ip', ['netns', 'exec', name, 'sh', '-c', command]);
}

function run(command: string, args: readonly string[], input = ''): string {
  return execFileSync(command, args, { input, encoding: 'utf8', stdio: 'pipe' });
}
