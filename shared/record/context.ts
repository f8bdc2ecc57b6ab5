/** Selects the earlier records that a peer without the history needs in order to display the newest messages and participate. */
import type { PeerKey } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { payloadOf } from './payload.ts';
import { hasTrait } from './record-types.ts';
import { recordTypeOf } from './record.ts';

/**
 * What the records are selected for. A `welcome` needs more of them: a peer admitted by mail may have nothing else for
 * a long time, whereas a peer in `catch-up` soon gets the whole log.
 */
export type SelectionPurpose = 'catch-up' | 'welcome';

/** The record's deduplication key: a later record with the same key replaces an earlier one. Null if the record is not needed. */
export function compactionKeyOf(record: Message, use: SelectionPurpose): string | null {
  if (!hasTrait(recordTypeOf(record.body), use)) return null;
  const { kind } = payloadOf(record.body);
  if (kind === 'opaque') return null;
  if (kind === 'group-name') return 'group name';
  if (kind === 'member-name' || kind === 'departure') return `name ${record.author}`;
  return kind === 'mailbox-key' ? `key ${subjectOf(record)}` : record.id;
}

/** The member that an admission, a name or a key is about; null for other records. */
export function subjectOf({ author, body }: Message): PeerKey | null {
  const payload = payloadOf(body);
  if (payload.kind === 'admission') return payload.joiner;
  if (payload.kind === 'mailbox-key') return payload.keys?.member.key ?? author;
  return payload.kind === 'member-name' ? author : null;
}
