/**
 * What somebody says with a record. It keeps this shape from the log to the page; only the JSON interface gives programs
 * other fields (main/cli/json/json-interface.ts). Decoding is strict: a record that does not hold to its type says nothing
 * that this version can show, on every screen alike.
 */
import type { Features } from '../features.ts';
import {
  type Edit,
  type Hiding,
  type MessageId,
  type InviteKey,
  type PersonKey,
  personOf,
  type Reaction,
  type TopicId,
  type WaitingMessage,
} from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { decodeUtf8 } from '../protocol/wire/utf8.ts';
import {
  type Admission,
  type Appointment,
  decodeAdmission,
  decodeAppointment,
  decodeInvite,
  decodeKey,
  type MadeInvite,
} from './membership.ts';
import {
  decodeEdit,
  decodeFeatures,
  decodeFile,
  decodeHiding,
  decodeLinkPreview,
  decodeList,
  decodeReaction,
  decodeText,
  nameIn,
  type Text,
} from './contents.ts';
import type { AddedPreview } from './link-preview.ts';
import {
  type AddedOption,
  type Closing,
  decodeClosing,
  decodeOption,
  decodePick,
  type OptionPick,
} from './list.ts';
import {
  ADMIN_CLOSING,
  ADMIN_MOVE,
  ADMISSION,
  APPOINTMENT,
  CLOSING,
  decodeRecord,
  deletedBy,
  DELETION,
  DEPARTURE,
  EDIT,
  FEATURES,
  FILE,
  FILING,
  GROUP_NAME,
  HIDING,
  INVITE,
  isAct,
  isChange,
  isErased,
  LINK_PREVIEW,
  LIST,
  MEMBER_NAME,
  MOVE,
  OPTION,
  PICK,
  REACTION,
  REFERRING_TEXT,
  REMOVAL,
  REVOCATION,
  TEXT,
  TOPIC,
} from './record.ts';
import {
  decodeFiling,
  decodeMove,
  decodeTopicAct,
  type Filing,
  type Move,
  type TopicAct,
} from './topic.ts';

export type Payload =
  | ({
      readonly kind: 'text';
      /** The author has not signed it: somebody else may have written it in that name. */
      readonly isUnsigned?: true;
    } & Text)
  /** Another text for an earlier message, if both have the same author. */
  | ({ readonly kind: 'edit' } & Edit)
  | ({ readonly kind: 'reaction' } & Reaction)
  /** A preview for a link in an earlier message, if both have the same author. */
  | ({ readonly kind: 'link-preview' } & AddedPreview)
  | ({ readonly kind: 'pick' } & OptionPick)
  /** One more option for a list, if both have the same author. */
  | ({ readonly kind: 'option' } & AddedOption)
  /** Closes a list of the same author, or any list if an admin says it. */
  | ({ readonly kind: 'closing'; readonly asAdmin: boolean } & Closing)
  | ({ readonly kind: 'filing' } & Filing)
  /** Moves a message of the same author, or any message if an admin says it. */
  | ({ readonly kind: 'move'; readonly asAdmin: boolean } & Move)
  | ({ readonly kind: 'topic' } & TopicAct)
  /** Its author has deleted it: its content is gone from every disk. */
  | { readonly kind: 'erased' }
  /** Deletes that earlier record, if both have the same author. */
  | { readonly kind: 'deletion'; readonly message: MessageId }
  /** Hides that earlier message, or shows it again, if the author is an admin. */
  | ({ readonly kind: 'hiding' } & Hiding)
  /** From here on the group is called this. */
  | { readonly kind: 'group-name'; readonly name: string }
  /** From here on its author is called this. */
  | { readonly kind: 'member-name'; readonly name: string }
  /** Its author has left the group for good. */
  | { readonly kind: 'departure' }
  /** Its author has made an invite. */
  | ({ readonly kind: 'invite' } & MadeInvite)
  /** Its author lets somebody in. */
  | ({ readonly kind: 'admission' } & Admission)
  /** The invite with this key counts no longer. */
  | { readonly kind: 'revocation'; readonly invite: InviteKey }
  /** They belong to the group no longer. */
  | { readonly kind: 'removal'; readonly who: PersonKey }
  | ({ readonly kind: 'appointment' } & Appointment)
  /** From here on its author's app can read this. */
  | { readonly kind: 'features'; readonly features: Features }
  /** Only a newer version can show it. */
  | { readonly kind: 'unknown' }
  /** A change or an act that counts for nothing here: only a newer version knows it, or its author has not signed it. */
  | { readonly kind: 'void' };

const UNKNOWN = { kind: 'unknown' } as const;
const VOID = { kind: 'void' } as const;

/** Whether its author has signed a message. */
export type IsSigned = (message: Message) => boolean;

/**
 * What a message says. Nobody can delete, name or react in somebody else's name. A text stays in any case, but it says
 * whether its author has signed it.
 */
export function saidBy(message: Message, isSigned: IsSigned): Payload {
  const said = payloadOf(message.body);
  if (said.kind === 'erased' || said.kind === 'unknown' || isSigned(message)) return said;
  return said.kind === 'text' ? { ...said, isUnsigned: true } : VOID;
}

/** A message that is not final, as it is told. */
export function waitingOf(message: Message, n: number | null, isSigned: IsSigned): WaitingMessage {
  const { author, id, sentAt } = message;
  return { id, author: personOf(author), sentAt, said: saidBy(message, isSigned), n };
}

/** What the body of a message says, whoever has signed it. */
export function payloadOf(bytes: Uint8Array): Payload {
  const said = saidInRecord(bytes);
  const isRead = said.kind !== 'unknown' && said.kind !== 'erased';
  return isRead || !(isAct(bytes) || isChange(bytes)) ? said : VOID;
}

function saidInRecord(bytes: Uint8Array): Payload {
  const record = decodeRecord(bytes);
  if (record === null) return UNKNOWN;
  if (isErased(bytes)) return { kind: 'erased' };
  const { content, type } = record;
  switch (type) {
    case TEXT: {
      const text = decodeUtf8(content);
      return text === null ? UNKNOWN : { kind: 'text', text };
    }
    case REFERRING_TEXT:
      return as('text', decodeText(content));
    case FILE:
      return as('text', decodeFile(content));
    case LIST:
      return as('text', decodeList(content));
    case EDIT:
      return as('edit', decodeEdit(content));
    case REACTION:
      return as('reaction', decodeReaction(content));
    case LINK_PREVIEW:
      return as('link-preview', decodeLinkPreview(content));
    case DELETION: {
      const message = deletedBy(bytes);
      return message === null ? UNKNOWN : { kind: 'deletion', message };
    }
    case GROUP_NAME:
    case MEMBER_NAME: {
      const name = nameIn(content);
      if (name === null) return UNKNOWN;
      return { kind: type === GROUP_NAME ? 'group-name' : 'member-name', name };
    }
    case DEPARTURE:
      return content.length === 0 ? { kind: 'departure' } : UNKNOWN;
    case INVITE:
      return as('invite', decodeInvite(content));
    case ADMISSION:
      return as('admission', decodeAdmission(content));
    case REVOCATION: {
      const invite = decodeKey(content);
      return invite === null ? UNKNOWN : { kind: 'revocation', invite };
    }
    case REMOVAL: {
      const who = decodeKey(content);
      return who === null ? UNKNOWN : { kind: 'removal', who };
    }
    case APPOINTMENT:
      return as('appointment', decodeAppointment(content));
    case HIDING:
      return as('hiding', decodeHiding(content));
    case FEATURES: {
      const features = decodeFeatures(content);
      return features === null ? UNKNOWN : { kind: 'features', features };
    }
    default:
      return saidOfListOrTopic(type, content);
  }
}

function saidOfListOrTopic(type: number, content: Uint8Array): Payload {
  const asAdmin = type === ADMIN_CLOSING || type === ADMIN_MOVE;
  switch (type) {
    case PICK:
      return as('pick', decodePick(content));
    case OPTION:
      return as('option', decodeOption(content));
    case CLOSING:
    case ADMIN_CLOSING: {
      const closing = decodeClosing(content);
      return as('closing', closing && { ...closing, asAdmin });
    }
    case FILING:
      return as('filing', decodeFiling(content));
    case MOVE:
    case ADMIN_MOVE: {
      const move = decodeMove(content);
      return as('move', move && { ...move, asAdmin });
    }
    case TOPIC:
      return as('topic', decodeTopicAct(content));
    default:
      return UNKNOWN;
  }
}

/** The topic that a record names for the author's next one; null for all records that are no filings. */
export function filingIn(body: Uint8Array): TopicId | null {
  const said = body[0] === FILING ? payloadOf(body) : null;
  return said?.kind === 'filing' ? said.topic : null;
}

function as<Kind extends string, Content extends object>(
  kind: Kind,
  content: Content | null,
): ({ readonly kind: Kind } & Content) | typeof UNKNOWN {
  return content === null ? UNKNOWN : { kind, ...content };
}
