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
  const tag = invitePreviewTagOf(valueOf(parseInvite(invite)).bearerInvite);
  const posts = () => world.events.filter(({ tags }) => tags.flat().includes(tag)).length;
  const pin = async (text) => {
    const message = await finalAt(host, host.messages.sendText({ text }));
    await finalAt(host, host.info.pinMessage({ message, isOn: true }));
    return message;
  };
  return { ada, host, invite, pin, posts, world };
}

test('she sees the description, the pins and the founder’s texts as they last read, until she is in', async () => {
  const { ada, host, invite: inviteLink, pin, world } = await choir();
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
  let guest = await mia.start({ inviteLink });
  const sees = () =>
    expect(guest.status().mailbox?.teaser).toEqual({
      description: 'We sing',
      pins,
      intro: {
        name: 'Ada',
        colour: expect.any(Number),
        isWhole: true,
        texts: ['not pinned', 'At 7', 'Bring a pencil'].map((text) => ({
          text,
          sentAt: expect.any(Number),
        })),
      },
    });
  await until(sees);
  await guest.stop();
  guest = await mia.start({ inviteLink });
  await until(sees);

  await ada.start();
  await until(() => expect(guest.status().description?.text).toBe('We sing'));
  await until(() => expect(guest.status().mailbox).not.toHaveProperty('teaser'));
});

test('she sees no unpinned message from after the first admission, and a later invite has no intro', async () => {
  const world = await World.create();
  const host = await world.person(2, 'Ada').startAndRead();
  await finalAt(host, host.info.setGroupDescription({ text: 'We sing' }));
  await finalAt(host, host.messages.sendText({ text: 'Welcome' }));
  const newInvite = async () =>
    valueOf(await host.membership.makeInvite({ until: 0, uses: 0 })).link;
  const first = await newInvite();
  const ben = await world.person(1, 'Ben').start({ inviteLink: first });
  await until(() => expect(ben.status().mailbox?.state).toBe('on'));
  await finalAt(ben, ben.messages.sendText({ text: 'Private' }));
  await finalAt(host, host.messages.sendText({ text: 'Private too' }));
  const later = await newInvite();
  await quit(ben);
  await quit(host);

  const previewOf = async (inviteLink, id) => {
    const guest = await world.person(id, 'Mia').startAndRead({ inviteLink });
    await until(() => expect(guest.status().mailbox?.teaser).toBeDefined());
    return guest.status().mailbox.teaser;
  };
  expect((await previewOf(first, 3)).intro).toMatchObject({
    isWhole: false,
    texts: [{ text: 'Welcome' }],
  });
  expect(await previewOf(later, 4)).toEqual({ description: 'We sing', pins: [] });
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
  const { key } = valueOf(parseInvite(invite)).bearerInvite.invite;
  await finalAt(back, back.membership.revokeInvite({ inviteKey: key }));
  await finalAt(back, back.info.setGroupDescription({ text: 'Secret' }));
  await quit(back);
  expect(posts()).toBe(2);
});
