/** Photos as a window sends them. */
import { REDUCED_BYTES_MAX, THUMBNAIL_BYTES_MAX } from '../../../../../shared/files/attachment.ts';
import { webpOfSize } from '../../../../../shared/files/testing/samples.ts';
import type { MessageId } from '../../../../../shared/model.ts';
import { must } from '../../../../../shared/util/assert.ts';
import type { Peer } from '../../../assembly/peer.ts';
import { valueOf } from '../../../testing/peers.ts';

/** By default the reduced picture is as large as allowed, and its bytes repeat the caption. */
export async function sendPhoto(
  peer: Peer,
  text: string,
  reducedPicture = webpOfSize(1024, 768, REDUCED_BYTES_MAX, text),
): Promise<MessageId> {
  const intake = must(await peer.files.startImport(), 'the group is open');
  await intake.add(Buffer.from(text));
  const thumbnail = webpOfSize(256, 192, THUMBNAIL_BYTES_MAX);
  const facts = {
    media: 'picture',
    width: 4000,
    height: 3000,
    name: `${text}.jpg`,
    thumbnail,
  } as const;
  const file = { ...facts, size: intake.size, digest: await intake.end() };
  return valueOf(await peer.messages.sendFile(file, { text, reducedPicture }));
}
