/**
 * Pairing links: `lockstep://link?…`, which the app shows to link another device. One has the fields of an invite link, but
 * leads to a temporary group of two devices, never to a group of people. No app takes it for an invitation.
 */
import { hasDeviceInvite } from './link.ts';

const PAIRING_LINK = /lockstep:\/\/link(?=\/?\?)/i;
const INVITE_START = 'lockstep://join';

export function pairingLinkOf(invite: string): string {
  return invite.replace(INVITE_START, 'lockstep://link');
}

/**
 * Rewrites the pairing link in a text, which may be wrapped, as an invite link for the invite parser. Drops the text
 * before the link; null if there is no link.
 */
export function inviteInPairingLink(text: string): string | null {
  const unwrapped = PAIRING_LINK.test(text) ? text : text.replaceAll(/\s/g, '');
  const start = unwrapped.search(PAIRING_LINK);
  return start === -1 ? null : unwrapped.slice(start).replace(PAIRING_LINK, INVITE_START);
}

/** Whether a text has a pairing link or a device link. Either would make this a device of the person who made the link. */
export function isDeviceOrPairingLink(text: string): boolean {
  return inviteInPairingLink(text) !== null || hasDeviceInvite(text);
}
