/** Tests what the screen says while a join request goes by mail. */
import { cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES, DESKTOP_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, groupCard, snapshot } from '../../testing/samples.ts';
import { sceneOf } from '../../testing/scenes.ts';

afterEach(cleanup);

test.each([
  ['checking', t.mailbox.fetching],
  ['posted', ''],
  ['refused', t.joining.needsInvitation],
] as const)('while the request is %s, the header says “%s”', async (mail, words) => {
  const phase = { kind: 'joining', joinLabel: '', hint: null, mail } as const;
  const app = appView({ groups: [groupCard({ name: 'Hut', phase: 'joining' })] });
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: null, phase }) }));
  const title = await screen.findByRole('heading', { level: 1, name: 'Hut' });
  expect(within(title.parentElement!).getByRole('paragraph').textContent).toBe(words);
});

test.each([BROWSER_CAPABILITIES, DESKTOP_CAPABILITIES])(
  'on the host “$host”, a posted request looks like a chat with one sentence at its top',
  async (capabilities) => {
    const scene = sceneOf('joining-by-mail');
    const fake = createFakeBridge({ ...scene, app: { ...scene.app!, capabilities } });
    renderApp(fake);
    await screen.findByText(t.mailbox.joining.next('Ben'));
    const main = screen.getByRole('main');
    expect(within(main).queryAllByRole('heading')).toEqual([]);
    expect(main.textContent).toMatch(/You can write already.*Hello everybody/);
    const reminder = { name: t.mailbox.joining.tell('Ben') };
    within(main).getByRole('button', reminder);

    await userEvent.click(within(main).getByText(t.common.details));
    await userEvent.click(within(main).getByRole('button', { name: t.joining.cancel }));
    expect(fake.requests.map(({ name }) => name)).toContain('cancelJoin');
  },
);

test.each([
  { approval: 'declined', mail: 'posted' },
  { approval: 'declined' },
  { mail: 'refused' },
])('a guest’s message is not under way once the join has ended with %j', async (end) => {
  const phase = { kind: 'joining', joinLabel: '', hint: null, ...end };
  const earlyMessages = [
    { kind: 'greeting', text: 'Hello', sentAt: 1, isPosted: true },
    { kind: 'queued', text: 'Anybody?' },
  ];
  const app = appView({ groups: [groupCard({ phase: 'joining', earlyMessages })] });
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: null, phase }) }));
  await screen.findByText(t.delivery.undelivered);
  const name = new RegExp(`${t.delivery.undelivered}$`);
  expect(screen.getAllByRole('article', { name })).toHaveLength(2);
});

test('a club server that can’t be reached is named, with the cause', async () => {
  const server = { kind: 'server', origin: 'https://club.test', obstacle: 'certificate' };
  const phase = { kind: 'joining', joinLabel: '', hint: null, server };
  renderApp(createFakeBridge({ snapshot: snapshot({ status: null, phase }) }));
  await screen.findByText(t.diagnostics.server.certificate('club.test'));
});

test('a forbidden browser is told so, also after a change of language', async () => {
  const hint = 'The notice in the earlier language.';
  const phase = { kind: 'joining', joinLabel: '', hint, isLocalProblem: true, isForbidden: true };
  renderApp(createFakeBridge({ snapshot: snapshot({ status: null, phase }) }));
  await screen.findByRole('heading', { name: t.browser.forbiddenTitle });
  expect(screen.queryByText(t.browser.keepOpen.title)).toBeNull();
});

test('a waiting guest sees who has been notified, and other guests as such', async () => {
  const invited = {
    inviterName: 'Ada',
    groupName: 'Hut',
  };
  const phase = {
    kind: 'joining',
    joinLabel: '',
    hint: null,
    mail: 'posted',
    invited,
    notified: ['Ada', '', ''],
    otherGreetings: [{ who: 'ab', name: 'Ada', text: 'Hi', sentAt: 1 }],
  };
  const app = appView({ groups: [groupCard({ name: 'Hut', phase: 'joining' })] });
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: null, phase }) }));
  await screen.findByText('Ada and 2 other members have been notified.');
  expect(screen.getByRole('article').textContent).toMatch(/Adaguest.*Hi/);
});

test('a guest whose request is about to ring a member is not asked to chase that member', async () => {
  const phase = { kind: 'joining', joinLabel: '', hint: null, mail: 'posted', willNotify: true };
  renderApp(createFakeBridge({ snapshot: snapshot({ status: null, phase }) }));
  await screen.findByText(t.mailbox.joining.next(''));
  expect(screen.queryByRole('button', { name: t.mailbox.joining.tell('') })).toBeNull();
});

test.each([
  ['checking', false],
  ['posted', true],
])('a guest whose request is %s, is told to wait: %s', async (mail, waits) => {
  const phase = { kind: 'joining', joinLabel: '', hint: null, mail, notified: ['Ada'] };
  renderApp(createFakeBridge({ snapshot: snapshot({ status: null, phase }) }));
  await screen.findByText(t.common.details);
  const { next, notified } = t.mailbox.joining;
  const words = screen.getByRole('main').querySelector('.joining-step').textContent;
  expect(words).toBe(waits ? `${notified(['Ada'], 0)} ${next('')}` : '');
});

test('a guest who looks for photos is told when they will work', async () => {
  renderApp(createFakeBridge(sceneOf('joining-by-mail')));
  await userEvent.click(await screen.findByRole('button', { name: t.joining.early.files }));
  await screen.findByText(t.joining.early.textOnly(''));
});

test('a guest whose invitation has ended is promised no photos', async () => {
  const phase = { kind: 'joining', joinLabel: '', hint: null, mail: 'refused' };
  renderApp(createFakeBridge({ snapshot: snapshot({ status: null, phase }) }));
  await userEvent.click(await screen.findByRole('button', { name: t.joining.early.files }));
  const composer = screen.getByRole('form', { name: t.composer.title });
  expect(composer.textContent).toContain(t.joining.needsInvitation);
});

test('a phone whose invitation has ended is offered its backup and its recovery file', async () => {
  const phase = { kind: 'joining', joinLabel: '', hint: null, mail: 'refused' };
  const app = appView({ capabilities: BROWSER_CAPABILITIES });
  renderApp(createFakeBridge({ app, snapshot: snapshot({ status: null, phase }) }));
  await userEvent.click(await screen.findByRole('button', { name: t.recovery.comeBack }));
  await screen.findByRole('dialog', { name: t.backup.restore.title });
  expect(screen.getByText(t.backup.restore.orRecovery)).toBeDefined();
});

test.each([
  ['10.0.0.2:6001', 'silent', true],
  ['10.0.0.2:6001', 'no-peer', true],
  ['10.0.0.2:6001', 'kept-away', false],
  ['10.0.0.2:6002', 'silent', false],
])(
  'a guest at %s (%s) is told to look for the port: %s',
  async (joinLabel, joinFailure, isTold) => {
    const phase = { kind: 'joining', joinLabel, hint: 'still trying', joinFailure };
    renderApp(createFakeBridge({ snapshot: snapshot({ status: null, phase }) }));
    await screen.findByRole('button', { name: t.diagnostics.title });
    expect(screen.getByRole('main').textContent.includes(t.nearby.lookForPort)).toBe(isTold);
  },
);

test('a guest is not told who runs the servers, which the screen does not know', async () => {
  const invited = { inviterName: '', groupName: 'Hut', isByServer: true };
  const phase = { kind: 'joining', joinLabel: '', hint: null, mail: 'posting', invited };
  renderApp(createFakeBridge({ snapshot: snapshot({ status: null, phase }) }));
  const details = (await screen.findByText(t.common.details)).parentElement;
  expect(details.textContent).not.toMatch(/volunteers|public/);
  expect(details.textContent).toContain(t.mailbox.invite.privacy);
});

test('a declined guest is told that another’s yes still counts', async () => {
  const phase = { kind: 'joining', joinLabel: '', hint: null, approval: 'declined' };
  renderApp(createFakeBridge({ snapshot: snapshot({ status: null, phase }) }));
  await userEvent.click(await screen.findByRole('button', { name: t.joining.early.files }));
  const { textContent } = screen.getByRole('main');
  expect(textContent).toMatch(/has said yes, you are let in all the same/);
  expect(textContent).not.toContain(t.joining.needsInvitation);
});
