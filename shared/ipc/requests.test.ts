/** Which request arguments pass validation unchanged, and which are refused. */
import { PEER_ID_MAX } from '../model.ts';
import { checkArgs, COPIED_LENGTH_MAX, REQUEST_NAMES, type RequestName } from './requests.ts';
import { LINE_LENGTH_MAX, TEXT_LENGTH_MAX } from './schemas.ts';
import { fieldsOf, validArgs } from './testing/valid-args.ts';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';

const message = '01890a5d-ac96-774b-bcce-b302099a8057';

/** Longer than every text limit of this request. A refusal quotes the text, so the longest is used only where needed. */
function endlessFor(name: RequestName): string {
  const takesDocument = ['copyText', 'saveCalendarFile', 'saveRecoveryFile'].includes(name);
  return 'x'.repeat((takesDocument ? COPIED_LENGTH_MAX : TEXT_LENGTH_MAX) + 1);
}

describe.each(REQUEST_NAMES)('%s', (name) => {
  const right = validArgs(name);
  const refused = { ok: false, error: expect.stringMatching(new RegExp(`^${name}`)) };

  test('accepts valid arguments and refuses unknown fields', () => {
    expect(checkArgs(name, right)).toEqual({ ok: true, value: right });
    for (const args of [null, undefined, 'x', { ...right, extra: 1 }]) {
      expect(checkArgs(name, args)).toEqual(refused);
    }
  });

  test('refuses a field that is missing, of the wrong type or oversized', () => {
    for (const [field, schema] of Object.entries(fieldsOf(name))) {
      const { [field]: _left, ...others } = right;
      if (!v.is(schema, undefined)) expect(checkArgs(name, others)).toEqual(refused);
      // An empty object is a valid map.
      const object = schema.wrapped?.type === 'record' ? { strange: {} } : {};
      for (const strange of [object, Number.NaN, 1.5, -1, 2 ** 53, endlessFor(name)]) {
        expect(checkArgs(name, { ...right, [field]: strange })).toEqual(refused);
      }
    }
  });
});

test.each<[RequestName, object]>([
  ['startGroup', { id: PEER_ID_MAX, port: 0, groupName: '' }],
  ['joinGroup', { id: null, inviteLink: 'lockstep://join/abc' }],
  ['selectGroup', { group: null }],
  ['sendText', { text: 'x'.repeat(TEXT_LENGTH_MAX), replyTo: message }],
  ['findMessages', { messages: Array.from({ length: 100 }, () => message) }],
  ['loadRows', { from: 999_901, limit: 500 }],
  ['saveDraftTarget', { draftTarget: { kind: 'edit', message, text: 'hi', typed: 'hi!' } }],
])('%s accepts %o', (name, part) => {
  expect(checkArgs(name, { ...validArgs(name), ...part }).ok).toBe(true);
});

test.each<[RequestName, object]>([
  ['getSnapshot', { group: '../keys' }],
  ['getSnapshot', { group: '' }],
  ['startGroup', { id: 0 }],
  ['startGroup', { id: PEER_ID_MAX + 1 }],
  ['startGroup', { port: 65_536 }],
  ['startGroup', { name: 'x'.repeat(LINE_LENGTH_MAX + 1) }],
  ['makeInvite', { uses: 65_536 }],
  ['removeMember', { who: 'AB'.repeat(32) }],
  [
    'confirmSafetyNumber',
    { digits: Array.from({ length: 7 }, () => '12345'), who: 'a'.repeat(64) },
  ],
  // A UUID of a version that message ids do not use.
  ['deleteMessage', { message: '01890a5d-ac96-474b-bcce-b302099a8057' }],
  ['findMessages', { messages: Array.from({ length: 101 }, () => message) }],
  ['loadRows', { limit: 501 }],
  ['search', { limit: 201 }],
  ['saveDraftTarget', { draftTarget: { kind: 'edit', message } }],
  ['saveSettings', { theme: 'pink' }],
  ['saveSettings', { textSize: 1000 }],
])('%s refuses %o, and names the field', (name, part) => {
  const error = expect.stringMatching(new RegExp(`^${name}\\.${Object.keys(part)[0]}`));
  expect(checkArgs(name, { ...validArgs(name), ...part })).toEqual({ ok: false, error });
});
