/** Reads the operating system's account name. */
import { userInfo } from 'node:os';
import { MEMBER_NAME_LENGTH_MAX } from '../../shared/model.ts';

/** The user's login name; empty if there is none, or if it is too long for a member name. */
export function accountName(): string {
  try {
    const name = userInfo().username;
    return name.length <= MEMBER_NAME_LENGTH_MAX ? name : '';
  } catch {
    // An account without an entry in the user database, as in some containers.
    return '';
  }
}
