/** The folder of a released club server opens whole. make-server-fixtures.ts has written it. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copyOfFolder } from '../../main/peer/testing/peers.ts';
import { unpacked } from '../../main/platform/testing/tarballs.ts';
import { dial, letterOf, tokenOf } from '../../main/server/testing/store-clients.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import { freePort } from '../free-port.ts';
import { clockAhead } from './clock-skew.ts';
import { setClockAfter } from './fixtures/frozen-mailbox.ts';
import { PeerProcess } from './peer-process.ts';
import { releasesSince } from './releases.ts';

test.each(releasesSince('28ed89e6'))(
  'a club server of %s keeps its pass, admin link, history, mail and blob',
  async (release) => {
    const home = copyOfFolder(
      unpacked(new URL(`testdata/${release}-server.tar.gz`, import.meta.url)),
    );
    const told = JSON.parse(readFileSync(join(home, 'told.json'), 'utf8'));
    const today = Date.now();
    setClockAfter(home, HOUR_MS);
    // With `--pages` it neither binds nor dials the port of its origin.
    const port = String(await freePort());
    const args = ['--json', '--data', join(home, 'club'), '--serve', told.origin, '--pages', port];
    const peer = new PeerProcess({ home, args, env: clockAhead(Date.now() - today) });
    onTestFinished(async () => void (await peer.kill()));
    expect((await peer.event('admin-invite')).link).toBe(told.link);
    peer.send({ cmd: 'history', limit: 100 });
    const { hash, seq, text } = told.entry;
    expect((await peer.event('history')).entries).toContainEqual(
      expect.objectContaining({ hash, seq, text }),
    );

    const origin = `http://127.0.0.1:${port}`;
    const { ask, socket } = await dial({ origin, pass: told.pass });
    const served: unknown[] = [];
    socket.on('message', (data: Buffer) => served.push(JSON.parse(data.toString())[2]));
    await ask('REQ', 'q', { authors: [told.letters[0].pubkey] });
    expect(served).toEqual(expect.arrayContaining(told.letters));
    expect((await ask('EVENT', letterOf()))[2]).toBe(true);

    const url = `${origin}/${told.blob}`;
    const bytes = await (await fetch(url)).bytes();
    expect(createHash('sha256').update(bytes).digest('hex')).toBe(told.blob);
    // Only relay.db knows who may delete it.
    const authorization = tokenOf({ t: 'delete', x: told.blob, pass: told.pass });
    await fetch(url, { method: 'DELETE', headers: { authorization } });
    expect((await fetch(url)).status).toBe(404);
  },
);
