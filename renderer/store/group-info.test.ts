import { expect, test } from 'vitest';
import { FEATURE } from '../../shared/features.ts';
import { t } from '../../shared/i18n/texts.ts';
import { keyOf, status } from '../testing/samples.ts';
import { namesWithOlderApps } from './group-info.ts';

test('the user is not named among the members with older apps, but their other device is', () => {
  const [ann, ben, third] = status().members;
  const namesAmong = (...members) => namesWithOlderApps(status({ members }), FEATURE.groupInfo);
  expect(namesAmong(ann, ben)).toEqual([ben.name]);
  expect(namesAmong(ann, ben, { ...third, person: keyOf(1) })).toEqual([
    t.status.ownDevice,
    ben.name,
  ]);
});
