import { until, valueOf } from '../../testing/peers.ts';
import { quit, World } from './testing/world.ts';
import { expect, test } from 'vitest';
import type { Note } from '../../note.ts';

test('a note arrives by mail, without a quorum', async () => {
  const world = await World.create();
  const [ada, ben] = await world.threeVoters();
  const to = [(await ben.keys()).identity.publicKey];
  const writer = await ada.start();
  const id = valueOf(await writer.notes.write('direct', Uint8Array.of(7), { to }));
  await quit(writer);

  const heard: Note[] = [];
  (await ben.start()).notes.subscribe('direct', (note) => heard.push(note));
  await until(() => expect(heard[0]).toMatchObject({ id, seq: null, content: Uint8Array.of(7) }));
});
