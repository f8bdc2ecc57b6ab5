/** What a guest sees of a group while no member is online to admit her. */
import { parseInvite } from '../../keys/invite.ts';
import { finalAt, linkOf, until, valueOf } from '../../testing/peers.ts';
import { invitePreviewTagOf } from '../invite-preview/sealed-preview.ts';
import { DAY_MS, letPass, quit, World } from './testing/world.ts';
import { expect, test } from 'vitest';

async function choir() {
  const world = await World.create();
  const ada = world.person(2, 'Ada');
  const host = await ada.startAndRead();
  const invite = await linkOf(host);
  const tag = invitePreviewTagOf(valueOf(parseInvite(invite)).ticket);
  const posts = () => world.events.filter(({ tags }) => tags.flat().includes(tag)).length;
  const pin = async (text) => {
    const message = await finalAt(host, host.messages.sendText({ text }));
    await finalAt(host, host.info.pinMessage({ message, isOn: true }));
    return message;
  };
  return { ada, host, invite, pin, posts, world };
}

test('she sees the description and the pins as they last read, until she is in', async () => {
  const { ada, host, invite, pin, world } = await choir();
  await finalAt(host, host.info.setGroupDescription({ text: 'We sing' }));
  await finalAt(host, host.messages.sendText({ text: 'not pinned' }));
  const [time, deleted, hidden] = [await pin('At 6'), await pin('Oops'), await pin('Rude')];
  await pin('Bring a pencil');
  await finalAt(host, host.messages.deleteMessage({ message: deleted }));
  await finalAt(host, host.messages.hideMessage({ message: hidden, isHidden: true }));
  await finalAt(host, host.messages.editMessage({ message: time, text: 'At 7' }));
  await quit(host);

  const pins = ['Bring a pencil', 'At 7'].map((text) => ({ author: 'Ada', text }));
  const mia = world.person(1, 'Mia');
  let guest = await mia.start({ invite });
  const sees = () =>
    expect(guest.status().mailbox?.teaser).toEqual({ description: 'We sing', pins });
  await until(sees);
  await guest.stop();
  guest = await mia.start({ invite });
  await until(sees);

  await ada.start();
  await until(() => expect(guest.status().description?.text).toBe('We sing'));
  await until(() => expect(guest.status().mailbox).not.toHaveProperty('teaser'));
});

test('one is posted for a change and after two days, and none for an empty group or a revoked invite', async () => {
  const { ada, host, invite, pin, posts } = await choir();
  await host.mailbox.flush();
  expect(posts()).toBe(0);
  await pin('At 6');
  await until(() => expect(posts()).toBe(1));
  await quit(host);
  await quit(await ada.startAndRead());
  expect(posts()).toBe(1);

  letPass(3 * DAY_MS);
  const back = await ada.startAndRead();
  await until(() => expect(posts()).toBe(2));
  const { key } = valueOf(parseInvite(invite)).ticket.invite;
  await finalAt(back, back.membership.revokeInvite({ invite: key }));
  await finalAt(back, back.info.setGroupDescription({ text: 'Secret' }));
  await quit(back);
  expect(posts()).toBe(2);
});
