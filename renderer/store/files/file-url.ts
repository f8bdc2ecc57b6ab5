/** URLs through which the renderer loads attachments. main/app/files/file-protocol.ts serves them. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';

/**
 * By default, a picture is served only if it is small enough for a row, and an animation as its first frame. `large` raises the pixel
 * limit, `moving` serves the whole animation, and `avatar` requires a valid member or group picture.
 */
type UrlFlag = 'large' | 'moving' | 'avatar';

export function attachmentUrl(
  group: GroupRef | null,
  messageId: MessageId,
  flags: readonly UrlFlag[] = [],
): string {
  const address = `lockstep-app://files/${group}/${messageId}`;
  return flags.length === 0 ? address : `${address}?${flags.join('&')}`;
}

/** The message whose file has this URL; null for any other URL. */
export function messageOfAttachmentUrl(group: GroupRef | null, address: string): MessageId | null {
  const start = attachmentUrl(group, '');
  return address.startsWith(start) ? address.slice(start.length) : null;
}
