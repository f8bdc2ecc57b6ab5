/** An exception in one group's code stops that group alone, and loses nothing. */
import { AssertionError } from '../../shared/util/assert.ts';
import { RecordApplier } from '../peer/assembly/record-applier.ts';
import { FileSharing } from '../peer/files/file-sharing.ts';
import { LetterApplier } from '../peer/mailbox/letter-applier.ts';
import { LetterComposer } from '../peer/mailbox/letter-composer.ts';
import { MailInbox } from '../peer/mailbox/mail-inbox.ts';
import { finalTexts, quit, World } from '../peer/mailbox/scenarios/testing/world.ts';
import { AdmissionControl } from '../peer/admission/admission-control.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  openTestPeer,
  startPeer,
  until,
} from '../peer/testing/peers.ts';
import { Diagnostics } from '../peer/services/diagnostics.ts';
import { ViewDatabase } from '../view/view-database.ts';
import { TestApp } from '../user/devices/testing/apps.ts';
import { OpenGroup } from './open-group/open-group.ts';
import { PeerEventHandler } from './session/peer-event-handler.ts';
import { Conversation } from './conversation/conversation.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const INTERNAL = { code: 'INTERNAL', fatal: true };

const uncaught = new Set<string>();
const collect = (error: Error): void => void uncaught.add(String(error));

beforeEach(() => {
  uncaught.clear();
  process.on('uncaughtException', collect);
});

afterEach(() => {
  process.off('uncaughtException', collect);
  vi.restoreAllMocks();
  expect([...uncaught]).toEqual(['ContainedBug: AssertionError: broken']);
});

function breakMethod({ prototype }, method: string) {
  return vi.spyOn(prototype, method).mockImplementationOnce(() => {
    throw new AssertionError('broken');
  });
}

async function untilStopped({ events }): Promise<void> {
  await until(() => expect(events.at(-1)).toEqual({ kind: 'closed' }));
  expect(events.findLast(({ kind }) => kind === 'error').error).toMatchObject(INTERNAL);
}

const say = (app: TestApp) => app.say('Choir', 'during');
const reopen = (app: TestApp) => app.group('Choir').opener.reopenGroup();
const poll = (app: TestApp) => app.group('Choir').pollStatus();

test.each([
  ['a turn', RecordApplier, 'applySubmitted', (app) => say(app).catch(() => undefined)],
  ['the startup', RecordApplier, 'replay', reopen],
  ['an event of the session', Conversation, 'addFinal', say],
  ['a polled status', PeerEventHandler, 'onPolledStatus', poll],
  ['loading the conversation', OpenGroup, 'load', reopen],
  ['the projection', ViewDatabase, 'applyEntries', say],
])('a bug in %s stops its group until the user tries again', async (_, owner, method, provoke) => {
  const app = await TestApp.open('Laptop');
  for (const name of ['Family', 'Choir']) await app.startGroup(name);
  await app.say('Choir', 'before');
  const choir = app.group('Choir');
  breakMethod(owner, method);
  await provoke(app);
  await until(() => expect(choir.phase).toMatchObject({ kind: 'ended', error: INTERNAL }));
  await app.say('Family', 'unharmed');
  await until(() => expect(app.texts('Family')).toEqual(['unharmed']));
  expect(app.groupNames).toEqual(['Family']);

  await choir.opener.reopenGroup();
  const accepted = provoke === say ? ['before', 'during'] : ['before'];
  await until(() => expect(app.texts('Choir')).toEqual(accepted));
});

test('a bug in handling a frame stops the peer, even if a part then fails to close', async () => {
  const ada = await startPeer(2);
  const ben = await joinPeer(1, ada.peer);
  breakMethod(Diagnostics, 'handleEphemeral');
  vi.spyOn(FileSharing.prototype, 'close').mockRejectedValueOnce(new AssertionError('broken'));
  ben.peer.sendEphemeral({ kind: 'dial-back' });
  await untilStopped(ada);
  await startPeer(2, { data: ada.data });
});

test('a bug in a handshake stops the peer', async () => {
  const ada = await startPeer(2);
  breakMethod(AdmissionControl, 'authorise');
  await openTestPeer(1, { inviteLink: await linkOf(ada.peer) });
  await untilStopped(ada);
});

test.each([
  ['opening', MailInbox, 'receive'],
  ['applying', LetterApplier, 'apply'],
  ['answering', LetterComposer, 'snapshot'],
])('a bug in %s a letter stops the peer, and the letter is not lost', async (_, owner, method) => {
  const [ada, ben] = await (await World.create()).pairByMail();
  const sender = await ada.startAndRead();
  await finalAt(sender, sender.messages.sendText({ text: 'by mail' }));
  await quit(sender);
  breakMethod(owner, method);
  void (await ben.start()).messages.sendText({ text: 'an answer' });
  await untilStopped(ben);
  const again = await ben.start();
  await until(async () => expect(await finalTexts(again)).toContain('by mail'));
});
