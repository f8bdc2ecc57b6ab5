/**
 * Generates a program's third-party notices, with the text of each licence. Vite lists the bundled packages in a file
 * per target; this file adds the rest.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readManifest } from './files.mjs';
import { nodeModules, root } from './paths.mjs';

/** @typedef {{ readonly name: string, readonly version?: string, readonly identifier?: string, readonly text?: string }} Part */

/**
 * The native addons' components, which ship with the app and the headless peer.
 * @returns {readonly Part[]}
 */
function addons() {
  return [
    ofPackage('better-sqlite3'),
    { name: 'SQLite', text: 'SQLite is in the public domain: https://sqlite.org/copyright.html' },
    { name: 'libsodium', text: ownText('libsodium') },
    { name: 'libudx', text: ofPackage('udx-native').text },
    dataChannels(),
    { name: 'libjstl', text: ofPackage('udx-native').text },
  ];
}

/**
 * The MPL requires a pointer to the source.
 * @returns {Part}
 */
function dataChannels() {
  const source = [
    'It contains libjuice, usrsctp, libsrtp, plog and OpenSSL. Its source, and theirs with their licences:',
    'https://github.com/paullouisageneau/libdatachannel and https://www.openssl.org/source/',
    'This product includes software developed by the OpenSSL Project for use in the OpenSSL Toolkit,',
    'and cryptographic software written by Eric Young.',
  ].join('\n');
  return { name: 'libdatachannel', text: `${source}\n\n${ofPackage('node-datachannel').text}` };
}

/**
 * The spell checker's dictionaries, which ship converted from their original format.
 * @returns {readonly Part[]}
 */
function dictionaries() {
  const german = ofPackage('dictionary-de');
  const source = `Its source: https://www.npmjs.com/package/dictionary-de/v/${german.version}`;
  return [
    ofPackage('dictionary-en'),
    ofPackage('dictionary-en-gb'),
    { ...german, text: `${german.text}\n\n${source}\n\n${ownText('GPL-3')}` },
  ];
}

/**
 * Vite does not list what a worker bundles. The LGPL requires a pointer to the source, and the text of the GPL.
 * @returns {Part}
 */
function heicDecoder() {
  const decoder = ofPackage('libheif-js');
  const source = [
    'It contains libheif and libde265, and is the file heic-worker.js, or heic-worker-….js in the page for browsers. To use another version, build Lockstep with it.',
    `Its source: https://www.npmjs.com/package/libheif-js/v/${decoder.version},`,
    'https://github.com/strukturag/libheif and https://github.com/strukturag/libde265',
  ].join('\n');
  return { ...decoder, text: `${source}\n\n${decoder.text}\n\n${ownText('GPL-3')}` };
}

/**
 * The codecs in WebAssembly. Vite lists only the package around libwebp.
 * @returns {readonly Part[]}
 */
function codecs() {
  const text = readFileSync(join(nodeModules, '@jsquash/webp/codec/LICENSE.codec.md'), 'utf8');
  return [heicDecoder(), { name: 'libwebp', text }];
}

/**
 * What only the browser peer's worker bundles.
 * @returns {readonly Part[]}
 */
function webWorker() {
  const sqlite = '@sqlite.org/sqlite-wasm';
  const text = readFileSync(join(nodeModules, sqlite, 'dist', 'LICENSE.md'), 'utf8');
  return [
    { name: sqlite, text },
    ...['ciphers', 'curves', 'hashes'].map((name) => ofPackage(`@noble/${name}`)),
  ];
}

/** The notices of the desktop app. */
export function licencesOfApp() {
  const runtime =
    'For Electron and Chromium, on which Lockstep runs, see LICENSE.electron.txt and LICENSES.chromium.html beside it.';
  const bundled = [...['main', 'preload', 'renderer', 'web'].flatMap(bundledIn), ...webWorker()];
  return `${runtime}\n\n${licenceList([...bundled, ...addons(), ...dictionaries(), ...codecs()])}`;
}

/** The notices of the browser peer on the site. */
export function licencesOfWeb() {
  return licenceList([...bundledIn('web'), ...webWorker(), ...codecs()]);
}

/**
 * The notices of the server package.
 * @param {boolean} hasPage
 */
export function licencesOfServer(hasPage) {
  const page = hasPage ? [...bundledIn('web'), ...webWorker(), ...codecs()] : [];
  return licenceList([...bundledIn('server'), ...addons(), ...page]);
}

/**
 * Formats the notices. Components with the same licence share one copy of its text.
 * @param {readonly Part[]} parts
 */
export function licenceList(parts) {
  /** @type {Map<string, Set<string>>} */
  const namesByText = new Map();
  for (const { identifier, name, text = ownText(name), version } of parts) {
    const names = namesByText.get(text.trim()) ?? new Set();
    namesByText.set(text.trim(), names);
    names.add(
      [name, version, identifier && `(${identifier.replace(/^\(|\)$/g, '')})`]
        .filter(Boolean)
        .join(' '),
    );
  }
  const line = '-'.repeat(80);
  return [...namesByText]
    .map(([text, names]) => `${line}\n${[...names].toSorted().join('\n')}\n${line}\n\n${text}\n`)
    .join('\n');
}

/** @param {string} target @returns {readonly Part[]} */
function bundledIn(target) {
  return JSON.parse(readFileSync(join(root, 'dist', target, 'licences.json'), 'utf8'));
}

/** @param {string} name @returns {Part & { readonly text: string }} */
function ofPackage(name) {
  const folder = join(nodeModules, name);
  const { license, version } = readManifest(folder);
  const file = name.startsWith('dictionary-') ? 'license' : 'LICENSE';
  return { name, version, identifier: license, text: readFileSync(join(folder, file), 'utf8') };
}

/**
 * Our copy of a licence text that its package does not include.
 * @param {string} name
 */
function ownText(name) {
  const file = join(root, 'build', 'licences', `${name.replace('/', '-')}.txt`);
  try {
    return readFileSync(file, 'utf8');
  } catch {
    throw new Error(`${name} comes without the text of its licence. Put it into ${file}`);
  }
}
