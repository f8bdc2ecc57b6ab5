/** What a link says that people are invited with: where it leads, and the message that it is sent in. */
import { findInvite, type InviteLink } from '../../shared/invites/link.ts';
import { ok } from '../../shared/result.ts';
import { t } from '../../shared/i18n/texts.ts';
import { reachOf } from './reach.ts';

/** Where it leads, each `ID:HOST:PORT`. */
export function seedsIn(link: string): readonly string[] {
  return read(link)?.seeds ?? [];
}

/** Whether it works in its maker's network only. */
export function isNear(link: string): boolean {
  return reachOf(seedsIn(link)) === 'network';
}

/** A bare link tells nobody what to do with it. */
export function invitationWith(link: string): string {
  return t.invite.toSend(read(link)?.name ?? '', link, isNear(link));
}

function read(link: string): InviteLink | null {
  const found = findInvite(link, ok);
  return found.ok ? found.value : null;
}
