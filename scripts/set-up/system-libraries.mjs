/**
 * Finds and installs missing system programs and shared libraries. As root on Debian or Ubuntu it installs them;
 * otherwise it prints the exact command. It never removes or upgrades anything.
 */
import { existsSync, readFileSync } from 'node:fs';
import { withLock } from '../lib/lock.mjs';
import { findInPath } from '../lib/paths.mjs';
import { capture, tail } from '../lib/processes.mjs';
import { UserError, step } from '../lib/terminal.mjs';

/** @typedef {readonly (readonly string[])[]} Packages each with its alternative names, the newest first */

const aptLimitMs = 300_000;
const packagedServices = ['caddy', 'coturn', 'nginx', 'prometheus-alertmanager'];

/** Library files that Electron links to, by the Debian package that holds them (newest name first). */
const packagesOfLibrary = /** @type {const} */ ([
  [
    /^libgtk-3|^libgdk|^libpango|^libcairo|^libatk|^libatspi|^libdbus|^libglib|^libgobject|^libgio/,
    ['libgtk-3-0t64', 'libgtk-3-0'],
  ],
  [/^libnss|^libnspr|^libsmime/, ['libnss3']],
  [/^libasound/, ['libasound2t64', 'libasound2']],
  [/^libgbm|^libdrm/, ['libgbm1']],
  [/^libXss/, ['libxss1']],
  [/^libXtst/, ['libxtst6']],
  [/^libcups/, ['libcups2t64', 'libcups2']],
]);
/** Installed along with any missing library: Electron loads these with dlopen, so the linker never lists them. */
const dlopenedPackages = [
  ['libxss1'],
  ['libxtst6'],
  ['libgtk-3-0t64', 'libgtk-3-0'],
  ['libnss3'],
  ['libgbm1'],
  ['libnotify4'],
];
/** Standard folders for shared libraries. */
const libraryFolders = ['x86_64-linux-gnu', 'aarch64-linux-gnu', '.', '../lib64'];
const pythonModules = '/usr/lib/python3/dist-packages';

/**
 * The packages that provide an executable's missing libraries. Empty if nothing is missing or the OS is not Linux.
 * @param {string} executable
 * @returns {Promise<Packages>}
 */
export async function missingLibraries(executable) {
  if (process.platform !== 'linux' || !findInPath('ldd')) return [];
  const { stdout } = await capture('ldd', [executable]);
  const missing = [...stdout.matchAll(/^\s*(\S+) => not found/gm)].map((match) => match[1] ?? '');
  if (missing.length === 0) return [];
  const known = packagesOfLibrary.filter(([pattern]) => missing.some((name) => pattern.test(name)));
  return [...known.map(([, names]) => names), ...dlopenedPackages];
}

/**
 * The packages of the rows whose first cell, which says whether the package is there, is falsy. Empty unless the OS is Linux.
 * @param {readonly [isPresent: unknown, ...names: string[]][]} rows
 * @returns {Packages}
 */
function missingOf(rows) {
  if (process.platform !== 'linux') return [];
  return rows.filter(([isPresent]) => !isPresent).map(([, ...names]) => names);
}

/** What the tests need to open windows without a display. */
export function missingDisplayServer() {
  return process.platform !== 'linux' || findInPath('Xvfb') ? [] : [['xvfb'], ['xauth']];
}

/** What the tests need to simulate a desktop: the sleep inhibitor, a private D-Bus, and Electron's notification library. */
export function missingDesktop() {
  return missingOf([
    [findInPath('systemd-inhibit'), 'systemd'],
    [findInPath('dbus-run-session'), 'dbus-daemon', 'dbus'],
    [existsSync(`${pythonModules}/dbus`), 'python3-dbus'],
    [existsSync(`${pythonModules}/gi`), 'python3-gi'],
    [hasLibrary('libnotify.so.4'), 'libnotify4'],
  ]);
}

/** What the long tests need for their simulated routers, an HTTPS proxy, a TURN server, a hook's client, and Firefox. */
function missingInternet() {
  // Ubuntu has Firefox only as a snap.
  const isDebian = /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'));
  return missingOf([
    [findInPath('ip'), 'iproute2'],
    [findInPath('nft'), 'nftables'],
    [findInPath('caddy'), 'caddy'],
    [existsSync('/usr/sbin/nginx'), 'nginx-light'],
    [findInPath('turnserver'), 'coturn'],
    [findInPath('prometheus-alertmanager'), 'prometheus-alertmanager'],
    [findInPath('openssl'), 'openssl'],
    [!isDebian || findInPath('firefox-esr'), 'firefox-esr'],
  ]);
}

/** What the long tests need to run the phone's page in WebKit: its WebDriver, Python's bindings for a window, and the plugin with which it records sound. */
function missingWebKit() {
  return missingOf([
    [findInPath('WebKitWebDriver'), 'webkitgtk-webdriver', 'webkit2gtk-driver'],
    [hasLibrary('girepository-1.0/WebKit2-4.1.typelib'), 'gir1.2-webkit2-4.1'],
    [existsSync(`${pythonModules}/gi`), 'python3-gi'],
    [hasLibrary('gstreamer-1.0/libgsttranscode.so'), 'gstreamer1.0-plugins-bad'],
  ]);
}

/** What the long tests need to run a peer as a Windows program. */
function missingWine() {
  return process.platform === 'linux' && process.arch === 'x64' && !findInPath('wine')
    ? [['wine'], ['wine64']]
    : [];
}

/** What the long tests need to judge a program in each language. */
function missingLanguages() {
  return missingOf([
    [findInPath('python3'), 'python3'],
    [findInPath('go'), 'golang-go'],
    [findInPath('javac'), 'default-jdk-headless'],
    [findInPath('g++'), 'g++'],
    [findInPath('rustc'), 'rustc'],
  ]);
}

/** By set-up option: packages without which some tests are skipped. */
const testPackages = /** @type {const} */ ([
  ['sleep', 'test a computer that sleeps', missingDesktop],
  ['namespaces', 'test on several hosts', () => missingOf([[findInPath('ip'), 'iproute2']])],
  ['internet', 'simulate the internet', missingInternet],
  ['tmux', 'test the peer in a terminal', () => missingOf([[findInPath('tmux'), 'tmux']])],
  ['languages', 'test the judge', missingLanguages],
  ['webKit', 'test the page in WebKit', missingWebKit],
  ['wine', 'test a peer on Windows', missingWine],
]);

/**
 * Yields the wanted test packages that are missing, if set-up can install them. It is lazy, because installing one set may complete the next.
 * @param {Partial<Record<(typeof testPackages)[number][0], boolean>>} wanted
 */
export function* missingTestPackages(wanted) {
  for (const [option, reason, findMissing] of testPackages) {
    const names = wanted[option] && canInstallPackages() ? findMissing() : [];
    if (names.length > 0) yield { reason, names };
  }
}

/** What compiling the SQLite addon needs. */
export function missingCompiler() {
  return missingOf(['g++', 'make', 'python3'].map((name) => [findInPath(name), name]));
}

/**
 * Installs packages, or prints the command that does.
 * @param {string} reason what they are for, as the end of "… needed to"
 * @param {Packages} wanted
 */
export async function installSystemPackages(reason, wanted) {
  if (wanted.length === 0) return;
  const newest = unique(wanted.map((names) => names[0] ?? ''));
  if (!hasApt()) {
    throw new UserError(
      `System packages are missing that are needed to ${reason}. Install what your system calls ` +
        `these Debian packages, then run this again: ${newest.join(' ')}`,
    );
  }
  const listed = (await availableNames(wanted)).join(' ');
  if (!canInstallPackages()) {
    throw new UserError(
      `System packages are missing that are needed to ${reason}. Run this, then try again:\n\n` +
        `  sudo apt-get update && sudo apt-get install -y ${listed}`,
    );
  }
  // Set-up steps run concurrently, but only one apt-get can run at a time.
  await withLock('apt', () =>
    step(`Installing system packages to ${reason}: ${listed}`, async () => {
      await apt(['update']);
      const names = await availableNames(wanted);
      await apt(['install', '-y', '--no-install-recommends', ...names]);
      // Debian starts each of these as a service on a public port. The tests run their own.
      for (const service of findInPath('systemctl') ? packagedServices : []) {
        if (!names.some((name) => name.startsWith(service))) continue;
        await capture('systemctl', ['disable', service]);
        await capture('systemctl', ['stop', service]);
      }
    }),
  );
}

/** @param {string} file */
function hasLibrary(file) {
  return libraryFolders.some((at) => existsSync(`/usr/lib/${at}/${file}`));
}

function hasApt() {
  return existsSync('/etc/debian_version') && findInPath('apt-get') !== null;
}

/** Whether set-up may install system packages itself: as root, on Debian or a derivative. */
export function canInstallPackages() {
  return hasApt() && process.getuid?.() === 0;
}

/** @param {Packages} wanted */
async function availableNames(wanted) {
  return unique(await Promise.all(wanted.map(availableName)));
}

/**
 * Distributions rename packages (…t64), so this picks the first name that apt has a candidate for.
 * @param {readonly string[]} names
 */
async function availableName(names) {
  for (const name of names) if (await hasCandidate(name)) return name;
  // Before its first update apt knows only what is installed, which includes OpenSSL.
  const renamed = names.find((name) => name.endsWith('t64'));
  return renamed && (await hasCandidate('libssl3t64')) ? renamed : (names.at(-1) ?? '');
}

/** @param {string} name */
async function hasCandidate(name) {
  // apt translates its output.
  const { stdout } = await capture('apt-cache', ['policy', name], { env: { LC_ALL: 'C' } });
  return /Candidate: (?!\(none\))/.test(stdout);
}

/** @param {readonly string[]} args */
async function apt(args) {
  const result = await capture('apt-get', ['-o', 'DPkg::Lock::Timeout=120', ...args], {
    env: { DEBIAN_FRONTEND: 'noninteractive' },
    limitMs: aptLimitMs,
  });
  if (result.code !== 0) {
    throw new UserError(
      `${tail(result.output)}\n\napt-get ${args[0]} failed; its reason is above. Mend that (often ` +
        'the network, or another apt-get that is running), then run this again.',
    );
  }
}

/** @param {readonly string[]} names */
function unique(names) {
  return [...new Set(names)];
}
