/** The text of a row about a change of the group info: “Ann pinned a message”. Pure. */
import type { InfoChange } from '../record/group-info.ts';
import { t } from './texts.ts';

export function describeInfoChange(change: InfoChange, who: string): string {
  const { rows } = t.groupInfo;
  switch (change.verb) {
    case 'pin':
    case 'unpin':
      return rows[change.verb](who);
    case 'describe':
      return change.text === '' ? rows.removeDescription(who) : rows.describe(who);
    case 'picture':
      return change.picture === null ? rows.removePicture(who) : rows.picture(who);
    case 'restrict':
      return change.isOn ? rows.restrict(who) : rows.open(who);
  }
}
