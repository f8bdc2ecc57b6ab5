import { t } from '../../../shared/i18n/texts.ts';
import {
  endsGroup,
  type FatalCode,
  type PeerError,
  requiresRejoin,
} from '../../../shared/model.ts';
import { parseInvite } from '../../peer/keys/invite.ts';
import { nameError } from '../../peer/peer-options.ts';
import { rejectionText } from '../error-text.ts';
import { type FormContext, formErrorFor } from './form-errors.ts';
import { expect, test } from 'vitest';

const ada = { id: 5, name: 'Ada', host: '10.9.9.9', port: 6001 };
const bySeed: FormContext = { byInvite: false, withCode: false, isReopening: false };
const byCode: FormContext = { ...bySeed, withCode: true };
const byInvite: FormContext = { ...bySeed, byInvite: true };
const known: FormContext = { ...bySeed, isReopening: true };

function fatal(code: FatalCode, message = 'words of the node'): PeerError {
  return { code, message, fatal: true };
}

/** The peer's error for this invite link. */
function brokenLink(link: string): PeerError {
  const read = parseInvite(link);
  return fatal('BAD_OPTION', read.ok ? 'nothing' : read.error);
}

test.each([
  [fatal('PORT_IN_USE'), bySeed, 'port', '6001'],
  [fatal('ID_TAKEN'), bySeed, 'id', 'number 5'],
  [fatal('NOT_INVITED'), byCode, 'code', 'code is wrong'],
  [fatal('NOT_INVITED'), { ...byCode, mayLackPort: true }, 'code', 'not end in :6001'],
  [fatal('INVITE_USED'), byCode, 'code', 'joined with this code'],
  [fatal('INVITE_USED'), byInvite, 'inviteLink', 'as it is for'],
  [fatal('INVITE_EXPIRED'), byInvite, 'inviteLink', 'is over'],
  [fatal('INVITE_EXPIRED'), byInvite, 'inviteLink', 'a clock is wrong'],
  [
    { ...fatal('INVITE_EXPIRED'), about: '2019-03-15T12:00:00Z' },
    byInvite,
    'inviteLink',
    'March 2019',
  ],
  [fatal('INVITE_REVOKED'), byInvite, 'inviteLink', 'taken back'],
  [fatal('NOT_INVITED'), byInvite, 'inviteLink', 'Ask for a new one'],
  [
    { ...fatal('VERSION'), about: 'Ben', outdated: 'this' },
    byInvite,
    'inviteLink',
    'Your Lockstep',
  ],
  [{ ...fatal('VERSION'), about: 'Ben', outdated: 'other' }, bySeed, 'seed', 'The Lockstep of Ben'],
  [
    fatal('BAD_OPTION', 'cannot listen on 10.9.9.9:6001, as host and port ask: … (EADDRNOTAVAIL)'),
    bySeed,
    'host',
    '10.9.9.9',
  ],
  [
    fatal('BAD_OPTION', 'cannot listen on 10.9.9.9:80, as host and port ask: … (EACCES)'),
    bySeed,
    'port',
    'above 1023',
  ],
  [
    fatal('BAD_OPTION', 'the code is not 13 letters and digits'),
    byCode,
    'code',
    '13 letters and digits',
  ],
  [fatal('BAD_OPTION', '"1.2.3:6001" has no valid host'), bySeed, 'seed', 'An address looks like'],
  [brokenLink(`lockstep://join?group=${'A'.repeat(22)}&invi`), byInvite, 'inviteLink', 'A part of'],
  [brokenLink('https://choir.example'), byInvite, 'inviteLink', 'This is not an invitation'],
  [fatal('BAD_OPTION', 'The data folder x … (EACCES)'), bySeed, null, 'Make it writable'],
  [fatal('BAD_OPTION', 'something else'), bySeed, null, 'something else'],
  [{ ...fatal('BAD_OPTION'), ...nameError('x'.repeat(65)) }, bySeed, null, 'too long. Choose'],
  [{ ...fatal('BAD_OPTION'), ...nameError('a\tb') }, bySeed, null, 'nobody can read'],
  [fatal('DISK'), bySeed, null, 'can’t store any more. Make room'],
  [fatal('NOT_INVITED'), known, null, 'use a link'],
] as const)('%o with %o is shown at %s and says %s', (error, asked, field, words) => {
  const { message, ...rest } = formErrorFor(error, ada, asked, null);
  expect(rest).toEqual({ field, code: error.code });
  expect(message).toContain(words);
});

test('a free port is offered for a port in use, and for nothing else', () => {
  expect(formErrorFor(fatal('PORT_IN_USE'), ada, bySeed, 6007)).toHaveProperty('freePort', 6007);
  expect(formErrorFor(fatal('ID_TAKEN'), ada, bySeed, 6007)).not.toHaveProperty('freePort');
});

test('an incomplete installation is named as the cause, without advice to rejoin', () => {
  const { field, message } = formErrorFor(fatal('INCOMPLETE'), ada, known, null);
  expect([field, requiresRejoin(fatal('INCOMPLETE')), endsGroup(fatal('INCOMPLETE'))]).toEqual([
    null,
    false,
    true,
  ]);
  expect(message).toContain('virus scanner');
});

test('only errors that no field can fix end the group', () => {
  const codes: readonly FatalCode[] = ['PORT_IN_USE', 'ID_TAKEN', 'CORRUPT', 'DATA_IN_USE', 'DISK'];
  expect(codes.filter((code) => endsGroup(fatal(code)))).toEqual([
    'CORRUPT',
    'DATA_IN_USE',
    'DISK',
  ]);
});

test.each([
  ['Ä'.repeat(33), 'too long. Choose'],
  ['a\tb', 'nobody can read'],
])('a new name is refused with the specific reason (%#)', (name, words) => {
  expect(rejectionText({ code: 'BAD_COMMAND', fatal: false, ...nameError(name)! })).toContain(
    words,
  );
});

test('the text for a rejected command follows its reason, not its English message', () => {
  const rejected = { code: 'BAD_COMMAND', message: 'that topic is closed', fatal: false } as const;
  expect(rejectionText(rejected)).toBe(t.errors.notPossible);
  expect(rejectionText({ ...rejected, message: '', reason: 'topic-closed' })).toBe(
    t.topics.isClosed,
  );
});
