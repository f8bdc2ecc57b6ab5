/** Steps for windows that use the mailbox, with two test relays and a local DHT. */
import { onTestFinished } from 'vitest';
import { openLocalDht } from '../../main/platform/network/testing/local-dht.ts';
import { startTestRelay, type TestRelay } from '../../main/server/testing/test-relay.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { AppDriver, AppLauncher } from './electron-app.ts';

/** The joining screen's explanation, once the join request is on the relays and no welcome is. */
export const REQUEST_POSTED = '.joining-intro[data-posted=true]';
/** The tick of a message that waits in the mailbox. */
export const SENT_TICK = '.tick[data-tick=sent]';

export interface MailWorld {
  readonly relays: readonly TestRelay[];
  /** Starts a person's app. Each has a home of their own, and the same data at every start. */
  readonly open: (name: string, args?: readonly string[]) => Promise<AppDriver>;
  readonly close: () => Promise<void>;
}

/** It ends with the test. */
export async function openMailWorld(...args: Parameters<typeof startMailWorld>) {
  const world = await startMailWorld(...args);
  onTestFinished(world.close);
  return world;
}

export async function startMailWorld(
  launcher: AppLauncher,
  relayCount = 2,
  env: Readonly<Record<string, string>> = {},
): Promise<MailWorld> {
  const relays = await Promise.all(Array.from({ length: relayCount }, () => startTestRelay()));
  const dht = await openLocalDht();
  const close = async (): Promise<void> => {
    await Promise.all([dht.close(), ...relays.map((relay) => relay.close())]);
  };
  const common = [
    ...relays.flatMap(({ url }) => ['--mailbox', url]),
    ...dht.bootstrap.flatMap((node) => ['--bootstrap', node]),
  ];
  const open = (name: string, args: readonly string[] = []): Promise<AppDriver> =>
    launcher.open({
      data: `${launcher.folder}/${name}`,
      env: { ...env, LOCKSTEP_HOME: `${launcher.folder}/${name}-home` },
      args: ['--name', name, '--host', '127.0.0.1', '--port', '0', ...common, ...args],
    });
  return { relays, open, close };
}

/** Opens “Where the group works” with the mailbox's settings. */
export async function openMailboxSettings(app: AppDriver): Promise<void> {
  await app.chooseInGroupMenu(t.reach.menu);
  await app.page.getByRole('dialog').getByText(t.reach.advanced, { exact: true }).click();
}

/** Says yes in the group's menu, because “Invite” does not offer that to a group on loopback. */
export async function workFromAnywhere(app: AppDriver): Promise<void> {
  await app.chooseInGroupMenu(t.reach.menu);
  await app.page.getByRole('button', { name: t.reach.yes }).click();
  await app.page.getByText(t.mailbox.standing.on).waitFor({ state: 'attached' });
  await app.saveScreenshots('reach');
  await app.page.keyboard.press('Escape');
}

/** Ada starts the group “Lake weekend”, makes it work from anywhere, and invites people. The dialog stays open. */
export async function foundWithMailbox(world: MailWorld, name = 'Ada') {
  const ada = await world.open(name, ['--start-group', '--group-name', 'Lake weekend']);
  await ada.untilOpen();
  await workFromAnywhere(ada);
  await ada.page.getByRole('button', { name: t.header.invite }).first().click();
  await ada.page.getByText(t.mailbox.invite.anyTimeAsking, { exact: true }).waitFor();
  await ada.saveScreenshots('mailbox-invite');
  const link = await ada.page.getByLabel(t.invite.link, { exact: true }).inputValue();
  return { ada, link };
}
