/** Ada's laptop and phones that join by mail, as real peers, with relays, a forwarder and a push service. */
import type { Subscription } from '../../../../shared/push/subscription.ts';
import { startForwarder } from '../../../platform/web-push/testing/start-forwarder.ts';
import { forwardingTransport } from '../../../../web/peer/page/forwarding-transport.ts';
import { MockPushService } from '../../../platform/web-push/testing/mock-push-service.ts';
import type { PeerOptions } from '../../assembly/peer.ts';
import { namesAt, quit, World } from '../../mailbox/scenarios/testing/world.ts';
import { until, valueOf } from '../../testing/peers.ts';
import { ringsAt, subscriptionOf } from './phones.ts';
import { expect } from 'vitest';

export async function startClub() {
  const [world, service] = [await World.create(), await MockPushService.start()];
  const [forwarder, laptop] = [await startForwarder(), world.person(100, 'Ada')];
  const openLaptop = (given: Partial<PeerOptions> = {}) => laptop.startAndRead(given);
  const founder = await openLaptop();
  const { link: invite } = valueOf(await founder.membership.makeInvite({ until: 0, uses: 0 }));
  await quit(founder);
  const asPhone = {
    inviteLink: invite,
    learner: true,
    pushTransport: forwardingTransport(forwarder.url),
  };
  let phones = 0;

  /** It asks to join, without a join push, and is closed. */
  async function askToJoin(name: string, choices: Partial<Subscription> = {}) {
    const [person, target] = [world.person(++phones, name), await service.newTarget()];
    const asking = await person.start({ ...asPhone, pushTransport: null });
    await asking.ownSubscription.publish(subscriptionOf(target, choices));
    await until(async () => {
      await asking.mailbox.flush();
      expect(asking.status().mailbox?.isRequestPosted).toBe(true);
    });
    await asking.stop();
    return { person, target };
  }

  /** Resolves once the laptop has admitted and rung it. */
  async function addPhone(name: string, choices: Partial<Subscription> = {}) {
    const { person, target } = await askToJoin(name, choices);
    const admitter = await openLaptop();
    await until(async () => {
      await admitter.mailbox.flush();
      expect(ringsAt(service, target)).toEqual(['You are in!']);
    });
    await quit(admitter);
    const open = async (given: Partial<PeerOptions> = {}, members = phones + 1) => {
      const peer = await person.startAndRead({ ...asPhone, ...given });
      await until(() => expect(namesAt(peer)).toHaveLength(members));
      return peer;
    };
    const subscription = subscriptionOf(target, choices);
    return { open, person, subscription, target, rings: () => ringsAt(service, target).slice(1) };
  }

  return { addPhone, askToJoin, asPhone, forwarder, openLaptop, service, world };
}
