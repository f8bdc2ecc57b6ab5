/** Steps of the stories about people across groups, between apps whose users are named like them. */
import { expect } from 'vitest';
import type { ContactView, PeopleView, PersonInGroup } from '../../../../shared/ipc/people.ts';
import type { Args, ResponseTo } from '../../../../shared/ipc/requests.ts';
import type { MemberDevice, PersonKey } from '../../../../shared/model.ts';
import { personKeyOf, selfMemberOf } from '../../../../shared/persons.ts';
import { must } from '../../../../shared/util/assert.ts';
import { until, valueOf } from '../../../peer/testing/peers.ts';
import { TestApp } from '../../devices/testing/apps.ts';
import { peerIn } from '../../direct/testing/chats.ts';

export const PICTURE = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==',
  'base64',
);

export function open(...names: readonly string[]): Promise<TestApp[]> {
  return Promise.all(names.map((name) => TestApp.open(name)));
}

export function keyIn(app: TestApp, group: string): PersonKey {
  return personKeyOf(app.status(group));
}

export function selfIn(app: TestApp, group: string): MemberDevice | null {
  return selfMemberOf(app.status(group));
}

export async function linkTo(app: TestApp, group: string): Promise<string> {
  return valueOf(await peerIn(app, group).membership.makeInvite({ uses: 1, until: 0 })).link;
}

/** Resolves once `other` knows that it is an admin. */
export async function appoint(admin: TestApp, other: TestApp, group: string): Promise<void> {
  const who = keyIn(other, group);
  valueOf(await peerIn(admin, group).membership.setAdmin({ who, isAdmin: true }));
  await until(() => expect(selfIn(other, group)?.admin).toBe(true));
}

export function requestsOf(app: TestApp): TestApp['user']['people'] {
  return app.user.people;
}

export function peopleViewOf(app: TestApp): PeopleView {
  return app.user.view().people ?? { invitations: [], sent: [], warnings: [] };
}

/** The user of `other` in a group of `app`. */
export function placeOf(other: TestApp, group: string, app: TestApp): PersonInGroup {
  return { group: app.group(group).ref, who: keyIn(other, group) };
}

/** Resolves with the contacts of these names, once `app` can add each of them to the group `to`, or to a new one. */
export function addable(
  app: TestApp,
  names: readonly string[],
  to?: string,
): Promise<PersonInGroup[]> {
  return until(async () => {
    const contacts = await requestsOf(app).getContacts({ to: to ? app.group(to).ref : null });
    return names.map((name) => {
      const isWanted = (one: ContactView): boolean =>
        one.name === name && one.adding === 'possible';
      const { group, who } = must(contacts.find(isWanted), `${name} can be added`);
      return { group, who };
    });
  });
}

/** Resolves once `app` lists exactly these people, each with the number of groups that it shares with them. */
export function untilContacts(app: TestApp, expected: readonly string[]): Promise<void> {
  return until(async () => {
    const contacts = await requestsOf(app).getContacts({ to: null });
    expect(contacts.map(({ memberships, name }) => `${name} ${memberships.length}`).sort()).toEqual(
      expected,
    );
  });
}

/** Waits for the invitation to exactly these groups, and answers it. */
export async function answerInvitation(
  app: TestApp,
  groupNames: readonly string[],
  answer: Args<'answerGroupInvitation'>['answer'] = 'accept',
): Promise<ResponseTo<'answerGroupInvitation'>> {
  const { id } = await until(() =>
    must(
      peopleViewOf(app).invitations.find(
        (one) => one.groupNames.toSorted().join() === groupNames.join(),
      ),
      `an invitation to ${groupNames.join()}`,
    ),
  );
  return requestsOf(app).answerGroupInvitation({ id, answer });
}
