/** A fake update server on loopback. The new version that it offers is a script that writes a marker file. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';

const VERSION = '99.0.0';
const FILE = `Lockstep-${VERSION}.AppImage`;

export interface FakeUpdateServer {
  readonly version: string;
  /** The contents of `app-update.yml`, where the app reads its address. */
  readonly settings: string;
  /** The executable that an update replaces. */
  readonly program: string;
  readonly hasStarted: () => boolean;
  readonly close: () => void;
}

export async function startUpdateServer(folder: string): Promise<FakeUpdateServer> {
  const mark = join(folder, 'started');
  const script = `#!/bin/sh\ntouch '${mark}'\n`;
  const sha512 = createHash('sha512').update(script).digest('base64');
  const facts = {
    ...{ version: VERSION, path: FILE, sha512, releaseNotes: '- Everything is faster.' },
    ...{ files: [{ url: FILE, sha512, size: script.length }], releaseDate: '2030-01-01' },
  };
  const server = createServer(({ url = '' }, response) => {
    // JSON is YAML, too.
    if (url.includes('latest-linux')) response.end(JSON.stringify(facts));
    else if (url.endsWith(FILE)) response.end(script);
    else response.writeHead(404).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const program = join(folder, 'Lockstep.AppImage');
  writeFileSync(program, '');
  return {
    version: VERSION,
    settings: `provider: generic\nurl: http://127.0.0.1:${port}/download\n`,
    program,
    hasStarted: () => existsSync(mark),
    close: () => server.close(),
  };
}
