/**
 * What a person sees in an app, as a list of facts. They name no ids, numbers or times, so that runs can be compared. They leave out
 * whether a message is final, and the rows that show only then.
 */
import type { ChatState } from '../../../renderer/store/chat-state.ts';
import { readersOf } from '../../../renderer/store/conversation/holders.ts';
import type { ShownMessage } from '../../../renderer/store/conversation/rows.ts';
import { authorName, isSelfPerson } from '../../../renderer/store/selectors.ts';
import type { AppView, GroupCard } from '../../../shared/ipc/contract.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { isFormerMember, isInviteUsable } from '../../../shared/model.ts';
import type { App } from '../app.ts';
import { showsRemoval } from '../people.ts';
import { namesOf, rowsOf, textsOf } from '../screen.ts';

type Facts = readonly (string | false | undefined)[];

export async function factsAt(app: App): Promise<readonly string[]> {
  const view = await app.ask('getApp', {});
  const facts = [...factsOfUser(view)];
  for (const card of view.groups) {
    const screen = await app.show(card.ref);
    const ofGroup = [
      ...factsOfGroup(card, screen),
      ...rowsOf(screen).flatMap((row) => (row.kind === 'message' ? factsOfRow(screen, row) : [])),
      ...(await factsOfFiles(app, card, screen)),
      ...(await factsOfInvites(app, card, screen)),
    ];
    facts.push(...ofGroup.map((fact) => typeof fact === 'string' && `${card.name}: ${fact}`));
  }
  return facts.filter((fact) => typeof fact === 'string');
}

function factsOfUser({ devices, direct, failedJobs, people, recovery }: AppView): Facts {
  return [
    ...(failedJobs ?? []).map((text) => `is told: ${text}`),
    ...(devices?.list ?? []).map(({ isSelf }) => !isSelf && 'has another device'),
    ...(direct?.invitations ?? []).map(({ name }) => `is invited by ${name}`),
    ...(people?.invitations ?? []).map(({ groupNames }) => `is invited to ${groupNames.join()}`),
    ...(people?.sent ?? []).map(({ to }) => `has invited ${to.name}`),
    ...(people?.warnings ?? []).map(({ name }) => `is warned of ${name}`),
    recovery?.passkey?.state === 'on' && 'has a passkey',
    recovery?.file?.opens && `has a recovery file for ${recovery.file.opens.join()}`,
  ];
}

function factsOfGroup(card: GroupCard, screen: ChatState): Facts {
  const { phase, status } = screen;
  const early = (card.earlyMessages ?? []).map(({ text }) => `queues "${text}"`);
  const draft = screen.draft !== '' && `drafts "${screen.draft}"`;
  const isDeclined = phase.kind === 'joining' && phase.approval === 'declined' && 'is declined';
  if (status === null || phase.kind !== 'open') return [phase.kind, ...early, draft, isDeclined];
  const devices = status.members.filter((member) => !isFormerMember(member));
  return [
    showsRemoval(screen) ? 'removed' : 'open',
    card.closing && `is closed: ${card.closing}`,
    ...(card.blocked ?? []).map((who) => `${authorName(status, who)} is blocked`),
    ...early,
    draft,
    ...devices.map(({ key }) => `a device of ${authorName(status, key)}`),
    ...devices.map(({ key, picture }) => picture && `a picture of ${authorName(status, key)}`),
    ...namesOf(screen, 'admins').map((name) => `${name} is an admin`),
    ...(status.topics ?? []).map(
      ({ isClosed, isForAnnouncements, name }) =>
        `${isForAnnouncements ? 'announcement ' : isClosed ? 'closed ' : ''}topic ${name}`,
    ),
    ...(card.applicants ?? []).map(({ name }) => `${name} asks to join`),
    ...(status.pins ?? []).map(() => 'a pin'),
    ...(status.formerGroupIds ?? []).map(() => 'a fork'),
    ...relayUrlsOf(status).map((url) => `relay ${new URL(url).host}`),
    ...(status.mailbox?.fileServers ?? []).map((url) => `file server ${new URL(url).host}`),
    ...(status.mailbox?.unreachable ?? []).map((key) => `no mail for ${authorName(status, key)}`),
    status.reach && `works ${status.reach.isAnywhere ? 'anywhere' : 'in one network'}`,
    status.staysOut && 'stays out',
    status.awaitsConsent && 'is asked about servers',
    status.description && `described as "${status.description.text}"`,
    card.picture !== undefined && 'a picture',
    status.infoRestricted && 'only admins describe it',
    status.browsersForbidden && 'no browsers',
    status.invitesRestricted && 'only admins let people in',
    status.lifetime !== undefined && `messages disappear after ${status.lifetime} seconds`,
    card.clubMove !== undefined && card.clubMove !== 'possible' && `the move is ${card.clubMove}`,
  ];
}

function factsOfRow(screen: ChatState, row: ShownMessage): Facts {
  const { status } = screen;
  const { author, content } = row;
  const namesIn = (keys: readonly string[]): string =>
    keys.map((who) => authorName(status, who)).join();
  if (content.kind !== 'text') return [`${content.kind} message`];
  const { linkPreview, list, reactions = [], text } = content;
  const topic = status?.topics?.find(({ id }) => id === row.topic);
  const readers = isSelfPerson(status, author) ? readersOf(screen, row) : [];
  const details = [
    `by ${authorName(status, author)}`,
    topic && `in ${topic.name}`,
    linkPreview && 'has a preview',
    ...reactions.map(({ by, emoji }) => `${emoji} ${namesIn(by)}`),
    ...readers.map((who) => `read by ${authorName(status, who)}`),
    ...(list?.options ?? []).map(({ by, label }) => `${label} [${namesIn(by)}]`),
    list?.isClosed === true && 'is closed',
    list?.event && `at ${list.event.place}${list.event.isCancelled ? ', cancelled' : ''}`,
  ];
  return details.map((detail) => typeof detail === 'string' && `"${text}" ${detail}`);
}

/** Asks for the files that are missing. */
async function factsOfFiles(
  app: App,
  { ref: group }: GroupCard,
  screen: ChatState,
): Promise<Facts> {
  const facts: string[] = [];
  for (const { content, id: message } of textsOf(screen)) {
    if (content.file === undefined) continue;
    if ((await app.ask('readFilePart', { group, message, at: 0, length: 1 })) !== null)
      facts.push(`"${content.text}" opens`);
    else await app.ask('setDownloadRequested', { group, message, isOn: true });
  }
  return facts;
}

async function factsOfInvites(app: App, { ref }: GroupCard, { status }: ChatState): Promise<Facts> {
  const invites = (await app.ask('getInvites', { group: ref })) ?? [];
  return invites
    .filter((invite) => isInviteUsable(invite, Date.now()))
    .map(
      ({ device, maker }) =>
        `an invite of ${authorName(status, maker)}${device ? ` for a ${device}` : ''}`,
    );
}
