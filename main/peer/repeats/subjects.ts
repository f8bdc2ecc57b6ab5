/** The subjects on which the last record in the log wins (shared/recovery/overruled.ts), and the records that decide them. */
import type { PersonKey } from '../../../shared/model.ts';
import type { InfoChange } from '../../../shared/record/group-info.ts';
import { type ListRef } from '../../../shared/record/list.ts';
import type { Payload } from '../../../shared/record/payload.ts';

/** An announcement topic takes a `close` and an `announce`, so each has a subject by which it is repeated. */
const TOPIC_SUBJECTS = {
  open: [],
  rename: ['name'],
  close: ['state', 'writers'],
  reopen: ['state', 'writers'],
  announce: ['writers'],
} as const;

/** The subject of the option that a person has picked last. It matters only on a single-choice list. */
export function choiceSubjectOf(list: ListRef, person: PersonKey): string {
  return `choice ${nameOf(list)} ${person}`;
}

function nameOf({ message, occurrence }: ListRef): string {
  return occurrence === undefined ? message : `${message}/${occurrence}`;
}

/** The subjects that a record of this person decides; none for a record that only adds, or that nothing can undo. */
export function subjectsOf(payload: Payload, author: PersonKey): readonly string[] {
  const { kind } = payload;
  switch (kind) {
    case 'group-name':
    case 'mailbox':
    case 'file-servers':
    case 'reach':
    case 'lifetime':
    case 'browsers':
    case 'invite-restriction':
      return [kind];
    case 'member-name':
    case 'member-picture':
      return [`${kind} ${author}`];
    case 'appointment':
      return [`${kind} ${payload.who}`];
    case 'hiding':
    case 'move':
      return [`${kind} ${payload.message}`];
    case 'schedule':
      return [`${kind} ${nameOf(payload)}`];
    case 'edit':
      return [`${kind} ${payload.message} ${author}`];
    case 'reaction':
      return [`${kind} ${payload.message} ${payload.emoji} ${author}`];
    case 'pick': {
      const option = `${kind} ${nameOf(payload)} ${payload.option} ${author}`;
      return payload.isOn ? [option, choiceSubjectOf(payload, author)] : [option];
    }
    case 'group-info':
      return [infoSubjectOf(payload.change)];
    case 'topic':
      return TOPIC_SUBJECTS[payload.verb].map((subject) => `topic ${payload.topic} ${subject}`);
    default:
      return [];
  }
}

function infoSubjectOf(change: InfoChange): string {
  if (change.verb === 'adopt') return 'describe';
  return 'message' in change ? `pin ${change.message}` : change.verb;
}
