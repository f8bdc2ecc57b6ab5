/** Steps of the stories about direct chats, between apps whose users are named like them. */
import type { ResponseTo, Args } from '../../../../shared/ipc/requests.ts';
import { personsOf } from '../../../../shared/persons.ts';
import { must } from '../../../../shared/util/assert.ts';
import type { Peer } from '../../../peer/assembly/peer.ts';
import { until, valueOf } from '../../../peer/testing/peers.ts';
import type { TestApp } from '../../devices/testing/apps.ts';
import { expect } from 'vitest';
import { DAY_MS } from '../../../../shared/util/durations.ts';

export function peerIn(app: TestApp, group: string): Peer {
  return must(app.group(group).peerHandle, 'a peer').newestInstance;
}

/** `host` founds a group, and the guests join it. */
export async function meet(
  groupName: string,
  host: TestApp,
  ...guests: readonly TestApp[]
): Promise<void> {
  valueOf(
    await host.session.startScreen.startGroup({
      id: null,
      name: host.name,
      host: '127.0.0.1',
      port: 0,
      groupName,
    }),
  );
  await host.untilSettled(groupName);
  for (const guest of guests) {
    const { membership } = await must(host.group(groupName).peerHandle, 'it is open').whenRunning();
    const invite = await membership.makeInvite({ uses: 1, until: Date.now() + DAY_MS });
    await guest.join(
      must(invite.ok ? invite.value.link : null, 'it has a link'),
      groupName,
      guest.name,
    );
  }
  await until(() => {
    const { commit } = host.status(groupName);
    for (const app of [host, ...guests]) {
      const status = app.status(groupName);
      expect([
        status.commit,
        status.members.every(({ protocol }) => protocol !== undefined),
      ]).toEqual([commit, true]);
    }
  });
}

export function contactIn(app: TestApp, group: string, name: string): Args<'openDirectChat'> {
  const person = personsOf(app.status(group).members).find((member) => member.name === name);
  return { group: app.group(group).ref, who: must(person, name).key };
}

export function writeTo(
  app: TestApp,
  group: string,
  name: string,
): Promise<ResponseTo<'openDirectChat'>> {
  return app.direct.openDirectChat(contactIn(app, group, name));
}

/** The people whose invitations the user is asked about. */
export function invitersAt(app: TestApp): readonly string[] {
  return (app.direct.view()?.invitations ?? []).map(({ name }) => name);
}

export function answer(
  app: TestApp,
  how: Args<'answerChatInvitation'>['answer'],
): Promise<ResponseTo<'answerChatInvitation'>> {
  const { chat } = must(app.direct.view()?.invitations[0], 'an invitation');
  return app.direct.answerChatInvitation({ chat, answer: how });
}

/** Resolves once both have one chat with the other, the same one, with these texts in any order. */
export function untilChatting(a: TestApp, b: TestApp, texts: readonly string[]): Promise<void> {
  return until(() => {
    for (const [app, { name }] of [
      [a, b],
      [b, a],
    ] as const) {
      expect(app.manager.list().filter((group) => group.card().name === name)).toHaveLength(1);
      expect(app.texts(name).toSorted()).toEqual(texts);
      expect(app.group(name).snapshot().pending).toEqual([]);
    }
    expect(a.card(b.name).sharedId).toBe(b.card(a.name).sharedId);
  });
}
