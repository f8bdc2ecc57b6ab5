/**
 * Invariant checkers for the simulation of persons with several devices. Each throws an error that starts with the name of the
 * violated property.
 */
import { firstDeviceOf, type PeerKey, type PersonKey } from '../../model.ts';
import type { Row } from '../../view/row.ts';
import type { Model } from './model.ts';
import type { Observer } from './observer.ts';

function check(isTrue: boolean, property: string): void {
  if (!isTrue) throw new Error(property);
}

/** Invariants that hold whatever is pending. `consents` maps each key to the devices whose invites it has countersigned. */
export function checkRoster(
  { roster }: Observer,
  consents: ReadonlyMap<PeerKey, readonly PeerKey[]>,
): void {
  const listed = new Set<PeerKey>();
  for (const [key, { admission, person }] of roster.admittedDevices) {
    check(roster.personOf(person) === person, 'persons: two have merged');
    check(
      roster.isPersonAuthorised(person) || !roster.isAuthorised(key),
      'removal: a device has stayed',
    );
    const hasConsented = consents.get(key)?.includes(admission?.invite.maker ?? '') === true;
    const isFirstDevice = firstDeviceOf(person) === key;
    check(isFirstDevice || hasConsented, 'consent: a device was claimed');
    for (const device of isFirstDevice ? roster.unretiredDevicesOf(person) : []) {
      check(
        !listed.has(device) && roster.personOf(device) === person,
        'persons: a device is in two',
      );
      listed.add(device);
    }
  }
  for (const admin of roster.admins) check(roster.isAuthorised(admin), 'admins: one is no member');
}

/** Invariants that hold once the observer has the whole log, whatever is pending. */
export function checkFinalRoster(
  { roster }: Observer,
  model: Model,
  keys: readonly PeerKey[],
): void {
  for (const key of keys) {
    check(roster.finalPersonOf(key) === model.personOf(key), 'agreement: another person');
    check(
      roster.isAuthorisedByFinalLog(key) === model.isAuthorised(key),
      'agreement: another member',
    );
    const person = model.personOf(key);
    check(roster.heirs.get(person) === model.heirs.get(person), 'inheritance: another heir');
  }
}

/** Invariants that hold once everything is final and projected. */
export function checkSettled(observer: Observer, model: Model, keys: readonly PeerKey[]): void {
  const { profiles, roster, rows } = observer;
  checkFinalRoster(observer, model, keys);
  for (const key of keys) {
    const person = model.personOf(key);
    check(roster.personOf(key) === person, 'agreement: a pending record has left a trace');
    const isAdmin = model.isAuthorised(key) && model.admins.has(person);
    check(roster.admins.has(key) === isAdmin, 'admins: the rights are not the person’s');
    check(profiles.nameOf(person) === (model.names.get(person) ?? null), 'names: another name');
  }
  const joined = rows.flatMap((row) => (row.kind === 'joined' ? row.people : []));
  check(joined.join() === model.joined.join(), 'rows: other people have joined');
  const left = rows.flatMap((row) => (row.kind === 'departure' ? row.author : []));
  check(left.join() === model.left.join(), 'rows: other people have left');
  const removals = rows.flatMap((row) =>
    row.kind === 'removal' ? `${row.who} ${row.isInherited && row.replacedBy}` : [],
  );
  check(
    removals.join() === [...model.removed].map((who) => `${who} ${model.heirs.get(who)}`).join(),
    'rows: other removals or heirs',
  );
  for (const row of rows) checkMessage(row, model);
}

function checkMessage(row: Row, model: Model): void {
  const expected = model.messages.get(row.id);
  if (expected === undefined) return;
  check(row.author === expected.author, 'rows: another author');
  check((row.kind === 'text' ? row.text : null) === expected.text, 'edits: another text');
  if (row.kind !== 'text') return;
  check(
    (row.mayBeForged === true) === expected.isFlagged,
    'retirement: a later text is not flagged',
  );
  const options = row.list?.options.map(({ by }) => by) ?? [];
  const areDistinct = (people: readonly PersonKey[]): boolean =>
    new Set(people.map((key) => model.personOf(firstDeviceOf(key)))).size === people.length;
  check(options.every(areDistinct), 'seats: a person has two');
  check(!expected.isSingle || areDistinct(options.flat()), 'votes: one counts twice');
  check(
    options.join(' ') === expected.options.map((by) => [...by]).join(' '),
    'seats: other people',
  );
  check(
    (row.reactions?.[0]?.by ?? []).join() === [...expected.reactors].join(),
    'reactions: other people',
  );
}
