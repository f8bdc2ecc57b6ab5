/** Selects the earlier records that a peer without the history needs in order to display the newest messages and participate. */
import type { PeerKey } from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { type Payload, payloadOf } from './payload.ts';
import { INVITE, isControlRecord, recordTypeOf } from './record.ts';

/**
 * What the records are selected for. A `welcome` needs more of them: a peer admitted by mail may have nothing else for
 * a long time, whereas a peer in `catch-up` soon gets the whole log.
 */
export type ContextUse = 'catch-up' | 'welcome';

const NEEDED_IN: Readonly<Record<Payload['kind'], ContextUse | 'both' | null>> = {
  admission: 'both',
  appointment: 'both',
  'group-name': 'both',
  invite: 'both',
  'member-name': 'both',
  removal: 'both',
  retirement: 'both',
  topic: 'both',
  departure: 'welcome',
  'file-servers': 'welcome',
  mailbox: 'welcome',
  'mailbox-key': 'welcome',
  'blob-pointer': null,
  browsers: null,
  checkpoint: null,
  closing: null,
  deletion: null,
  edit: null,
  erased: null,
  features: null,
  'group-info': null,
  hiding: null,
  learner: null,
  'link-preview': null,
  'member-picture': null,
  move: null,
  option: null,
  pick: null,
  reaction: null,
  'reduced-picture': null,
  revocation: null,
  text: null,
  'topic-assignment': null,
  unknown: null,
  opaque: null,
};

/** The record's deduplication key: a later record with the same key replaces an earlier one. Null if the record is not needed. */
export function contextSlotOf(record: Message, use: ContextUse): string | null {
  // Ordinary invites are skipped. Device invites are kept: validating a recovery admission needs the invite's record once its maker
  // is retired.
  if (!isControlRecord(record.body) || recordTypeOf(record.body) === INVITE) return null;
  const { kind } = payloadOf(record.body);
  if (NEEDED_IN[kind] !== 'both' && NEEDED_IN[kind] !== use) return null;
  if (kind === 'group-name') return 'group name';
  if (kind === 'member-name' || kind === 'departure') return `name ${record.author}`;
  return kind === 'mailbox-key' ? `key ${subjectOf(record)}` : record.id;
}

/** The member that an admission, a name or a key is about; null for other records. */
export function subjectOf({ author, body }: Message): PeerKey | null {
  const payload = payloadOf(body);
  if (payload.kind === 'admission') return payload.who;
  if (payload.kind === 'mailbox-key') return payload.keys?.member.key ?? author;
  return payload.kind === 'member-name' ? author : null;
}
