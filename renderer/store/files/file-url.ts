/** Where the page finds the bytes of files: main/app/files/file-protocol.ts answers there. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';

/** Pictures stand still and are not too large for a row, unless the page asks for others. */
type Wish = 'large' | 'moving';

/** Where the app has the file of a message for the page. */
export function addressOf(
  group: GroupRef | null,
  message: MessageId,
  wishes: readonly Wish[] = [],
): string {
  const address = `lockstep-app://files/${group}/${message}`;
  return wishes.length === 0 ? address : `${address}?${wishes.join('&')}`;
}

/** The message whose file has this address; null for all other addresses. */
export function messageAt(group: GroupRef | null, address: string): MessageId | null {
  const start = addressOf(group, '');
  return address.startsWith(start) ? address.slice(start.length) : null;
}
