/** Attacks on file storage by the holder of an invite link. */
import { randomBytes } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createIdentity, type Identity, sha256 } from '../../main/peer/keys/identity.ts';
import { featureFrame, FRAME } from '../../main/peer/network/connection/handshake.ts';
import type { RawPeer } from '../../main/peer/network/testing/raw-peer.ts';
import { RecordWriter } from '../../main/peer/record/record-writer.ts';
import { FEATURE, OWN_FEATURES } from '../../shared/features.ts';
import { decodeFileFrame, encodeFileFrame } from '../../shared/files/frames.ts';
import { replicasBefore } from '../../shared/files/replica-placement.ts';
import type { Message } from '../../shared/protocol/types.ts';
import { encodeFile } from '../../shared/record/contents.ts';
import { FILE } from '../../shared/record/record-types.ts';
import { connectAttacker } from './attacker.ts';
import { plainNetwork, withTrial } from './trial.ts';

test('the holder of an invite link cannot evict photos from members’ disks', async () => {
  const ids = [1, 2, 3];
  await withTrial({ ids, wiring: plainNetwork, args: ['--keep-files', '40M'] }, async (group) => {
    const { cluster } = group;
    /** Ada sends a photo; waits until every peer has it. */
    const photo = async (name: string, size: number): Promise<string> => {
      const path = join(cluster.home, name);
      writeFileSync(path, randomBytes(size));
      group.peer(1).send({ cmd: 'send', file: path, ref: name });
      const arrived = await Promise.all(
        [2, 3].map((id) =>
          group.peer(id).event('file', (one) => one.here === size && one.size === size),
        ),
      );
      return arrived[0]?.digest ?? '';
    };
    const digest = await photo('Grandma.jpg', 12_000_000);

    // Mallory joins under two identities that both rank first for this photo, and claims to have a copy.
    const keys = await Promise.all(
      ids.map(async (id) => (await group.peer(id).event('ready')).key),
    );
    const names = namesBefore(digest, keys);
    const links: RawPeer[] = [];
    for (const [i, identity] of names.entries()) {
      for (const id of ids) {
        const hello = { features: OWN_FEATURES };
        const link = await connectAttacker(group.peer(id), { id: 20 + i, identity, hello });
        links.push(link);
        void claimEverything(link);
      }
    }
    // Then he announces nonexistent files that would fill the disks.
    const { group: id } = await group.peer(1).event('ready');
    const inventions = inventedFiles(id, names[0] as Identity);
    links[2]?.send({ kind: 'submit', messages: inventions });
    const last = inventions.at(-1)?.id;
    await Promise.all(
      ids.map((one) => {
        const { final } = group.peer(one);
        return group.peer(one).until('named', () => final.some(({ message }) => message === last));
      }),
    );
    // A second photo is processed only after the eviction for his files.
    await photo('Lake.jpg', 1_000_000);
    const isAt = (one: number): boolean =>
      existsSync(join(cluster.dataOf(one), 'files.noindex', digest));
    expect(ids.filter(isAt)).toEqual(ids);
    for (const link of links) link.destroy();
  });
});

/** Finds two identities that rank before all of these as keepers of a file. */
function namesBefore(digest: string, keys: readonly string[]): readonly Identity[] {
  const names: Identity[] = [];
  while (names.length < 2) {
    const name = createIdentity();
    const others = [name.publicKey];
    const isFirst = keys.every(
      (self) => replicasBefore(sha256, digest, { authors: new Set(), others, self }).length === 1,
    );
    if (isFirst) names.push(name);
  }
  return names;
}

async function claimEverything(link: RawPeer): Promise<void> {
  for (let frame = await link.next(); frame !== null; frame = await link.next()) {
    if (frame[0] !== FRAME.feature || frame[1] !== FEATURE.files) continue;
    const asked = decodeFileFrame(frame.subarray(2));
    if (asked?.kind !== 'find') continue;
    const { digest } = asked;
    const have = encodeFileFrame({ kind: 'have', digest, bitmap: new Uint8Array(2).fill(255) });
    link.write(featureFrame(FEATURE.files, have));
  }
}

function inventedFiles(group: string, by: Identity): readonly Message[] {
  const picture = { media: 'picture', width: 4, height: 3, thumbnail: new Uint8Array(0) } as const;
  const wishes = Array.from({ length: 6 }, (_, i) => {
    const digest = randomBytes(32).toString('hex');
    const file = { ...picture, digest, size: 9_000_000, name: `${i}.jpg` };
    return { sentAt: Date.now(), type: FILE, content: encodeFile({ file, text: '' }) };
  });
  const author = by.publicKey;
  return new RecordWriter(Buffer.from(group, 'hex'), by, null)
    .write(wishes)
    .map(({ after, body, id, sentAt }) => ({ id, author, after, sentAt, body }));
}
