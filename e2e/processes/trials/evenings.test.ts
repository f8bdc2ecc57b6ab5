/** Any members who are online together can exchange messages. evenings.ts generates more such scenarios. */
import { expect, test } from 'vitest';
import { comeBack, quit, talk } from '../evening.ts';
import { plain, trial } from '../trial.ts';

test('three quit one after the other; the first two meet in the morning, then the third comes', async () => {
  await trial({ ids: [1, 2, 3], wiring: plain }, async (group) => {
    await talk(group, [1, 2, 3]);
    for (const id of [1, 2, 3]) await quit(group, id);
    await comeBack(group, [1, 2]);
    await talk(group, [1, 2]);
    await comeBack(group, [3]);
    expect(await group.atRest()).toEqual([]);
  });
});
