/** Posts a Nostr event for relays to store, dated after this device's other events so that no reader skips it. */
import type { PostedEvent } from '../../../shared/mailbox/machine.ts';
import { wallNow } from '../../util/clock.ts';
import type { PostRequest, Relays } from '../network/nostr-relays.ts';
import type { MailStore } from './mail-store.ts';

export interface StampedPostDeps {
  readonly relays: Pick<Relays, 'post'>;
  readonly mailStore: Pick<MailStore, 'scheduleSave' | 'machine'>;
}

export async function postStamped(
  { relays, mailStore }: StampedPostDeps,
  request: PostRequest,
): Promise<PostedEvent | null> {
  let createdAt = 0;
  const result = await relays.post({
    ...request,
    build: async () => {
      const outgoing = await request.build();
      createdAt = mailStore.machine.nextEventTime(wallNow());
      return outgoing && { ...outgoing, createdAt };
    },
  });
  if (result === null) return null;
  if (result.storedAt.length > 0) {
    mailStore.machine.onStored(createdAt);
    mailStore.scheduleSave();
  }
  return { ...result, createdAt };
}
