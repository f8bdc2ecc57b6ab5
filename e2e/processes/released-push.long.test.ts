/** Phones ring each other through the forwarder, in the group of a released computer. The phones are peers in this process. */
import { expect, onTestFinished, test } from 'vitest';
import { namesAt, quit, urlsOf, World } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { ringsAt, subscriptionOf } from '../../main/peer/push/testing/phones.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { startForwarder } from '../../web/forwarder/testing/start-forwarder.ts';
import { forwardingTransport } from '../../web/peer/page/forwarding-transport.ts';
import { mailOnlyTransport } from '../../web/peer/worker/mail-only-transport.ts';
import { Cluster } from './cluster.ts';
import { mailboxOf, reads } from './fixtures/mailbox.ts';
import { released } from './releases.ts';

test('beside a computer of 74bf3fa6 no ring is missing', async () => {
  const [service, forwarder] = [await MockPushService.start(), await startForwarder()];
  const [world, cluster] = [await World.create(), new Cluster()];
  onTestFinished(() => cluster.close());
  const args = urlsOf(world.relays).flatMap((url) => ['--mailbox', url]);
  const start = () => cluster.startPeer(1, args, released('74bf3fa6'));
  let laptop = await start();
  await laptop.statusWhere('the mailbox is on', (status) => mailboxOf(status)?.state === 'on');
  const asPhone = {
    createTransport: mailOnlyTransport,
    inviteLink: await laptop.invite({ uses: 2 }),
    learner: true,
    pushTransport: forwardingTransport(forwarder.url),
  };

  async function subscribe(id: number, name: string) {
    const [person, target] = [world.person(id, name), await service.newTarget()];
    const peer = await person.start(asPhone);
    await expect.poll(() => peer.status().mailbox?.state).toBe('on');
    await peer.ownSubscription.publish(subscriptionOf(target));
    // It follows the subscription.
    await peer.messages.sendText({ text: `I am ${name}` });
    await reads(laptop, `I am ${name}`);
    await quit(peer);
    await laptop.quit();
    return {
      hears: (text) => expect.poll(() => ringsAt(service, target).join()).toContain(text),
      write: async (text) => {
        const writer = await person.startAndRead(asPhone);
        await expect.poll(() => namesAt(writer)).toHaveLength(3);
        await writer.messages.sendText({ text });
        await quit(writer);
      },
    };
  }
  const ben = await subscribe(11, 'Ben');
  // A new run has a new burst of that release's slow rate limit.
  laptop = await start();
  const cleo = await subscribe(12, 'Cleo');

  await ben.write('Still there, @Cleo?');
  await cleo.hears('Ben: Still there, @Cleo?');
  await cleo.write('Yes, @Ben.');
  await ben.hears('Cleo: Yes, @Ben.');
  laptop = await start();
  await reads(laptop, 'Yes, @Ben.');
  await laptop.say({ cmd: 'send', text: 'From the laptop' });
  for (const phone of [ben, cleo]) await phone.hears('From the laptop');
});
