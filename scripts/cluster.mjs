/**
 * `npm run cluster`: several peers of one group on this machine. With a display they are tiled windows. Without one they
 * share this terminal, and each line is prefixed with its peer's number.
 *
 *   --peers N    number of peers (default: 3)
 *   --data DIR   parent of the peers' data folders; reusing it reopens the same group (default: a temporary folder)
 *   --mailbox    also starts two local relays and file servers
 *   --lab        a single inspector window that shows the peers, with buttons to inject faults
 *
 * While it runs, type:
 *
 *   3 /kill      kills peer 3
 *   3 /start     starts peer 3 again, with its folder, id and port
 *   3 hello      without a display: types "hello" into peer 3
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';
import { ClusterPeers, isRunning, whenEnded } from './lib/cluster-peers.mjs';
import { appCommandOf, sayIfUnsandboxed } from './lib/open-app.mjs';
import { readOptions, wholeNumber } from './lib/options.mjs';
import { cliBundle, isWindows, projectNode, root } from './lib/paths.mjs';
import { UserError, runScript, say } from './lib/terminal.mjs';
import { buildIfStale } from './build.mjs';
import { hasDisplay, setUp } from './set-up.mjs';

const host = '127.0.0.1';
const firstPort = 6001;
const peersMax = 9;
const listenMs = 20_000;

/** @typedef {import('node:child_process').ChildProcess} Child */
/** @typedef {{ id: number, port: number, folder: string, args: readonly string[] }} Plan */

runScript(async () => {
  const { count, folder, lab, mailbox } = readClusterOptions();
  const windows = hasDisplay();
  await setUp({ electron: windows, meanwhile: buildIfStale });
  if (lab) return openLab(folder);
  const relays = mailbox ? await startServers('relay', folder) : [];
  const fileServers = mailbox ? await startServers('file-server', folder) : [];
  const plans = await planPeers(count, folder, [
    ...relays.flatMap((url) => ['--mailbox', url]),
    ...fileServers.flatMap((url) => ['--file-server', url]),
  ]);
  say(`${count} peers, data in ${folder}`);
  if (mailbox) say(`File servers: ${fileServers.join(', ')}.`);
  if (mailbox) say(`Relays: ${relays.join(', ')}.`);
  if (windows) {
    sayIfUnsandboxed();
    say('Close the windows, or press Ctrl-C here, to end.');
  } else {
    say('No display: the peers share this terminal. "2 hello" is typed into peer 2; Ctrl-C ends.');
  }
  say(`Type "${count} /kill" here to kill peer ${count}, and "${count} /start" to start it again.`);
  await runPeers(plans, mailbox, windows ? (plan) => openWindow(plan, count) : startInTerminal);
});

function readClusterOptions() {
  const { values } = readOptions({
    options: {
      peers: { type: 'string', default: '3' },
      data: { type: 'string' },
      mailbox: { type: 'boolean', default: false },
      lab: { type: 'boolean', default: false },
    },
  });
  const count = wholeNumber('peers', values.peers, { max: peersMax });
  const folder = values.data ? resolve(values.data) : mkdtempSync(join(tmpdir(), 'lockstep-'));
  mkdirSync(folder, { recursive: true });
  return { count, folder, lab: values.lab, mailbox: values.mailbox };
}

/**
 * The lab starts its own peers.
 * @param {string} folder
 */
async function openLab(folder) {
  if (!hasDisplay()) throw new UserError('The lab is a window: it needs a display.');
  sayIfUnsandboxed();
  const { command, args, env } = appCommandOf(['--data', folder, '--lab']);
  await whenEnded(spawn(command, args, { cwd: root, env, stdio: ['ignore', 'ignore', 'inherit'] }));
}

/**
 * Chooses each peer's port and arguments. A reused folder keeps its ports, because the peers have stored each other's
 * addresses.
 * @param {number} count
 * @param {string} folder
 * @param {readonly string[]} serverArgs
 * @returns {Promise<readonly Plan[]>}
 */
async function planPeers(count, folder, serverArgs) {
  const file = join(folder, 'cluster.json');
  const ports = existsSync(file) ? readPorts(file) : [];
  for (let port = firstPort; ports.length < count; port++) {
    if (port > 65_535) throw new UserError('No free port was found from 6001 up.');
    if (!ports.includes(port) && (await isFree(port))) ports.push(port);
  }
  writeFileSync(file, `${JSON.stringify({ ports })}\n`);
  return ports.slice(0, count).map((port, index) => {
    const id = index + 1;
    const data = join(folder, `peer-${id}`);
    const seed = id === 1 ? {} : { seed: `1:${host}:${ports[0]}` };
    const options = Object.entries({ data, id, name: `Peer ${id}`, host, port, ...seed });
    const args = options.flatMap(([name, value]) => [`--${name}`, String(value)]);
    return { id, port, folder: data, args: [...args, ...serverArgs] };
  });
}

/**
 * Starts two servers, because a message counts as stored in the mailbox only once two have it. They keep their data in the folder,
 * and end with this script. A reused folder keeps their ports, because the group has stored their URLs.
 * @param {'relay' | 'file-server'} kind
 * @param {string} folder
 * @returns {Promise<readonly string[]>}
 */
async function startServers(kind, folder) {
  const file = join(folder, `${kind}s.json`);
  const script = join(root, 'scripts', 'local-stores.mjs');
  const starting = (existsSync(file) ? readPorts(file) : [0, 0]).map(async (port, index) => {
    const child = spawn(projectNode, [script, join(folder, `${kind}-${index + 1}`), String(port)], {
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: !isWindows,
    });
    process.once('exit', () => child.kill());
    for await (const boundPort of createInterface({ input: child.stdout })) {
      child.stdout.destroy();
      child.unref();
      return `${kind === 'relay' ? 'ws' : 'http'}://${host}:${boundPort}`;
    }
    throw new UserError(`A ${kind.replace('-', ' ')} could not listen on ${host}:${port}.`);
  });
  const urls = await Promise.all(starting);
  const ports = urls.map((url) => Number(new URL(url).port));
  writeFileSync(file, `${JSON.stringify({ ports })}\n`);
  return urls;
}

/** @param {string} file @returns {number[]} */
function readPorts(file) {
  try {
    const { ports } = JSON.parse(readFileSync(file, 'utf8'));
    if (Array.isArray(ports) && ports.every(isPort)) return ports;
  } catch {
    // A corrupt file is treated like one with unexpected content.
  }
  throw new UserError(`${file} is damaged. Remove it for new ports, or choose another --data.`);
}

/** @param {unknown} value */
function isPort(value) {
  return Number.isInteger(value) && Number(value) >= 1 && Number(value) <= 65_535;
}

/** @param {number} port @returns {Promise<boolean>} */
function isFree(port) {
  return new Promise((settle) => {
    const server = createServer();
    server.once('error', () => settle(false));
    server.listen({ port, host, exclusive: true }, () => server.close(() => settle(true)));
  });
}

/**
 * Waits for the first peer, which the others need to join, and fails if it has exited. While it runs, perhaps with an
 * error in its window, the others keep retrying.
 * @param {number} port
 * @param {Child} child
 * @param {AbortSignal} ending
 */
async function untilListening(port, child, ending) {
  const deadline = performance.now() + listenMs;
  while (isRunning(child) && !ending.aborted && performance.now() < deadline) {
    if (await acceptsConnections(port)) return;
    await wait(50);
  }
  if (ending.aborted) return;
  const what = `Peer 1 does not listen on ${host}:${port}`;
  if (!isRunning(child)) throw new UserError(`${what}: it has ended.`);
  say(`${what} after ${listenMs / 1000} s; the others try on until it does.`);
}

/** @param {number} port @returns {Promise<boolean>} */
function acceptsConnections(port) {
  return new Promise((settle) => {
    const socket = connect({ port, host });
    socket.once('connect', () => {
      socket.destroy();
      settle(true);
    });
    socket.once('error', () => settle(false));
  });
}

/** @param {Plan} plan @param {number} count the number of windows */
function openWindow(plan, count) {
  const first =
    plan.id === 1 && !existsSync(plan.folder) ? ['--start-group', '--group-name', 'Cluster'] : [];
  const tile = ['--tile', `${plan.id}/${count}`];
  // Electron prefers Wayland, where a window can't choose its position.
  const x11 =
    process.platform === 'linux' && process.env['DISPLAY'] ? ['--ozone-platform=x11'] : [];
  const { command, args, env } = appCommandOf([...x11, ...plan.args, ...tile, ...first]);
  const child = spawn(command, args, {
    cwd: root,
    env,
    stdio: ['ignore', 'ignore', 'pipe'],
    detached: !isWindows,
  });
  // The app's log file has its routine lines. Here they would bury what the user can type.
  createInterface(child.stderr).on('line', (line) => {
    if (!/^$|"level":"(?:info|warn)"/.test(line)) say(`[${plan.id}] ${line}`);
  });
  return child;
}

/** Starts a headless peer, and prefixes its lines with its number. @param {Plan} plan */
function startInTerminal({ args, id }) {
  const child = spawn(projectNode, [cliBundle, ...args], { cwd: root, detached: !isWindows });
  createInterface(child.stdout).on('line', (line) => process.stdout.write(`[${id}] ${line}\n`));
  createInterface(child.stderr).on('line', (line) => say(`[${id}] ${line}`));
  // A peer that has left stops reading. Its exit is reported separately.
  child.stdin.on('error', () => undefined);
  return child;
}

/**
 * Starts the first peer, then the others, which join through it, and obeys the typed lines.
 * @param {readonly Plan[]} plans
 * @param {boolean} hasRelays with relays, all peers may be away for a while
 * @param {(plan: Plan) => Child} startPeer
 */
async function runPeers(plans, hasRelays, startPeer) {
  const peers = new ClusterPeers(plans.map((plan) => () => startPeer(plan)));
  for (const { id, port } of plans) {
    if (peers.ending.aborted) break;
    const child = peers.start(id);
    if (id === 1) await untilListening(port, child, peers.ending);
  }
  // Read only now, so that lines piped in early stay buffered until their peer runs.
  await peers.obey(process.stdin, { outlivesPeers: hasRelays });
  process.stdin.destroy();
}
