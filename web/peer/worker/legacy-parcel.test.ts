import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { unpackParcel } from './legacy-parcel.ts';

const parcelOf = (documents) =>
  gzipSync(JSON.stringify({ documents, directories: {} })).toString('base64url');

test('a parcel has bytes as base64url', async () => {
  const { documents } = await unpackParcel(parcelOf({ '/data/g/membership': { bytes: 'AQI' } }));
  expect([...documents['/data/g/membership']]).toEqual([1, 2]);
});

test.each([
  ['a path outside the data', parcelOf({ '/retired': '' })],
  ['a path that climbs', parcelOf({ '/data/../retired': '' })],
  ['too much content', parcelOf({ '/data/a': 'x'.repeat(5_000_000) })],
  ['its end cut off', parcelOf({ '/data/a': 'x' }).slice(0, -8)],
])('a parcel with %s is refused', async (_, parcel) => {
  expect(await unpackParcel(parcel)).toBeNull();
});
