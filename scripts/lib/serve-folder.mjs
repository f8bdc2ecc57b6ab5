/** A static web server on loopback. It sends only the headers that a plain static host would. */
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** @type {Readonly<Record<string, string>>} */
const TYPES = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.webp': 'image/webp',
};

/** By the hash of the content. @type {Map<string, Buffer>} */
const compressed = new Map();

/** Compressing the page's files takes half a second, and tests load them many times. @param {Buffer} bytes */
function gzipOnce(bytes) {
  const key = hash('sha1', bytes);
  const body = compressed.get(key) ?? gzipSync(bytes);
  compressed.set(key, body);
  return body;
}

/**
 * @param {string} folder
 * @param {number} port 0 for a free one
 */
export async function serveFolder(folder, port) {
  /** The compressed size of each response so far, by path. @type {[string, number][]} */
  const sent = [];
  const server = createServer(({ url = '' }, response) => {
    // Parsing resolves every `..`, and no file's name needs decoding.
    const path = (URL.parse(url, 'http://localhost')?.pathname ?? '').replace(/\/$/, '/index.html');
    readFile(join(folder, path)).then(
      (bytes) => {
        const body = gzipOnce(bytes);
        sent.push([path, body.length]);
        response.writeHead(200, {
          'content-type': TYPES[extname(path)] ?? 'application/octet-stream',
          'content-encoding': 'gzip',
          // The names of assets contain a hash of their content.
          'cache-control': path.includes('/assets/') ? 'max-age=600' : 'no-cache',
        });
        return response.end(body);
      },
      () => response.writeHead(404).end(),
    );
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const bound = /** @type {import('node:net').AddressInfo} */ (server.address()).port;
  const close = () => server.close().closeAllConnections();
  return { url: `http://localhost:${bound}`, port: bound, sent, close };
}
