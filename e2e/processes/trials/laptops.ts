/** Real apps on the simulated internet, for the trials in which a group goes home. */
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { t } from '../../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../../shared/ipc/requests.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { type AppDriver, AppLauncher } from '../../app/electron-app.ts';
import { button } from '../../app/window-steps.ts';
import { type NatType, SimulatedInternet } from '../internet.ts';

/** A global of the window. */
declare const lockstep: LockstepBridge;

const WAIT_MS = 120_000;
const POLL_MS = 200;

export interface Lab {
  readonly internet: SimulatedInternet;
  /** Starts the app of a computer, with the same data each time. `checkout`: see `AppOptions`. */
  readonly open: (id: number, checkout?: string) => Promise<AppDriver>;
}

/** Runs a trial whose computers 1, 2, … start in the lab and have these homes. After a failure, test-results/ has the windows and logs. */
export async function inLab(
  homes: readonly NatType[],
  trial: (lab: Lab) => Promise<void>,
): Promise<void> {
  const internet = await SimulatedInternet.open(new Map(homes.map((home, at) => [at + 1, home])));
  const launcher = new AppLauncher();
  const { bootstrap, fileServers, relays } = internet.servers;
  const args = [
    ...bootstrap.flatMap((node) => ['--bootstrap', node]),
    ...relays.flatMap((url) => ['--mailbox', url]),
    ...fileServers.flatMap((url) => ['--file-server', url]),
  ];
  const open: Lab['open'] = (id, checkout) => {
    const home = join(launcher.folder, `home-${id}`);
    const env = { LOCKSTEP_HOME: home };
    // No multicast leaves these networks, so mDNS runs as it does for users.
    const wrap = [...internet.wrapOf(id), 'env', '-u', 'LOCKSTEP_NEARBY'];
    return launcher.open({
      args,
      data: join(home, 'app'),
      env,
      wrap,
      ...(checkout && { checkout }),
    });
  };
  try {
    internet.openLab();
    await trial({ internet, open });
  } catch (error) {
    await launcher.saveFailureArtifacts(`lab-${process.pid}`);
    throw error;
  } finally {
    await launcher.close();
    await internet.close();
  }
}

/** Ada starts the group “Lab”. */
export async function startLabGroup(ada: AppDriver): Promise<void> {
  await button(ada, t.start.start.door).click();
  await ada.page.getByLabel(t.start.groupName).fill('Lab');
  await ada.page.getByLabel(t.start.name).fill('Ada');
  await button(ada, t.start.start.button).click();
  await ada.untilOpen();
}

/** The status of the selected group. */
export function statusOf({ page }: AppDriver): Promise<PeerStatus | null> {
  return page.evaluate(async () => {
    const { selected: group } = await lockstep.getApp({});
    return group === null ? null : ((await lockstep.getSnapshot({ group }))?.status ?? null);
  });
}

export async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
  for (const end = performance.now() + WAIT_MS; !(await holds()); await sleep(POLL_MS))
    if (performance.now() > end) throw new Error(`${what}: not within ${WAIT_MS} ms`);
}

export function untilStatus(
  what: string,
  apps: readonly AppDriver[],
  holds: (status: PeerStatus) => boolean,
): Promise<void> {
  return until(what, async () =>
    (await Promise.all(apps.map(statusOf))).every((status) => status !== null && holds(status)),
  );
}

/** Prints how long each of these steps takes from now, with the machine's load. Resolves with the longest, in seconds. */
export async function time(steps: Readonly<Record<string, Promise<unknown>>>): Promise<number> {
  const begun = performance.now();
  const times = Object.entries(steps).map(async ([name, step]) => {
    await step;
    const seconds = (performance.now() - begun) / 1_000;
    console.log(`${name}: ${seconds.toFixed(1)} s (load ${loadavg()[0]?.toFixed(1)})`);
    return seconds;
  });
  return Math.max(...(await Promise.all(times)));
}
