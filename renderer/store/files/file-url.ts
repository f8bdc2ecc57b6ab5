/** URLs through which the renderer loads attachments. main/app/files/file-protocol.ts serves them. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';

/** By default only still pictures small enough for a row are served; `large` and `moving` allow others, `avatar` fewer. */
type UrlFlag = 'large' | 'moving' | 'avatar';

/** The URL of a message's file. */
export function attachmentUrl(
  group: GroupRef | null,
  message: MessageId,
  flags: readonly UrlFlag[] = [],
): string {
  const address = `lockstep-app://files/${group}/${message}`;
  return flags.length === 0 ? address : `${address}?${flags.join('&')}`;
}

/** The message whose file has this URL; null for any other URL. */
export function messageOfAttachmentUrl(group: GroupRef | null, address: string): MessageId | null {
  const start = attachmentUrl(group, '');
  return address.startsWith(start) ? address.slice(start.length) : null;
}
