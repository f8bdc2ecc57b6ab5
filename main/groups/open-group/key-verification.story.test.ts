/** Shields between whole apps. */
import { expect, test } from 'vitest';
import { personsOf } from '../../../shared/persons.ts';
import { hasShield } from '../../../shared/safety-check.ts';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { linkedApp, TestApp } from '../../user/devices/testing/apps.ts';
import { meet } from '../../user/direct/testing/chats.ts';
import { keyIn, open } from '../../user/people/testing/people.ts';

const checkAt = (app) => app.group('Club').openGroup.verification;

function shieldsAt(app) {
  const [{ comparisons }, { members }] = [app.group('Club').snapshot(), app.status('Club')];
  return personsOf(members).flatMap(({ key, name }) =>
    hasShield(key, comparisons, members) ? name : [],
  );
}

async function club() {
  const apps = await open('Ada', 'Ben', 'Our lawyer');
  await meet('Club', ...apps);
  for (const app of apps) await until(() => expect(app.people('Club')).toHaveLength(3));
  return apps;
}

test('Ben alone gets a shield, and keeps it through a restart, a link and a recovery file', async () => {
  const [ada, ben, lawyer] = await club();
  const { digits, place } = checkAt(ben).getSafetyNumber();
  const who = checkAt(ada).getSafetyNumber().persons[place - 1];
  expect(who).toBe(keyIn(ben, 'Club'));
  expect(checkAt(lawyer).getSafetyNumber().place).not.toBe(place);
  checkAt(ada).confirmSafetyNumber({ digits, who });
  await ada.kill();
  await ada.start();
  await until(() => expect(shieldsAt(ada)).toEqual(['Ben']));

  const phone = await linkedApp('Phone', ben);
  const { text, words } = valueOf(await phone.recovery.makeRecoveryFile());
  await phone.recovery.finishRecoveryFile({ wasSaved: true });
  await phone.untilSettled('Club');
  expect(checkAt(phone).getSafetyNumber()).toMatchObject({ digits, place });
  const restored = await TestApp.open('Restored');
  const saved = { file: Buffer.from(text), words: words.join(' '), retiresOthers: true };
  valueOf(await restored.recovery.restoreFromFile(saved));
  await until(() =>
    expect(ada.status('Club').members.filter(({ retired }) => retired)).toHaveLength(2),
  );
  expect(shieldsAt(ada)).toEqual(['Ben']);
});

test('an outdated number, the user herself and a stranger’s key give no shield', async () => {
  const [ada, ben] = await club();
  const { digits } = checkAt(ada).getSafetyNumber();
  for (const refused of [
    { digits: digits.toReversed(), who: keyIn(ben, 'Club') },
    { digits, who: keyIn(ada, 'Club') },
    { digits, who: '0'.repeat(64) },
  ])
    expect(checkAt(ada).confirmSafetyNumber(refused)).toBeNull();
  expect(shieldsAt(ada)).toEqual([]);
});

test('a stored check that names no partner says that the list was the same, and gives no shield', async () => {
  const [ada] = await club();
  const { hasListCheck, persons } = checkAt(ada).getSafetyNumber();
  ada.store.updateGroupNow(ada.group('Club').ref, { verifiedKeys: persons });
  expect([hasListCheck, checkAt(ada).getSafetyNumber().hasListCheck]).toEqual([false, true]);
  expect(shieldsAt(ada)).toEqual([]);
});
