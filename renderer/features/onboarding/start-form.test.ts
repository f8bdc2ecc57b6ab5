/** Tests of the start form's validation and of the requests that it builds. */
import { describe, expect, test } from 'vitest';
import type { FormField, StartView } from '../../../shared/ipc/contract.ts';
import { startView } from '../../testing/samples.ts';
import { defaultStartForm, parseJoinForm, parseStartForm } from './start-form.ts';
import type { StartFormValues, StartMode } from './start-form.ts';

const form: StartFormValues = {
  ...defaultStartForm(startView(), false),
  mode: 'address',
  seed: '10.0.0.1:6001',
};
const identity = { id: null, name: 'Ann', host: '0.0.0.0', port: 6001 };

test('the default values are valid', () => {
  expect(parseStartForm(defaultStartForm(startView(), false))).toEqual({
    ok: true,
    value: { ...identity, groupName: '' },
  });
});

describe('the initial mode', () => {
  const error = (field: FormField) => ({ error: { field, code: 'X', message: 'words' } });
  test.each<readonly [string, Partial<StartView>, StartMode | null]>([
    ['is not chosen yet where there is no group', {}, null],
    ['is an invitation that is there', { inviteLink: 'lockstep://join' }, 'invite'],
    ['is not chosen by an error that belongs to no field', error(null), null],
    ['has the field of an error', error('port'), 'start'],
    ['has the field of an error in a code', error('code'), 'address'],
  ])('%s', (_, start, mode) => {
    expect(defaultStartForm(startView(start), false).mode).toBe(mode);
  });

  test('is creating a group, for a user who already has one', () => {
    expect(defaultStartForm(startView(), true).mode).toBe('start');
    expect(defaultStartForm(startView({ inviteLink: 'lockstep://join' }), true).mode).toBe(
      'invite',
    );
  });
});

describe('identity', () => {
  const cases: readonly (readonly [part: Partial<StartFormValues>, field: string])[] = [
    [{ name: '  ' }, 'name'],
    [{ name: 'ä'.repeat(65) }, 'name'],
    [{ groupName: 'ä'.repeat(33) }, 'groupName'],
    [{ id: '0' }, 'id'],
    [{ id: '2147483648' }, 'id'],
    [{ id: '1.5' }, 'id'],
    [{ id: '-1' }, 'id'],
    [{ host: ' ' }, 'host'],
    [{ port: '65536' }, 'port'],
    [{ port: 'x' }, 'port'],
  ];
  test.each(cases)('refuses %j at its field', (part, field) => {
    expect(parseStartForm({ ...form, ...part })).toMatchObject({ ok: false, error: { field } });
  });

  test('trims surrounding whitespace', () => {
    const typed = { name: ' Ann ', id: ' 4711 ', host: ' 0.0.0.0 ', groupName: ' Lab ' };
    expect(parseStartForm({ ...form, ...typed })).toEqual({
      ok: true,
      value: { ...identity, id: 4711, groupName: 'Lab' },
    });
  });
});

describe('joining', () => {
  test.each([
    '10.0.0.1:6001',
    '3:10.0.0.1:6001',
    'host.example:1',
    '[::1]:6001',
    '7:[fe80::1]:6001',
  ])('accepts the seed %s', (seed) => {
    expect(parseJoinForm({ ...form, seed, code: ' k ' })).toEqual({
      ok: true,
      value: { ...identity, seed, inviteLink: '', code: 'k' },
    });
  });

  test('accepts an address with spaces around dots and colons', () => {
    const read = parseJoinForm({ ...form, seed: ' 10. 0.0.1 : 6001 ' });
    expect(read).toMatchObject({ value: { seed: '10.0.0.1:6001' } });
  });

  test.each(['', 'host:', ':6001', 'a b:1', 'two words', 'x:host:1', 'h:0', 'h:65536'])(
    'refuses the seed %j at its field',
    (seed) => {
      expect(parseJoinForm({ ...form, seed })).toMatchObject({
        ok: false,
        error: { field: 'seed' },
      });
    },
  );

  test('joining by invite requires the link, and ignores seed and code', () => {
    const invited = { ...form, mode: 'invite', code: 'k' } as const;
    expect(parseJoinForm({ ...invited, inviteLink: ' lockstep://x ' })).toEqual({
      ok: true,
      value: { ...identity, seed: '', inviteLink: 'lockstep://x', code: '' },
    });
    expect(parseJoinForm(invited)).toMatchObject({ ok: false, error: { field: 'inviteLink' } });
  });
});
