/** Schemas and checks for fields that several commands share. */
import * as v from 'valibot';
import { MESSAGE_ID, type MessageId } from '../../../../shared/model.ts';
import type { TopicRef } from '../../../peer/commands/topic-commands.ts';
import type { Peer } from '../../../peer/assembly/peer.ts';

/** UTF-8 cannot encode an unpaired surrogate. */
export const LONE_SURROGATE = /\p{Surrogate}/u;
export const ILL_FORMED_TEXT = '"text" is not well-formed Unicode';

export function isMessageIdField(value: unknown): value is MessageId {
  return typeof value === 'string' && MESSAGE_ID.test(value);
}

/**
 * A required string; `error` also applies if the field is missing. Valibot reports a missing key with the enclosing object's
 * message, so the key defaults to null, which fails as a string.
 */
export function stringField(error: string): v.GenericSchema<unknown, string> {
  return v.pipe(v.optional(v.unknown(), null), v.string(error));
}

/** The `on` field, true by default. */
export function onField(
  error = '"on" is true or false',
): v.OptionalSchema<v.BooleanSchema<string>, true> {
  return v.optional(v.boolean(error), true);
}

/** A `topic` field holds a topic's id or its name. */
export function topicRefOf(peer: Peer, topic: string): TopicRef {
  return peer.status().topics?.some(({ id }) => id === topic) === true ? topic : { name: topic };
}

// Error messages for `blockingCommand`, which prefixes them with the field's name.
export const MISSING = 'is missing';
const NO_ID = 'is the id of a message';
export const message = v.pipe(v.string(NO_ID), v.regex(MESSAGE_ID, NO_ID));
export const on = onField('is true or false');
