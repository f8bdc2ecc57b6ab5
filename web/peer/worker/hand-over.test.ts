import { createHash } from 'node:crypto';
import { expect, test, vi } from 'vitest';
import { packParcel, unpackParcel } from './hand-over-parcel.ts';
import { handOver } from './hand-over.ts';

function tabWith({ voters = [2], draft = '', isOpen = true }) {
  const steps = [];
  const peer = { status: () => ({ id: 1, voters }), mailbox: { directoryRecords: async () => [] } };
  const options = {
    manager: { leave: vi.fn(async () => steps.push('left')) },
    peers: new Map(isOpen ? [['/data/g', peer]] : []),
    store: { flush: vi.fn(), groups: () => [{ ref: 'g' }], folderOf: (ref) => `/data/${ref}` },
    tree: {
      documents: () => ({ '/data/g/membership': { key: Uint8Array.of(1, 2), draft } }),
      set: () => steps.push('retired'),
      saved: async () => steps.push('saved'),
    },
  };
  return { options, steps };
}

test('the parcel leaves only after the peers have closed and the retirement is on disk', async () => {
  const { options, steps } = tabWith({});
  const { value } = await handOver(options);
  expect(steps).toEqual(['left', 'retired', 'saved']);
  expect((await unpackParcel(value)).documents).toEqual(options.tree.documents());
});

test('the parcel has the settings whose write was still delayed', async () => {
  const { options } = tabWith({});
  const [held, written] = [{ draft: 'typed' }, {}];
  options.store.flush = () => Object.assign(written, held);
  options.manager.leave = async () => Object.assign(held, { readTo: 7 });
  options.tree.documents = () => ({ '/data/settings': { ...written } });
  const { documents } = await unpackParcel((await handOver(options)).value);
  expect(documents).toEqual({ '/data/settings': { draft: 'typed', readTo: 7 } });
});

const noise = createHash('shake256', { outputLength: 60_000 }).digest('base64');

test.each([
  ['has-vote', { voters: [1] }],
  ['not-open', { isOpen: false }],
  ['too-large', { draft: noise }],
])('a tab that refuses with %s goes on', async (error, state) => {
  const { options, steps } = tabWith(state);
  expect([await handOver(options), steps]).toEqual([{ ok: false, error }, []]);
});

test.each([
  ['a path outside the data', { '/retired': '' }],
  ['a path that climbs', { '/data/../retired': '' }],
  ['too much content', { '/data/a': 'x'.repeat(5_000_000) }],
])('a parcel with %s is refused', async (_, documents) => {
  expect(await unpackParcel(await packParcel({ documents, directories: {} }))).toBeNull();
});
