/** A pending deletion takes effect whenever it reaches the projector. */
import { EDIT, encodeValue, TEXT } from '../../shared/record/record-types.ts';
import { NO_RULINGS } from '../../shared/view/fold.ts';
import { NO_CLOCKS } from '../../shared/view/written-at.ts';
import { createIdentity } from '../peer/keys/identity.ts';
import { Author, logOf } from '../peer/storage/testing/conversation.ts';
import { packEntries } from '../peer/storage/write-codec.ts';
import { temporaryFolder } from '../peer/testing/peers.ts';
import { Projector } from './projector.ts';
import { VIEW_FILE } from './view-file.ts';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const group = new Uint8Array(16).fill(3);
const [ada, ben] = [new Author(group, createIdentity()), new Author(group, createIdentity())];
const message = ada.write(TEXT, Buffer.from('the key is in the flowerpot'));
const edit = ada.write(
  EDIT,
  encodeValue(EDIT, { message: message.id, text: 'behind the flowerpot' }),
);
const other = ben.write(TEXT, Buffer.from('Thanks'));
const log = logOf(group, [message, edit, other]);

test.each([0, 1, 2, 3])(
  'after %i entries a deletion erases its message, but not those of other authors',
  (before) => {
    const folder = temporaryFolder();
    const told = new Map<string, string>();
    const follower = new Projector(
      { folder, origin: group, selfPerson: ben.key },
      {
        requestEntries: () => undefined,
        onUpdate: ({ rows }) => rows.forEach(({ id, kind }) => told.set(id, kind)),
        onRebuild: (why) => expect.unreachable(why),
        onFailed: ({ message }) => expect.unreachable(message),
      },
    );
    const read = (entries: typeof log): void => {
      for (const entry of entries) {
        follower.commitTo(entry.seq);
        follower.applyChunk({
          packed: packEntries([entry]),
          rulings: NO_RULINGS,
          clocks: NO_CLOCKS,
        });
      }
    };
    read(log.slice(0, before));
    follower.erase([
      { kind: 'deletion', author: ada.key, message: message.id },
      { kind: 'deletion', author: ben.key, message: message.id },
      { kind: 'deletion', author: ada.key, message: other.id },
    ]);
    read(log.slice(before));
    follower.close();
    expect([...told.values()]).toEqual(['erased', 'text']);
    expect(readFileSync(join(folder, VIEW_FILE)).includes('flowerpot')).toBe(false);
  },
);
