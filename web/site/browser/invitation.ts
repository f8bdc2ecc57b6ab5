/** Fills the invitation page from the URL fragment, which is never sent to a server. */
import { isIphoneTab } from '../../../renderer/browser-kind.ts';
import { preferredColourOf } from '../../../renderer/store/colours.ts';
import { hasJoined, trackAccepted } from '../../../renderer/store/site-storage.ts';
import { initialsOf } from '../../../renderer/text/initials.ts';
import { addressScopeOf } from '../../../renderer/text/address-scope.ts';
import { must } from '../../../shared/util/assert.ts';
import { inviteIn } from '../../../shared/invites/join-text.ts';
import type { InviteLinkFields } from '../../../shared/invites/link.ts';
import { invitingPersonOf } from '../../../shared/mailbox/server-member.ts';
import { MEMBER_NAME_LENGTH_MAX } from '../../../shared/model.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { readInviteTerms } from '../../../shared/invites/terms.ts';
import { bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';

export function showInvitation(isOnPhone: boolean): void {
  // Another invitation may be opened in the same tab.
  addEventListener('hashchange', () => location.reload());
  const other = find('#other-language');
  other.setAttribute('href', `${other.getAttribute('href')}${location.hash}`);
  const invite = inviteIn(location.hash);
  if (invite === null || invite.seeds.length + invite.relays.length === 0)
    return showUnusable('#damaged', isOnPhone);
  if (hasJoined(invite.groupId)) {
    document.body.hidden = true;
    openChat(invite);
    return;
  }
  showInviterHint(sanitizeLine(invitingPersonOf(invite)));
  if (hasExpired(invite, Date.now())) return showUnusable('#expired', isOnPhone);
  showGroupAvatar(invite);
  // The site's browser peer reaches a group only through its mailbox.
  const isByMailbox = invite.relays.length > 0;
  find('#only-near').hidden = isByMailbox || addressScopeOf(invite.seeds) !== 'network';
  const title = find('#invited-title');
  const { both = '', by = '', group = '' } = title.dataset;
  title.textContent = titleFor(invite, { title: title.innerText, both, by, group });
  if (isByMailbox) offerBrowser(invite);
  if (!isOnPhone) offerToOpen(invite.link);
  else if (isByMailbox) find('#steps').hidden = true;
  else offerToSend();
}

/** Says why the invitation can't be used. A computer is still offered the download. */
function showUnusable(reason: '#damaged' | '#expired', isOnPhone: boolean): void {
  document.documentElement.dataset['invitation'] = 'unusable';
  find('#invited').hidden = true;
  find('#steps').hidden = isOnPhone;
  find(reason).hidden = false;
}

/** An encoded invite begins with its maker's key and its terms (main/peer/keys/invite.ts). */
export function hasExpired(
  { encodedInvite }: Pick<InviteLinkFields, 'encodedInvite'>,
  now: number,
): boolean {
  const reader = new ByteReader(bytesOfBase64Url(encodedInvite));
  reader.key();
  const { until } = readInviteTerms(reader);
  return until !== 0 && until < now;
}

/** Replaces this page in the history, since going back to it would only lead here again. */
function openChat({ link }: InviteLinkFields): void {
  location.replace(`${find('#in-browser').dataset['chat']}#${link}`);
}

/** Shows the form for joining in the browser. The browser peer tests its storage first, and asks for confirmation if little is available. */
function offerBrowser(invite: InviteLinkFields): void {
  const form = find('#in-browser');
  const field = find('#name') as HTMLInputElement;
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const name = field.value.trim();
    const isTooLong = name.length > MEMBER_NAME_LENGTH_MAX;
    if (name !== '' && !isTooLong) {
      trackAccepted(invite.encodedInvite, name);
      openChat(invite);
      return;
    }
    const error = find('#name-error');
    error.textContent = error.dataset[isTooLong ? 'long' : 'missing'] ?? '';
    field.focus();
  });
  field.addEventListener('input', () => find('#name-error').replaceChildren());
  find('#on-iphone').hidden = !isIphoneTab;
  for (const link of ['#to-home-screen', '#to-restore'])
    find(link).setAttribute('href', `${form.dataset['chat']}#${invite.link}`);
  find('.join-row button').classList.toggle('button-primary', !isIphoneTab);
  form.hidden = false;
}

/** Shows the group's avatar as the app's group list will. */
function showGroupAvatar({ groupId, groupName }: InviteLinkFields): void {
  const id = Array.from(bytesOfBase64Url(groupId), (byte) =>
    byte.toString(16).padStart(2, '0'),
  ).join('');
  const face = find('#face');
  face.textContent = initialsOf(sanitizeLine(groupName), 2);
  face.style.setProperty('--face', `var(--face-${preferredColourOf(id)})`);
  face.hidden = face.textContent === '';
}

function showInviterHint(by: string): void {
  if (by === '') return;
  for (const line of document.querySelectorAll<HTMLElement>('.unsure, #expired p')) {
    line.textContent = (line.dataset['words'] ?? '').replace('{by}', () => by);
    line.hidden = false;
  }
}

/** The title with the inviter's and the group's name, if the link has them. Both are untrusted text. */
export function titleFor(
  link: Pick<InviteLinkFields, 'groupName' | 'inviterName' | 'relays'>,
  words: {
    readonly title: string;
    readonly by: string;
    readonly group: string;
    readonly both: string;
  },
): string {
  const names = { by: sanitizeLine(invitingPersonOf(link)), group: sanitizeLine(link.groupName) };
  const withBy = names.group === '' ? words.by : words.both;
  const withoutBy = names.group === '' ? words.title : words.group;
  const sentence = names.by === '' ? withoutBy : withBy;
  return sentence.replaceAll(/\{(by|group)\}/g, (_, who: keyof typeof names) => names[who]);
}

function offerToOpen(link: string): void {
  find('#open').setAttribute('href', link);
  const copied = find('#copied');
  find('#copy').addEventListener('click', () => {
    void copy(link).then((isCopied) => {
      copied.textContent = copied.dataset[isCopied ? 'done' : 'failed'] ?? '';
      if (!isCopied) showLink(link);
    });
  });
  // At its first start, Lockstep looks for an invitation on the clipboard.
  const words = find('#open-words');
  for (const download of document.querySelectorAll('.download')) {
    download.addEventListener('click', () => {
      void copy(link).then((isCopied) => {
        if (isCopied) words.textContent = words.dataset['carried'] ?? '';
      });
    });
  }
}

/** Fallback for browsers that cannot write to the clipboard. */
function showLink(link: string): void {
  const field = find('#link');
  field.textContent = link;
  field.hidden = false;
  getSelection()?.selectAllChildren(field);
}

function offerToSend(): void {
  find('#steps').hidden = true;
  find('#on-phone').hidden = false;
  const sent = find('#sent');
  const url = location.href;
  find('#send').addEventListener('click', () => {
    if ('share' in navigator) {
      // The visitor may cancel the share sheet.
      void navigator.share({ url }).catch(() => undefined);
      return;
    }
    void copy(url).then((isCopied) => {
      sent.textContent = isCopied ? (sent.dataset['done'] ?? '') : url;
    });
  });
}

async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

function find(selector: string): HTMLElement {
  return must(document.querySelector<HTMLElement>(selector), `${selector} in the page`);
}
