import { expect, test } from 'vitest';
import { PLACE, photoOf } from '../../../shared/files/testing/photo.ts';
import { latin1Bytes } from '../../../shared/files/bytes.ts';
import { heif, tiff } from '../../../shared/files/testing/samples.ts';
import { bodyOf, probeAttachment } from './file-metadata.ts';

test.each([
  ['an ordinary one', photoOf(4_000, 3_000)],
  ['one with 200 megapixels', photoOf(16_320, 12_240)],
  ['a portrait, with how far away everything was', photoOf(4_000, 3_000, 5)],
])('location metadata is stripped from a photo: %s', async (_, bytes) => {
  const photo = new File([bytes], 'IMG_2041.jpg', { type: 'image/jpeg' });
  const body = await bodyOf(photo);
  const sent = new TextDecoder('latin1').decode(await body.arrayBuffer());
  expect(sent).not.toContain(PLACE);
  expect(sent.startsWith('ÿØ')).toBe(true);
});

test('other files are sent as they are', async () => {
  const file = new File([PLACE], 'notes.txt');
  expect(await bodyOf(file)).toBe(file);
});

test.each([
  ['a HEIC photo that can’t be converted', heif(), 'stripped'],
  ['a raw file', tiff(50706), 'kept'],
  ['a text', PLACE, 'none'],
])(
  'the content, not the file name, decides how metadata is handled: %s',
  async (_, content, metadata) => {
    const file = new File([latin1Bytes(content) as BlobPart], 'IMG_2041.JPG');
    expect(await probeAttachment(file)).toMatchObject({ media: 'file', name: file.name, metadata });
    expect((await (await bodyOf(file)).text()).includes(PLACE)).toBe(metadata !== 'stripped');
  },
);
