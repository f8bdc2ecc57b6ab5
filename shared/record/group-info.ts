/** The rules for the group info: pins, description and picture. */
import type { ValueOf } from './declaration.ts';
import { DESCRIPTION_LENGTH_MAX } from './group-info-limits.ts';
import type { GROUP_INFO, MEMBER_PICTURE } from './record-types.ts';

/** The file of a member's or a group's picture. */
export type PictureFile = NonNullable<ValueOf<typeof MEMBER_PICTURE>['picture']>;

/** A change of the group info. {@link isInfoChangePermitted} says who may make it. */
export type InfoChange = ValueOf<typeof GROUP_INFO>;

/** `asAdmin`: the record has the admin-only type, and its author is an admin. */
export function isInfoChangePermitted(
  { verb }: InfoChange,
  asAdmin: boolean,
  isRestricted: boolean,
): boolean {
  return asAdmin || (!isRestricted && verb !== 'restrict');
}

/** Null for a valid description. Line feeds and tabs are its only control characters. */
export function descriptionProblem(text: string): 'too-long' | 'invalid' | null {
  if (text.length > 2 * DESCRIPTION_LENGTH_MAX || Array.from(text).length > DESCRIPTION_LENGTH_MAX)
    return 'too-long';
  return /(?![\n\t])\p{Cc}|\p{Surrogate}/u.test(text) ? 'invalid' : null;
}
