/** *Stay out*, as one device passes it to another. The group's settings hold it: main/peer/reach/README.md has the rules. */
import type { GroupSettings } from '../../groups/settings/settings-schema.ts';

/** The `stayedOutAt` of a restored device that stays out only until it has read whether the user does. Any real no is later. */
export const UNKNOWN_CHOICE_AT = 0;

/** When the user chose to stay out; undefined if they take part. */
export function stayedOutAtOf(settings: GroupSettings | null): number | undefined {
  const at = settings?.staysOut === true ? settings.stayedOutAt : undefined;
  return at === UNKNOWN_CHOICE_AT ? undefined : at;
}
