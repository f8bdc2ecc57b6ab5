/**
 * Decides the first screen. In order: what the command line asks for, the most recently selected group, an unfinished
 * join, the start screen. A command line that names a peer already stored in the data folder resumes it, so the same
 * command works every time.
 *
 * Users typically copy an invite, install Lockstep and open it. So the first start in a new data root checks the
 * clipboard for an invite, once, and keeps nothing else from it.
 */
import type { FormError } from '../../shared/ipc/contract.ts';
import type { Result } from '../../shared/util/result.ts';
import { startsOrJoins, type AppCommandLine } from './command-line.ts';
import { formatInvite, parseInvite } from '../peer/keys/invite.ts';
import type { SettingsStore } from '../groups/settings/settings-store.ts';
import type { GroupManager } from '../groups/group-manager.ts';
import type { WindowController } from '../groups/window/window-controller.ts';
import { accountName } from '../platform/account-name.ts';
import { joinRouteOf } from '../groups/opening-attempt/join-route.ts';
import type { Prefill } from '../groups/opening-attempt/onboarding-defaults.ts';

/** Form values from the command line. */
export function prefillFrom(line: AppCommandLine): Prefill {
  return {
    ...(line.id === null ? {} : { id: line.id }),
    ...(line.name === null ? {} : { name: line.name }),
    ...(line.host === null ? {} : { host: line.host }),
    ...(line.port === null ? {} : { port: line.port }),
    ...(line.link === null ? {} : { invite: line.link }),
  };
}

export interface StartupActionOptions {
  readonly manager: GroupManager;
  readonly controller: WindowController;
  readonly settingsStore: SettingsStore;
  readonly readClipboard: () => Promise<string>;
}

/**
 * Shows the first group or the start screen, and resolves when the outcome is known. The other groups then open in the
 * background.
 */
export async function runStartupAction(
  options: StartupActionOptions,
  line: AppCommandLine,
): Promise<void> {
  await showFirstScreen(options, line);
  void options.manager.openAll();
}

async function showFirstScreen(options: StartupActionOptions, line: AppCommandLine): Promise<void> {
  const { settingsStore, manager, controller } = options;
  const isFirstStart = settingsStore.takeFirstStart();
  const [problem] = line.problems;
  if (problem !== undefined) {
    controller.startScreen.showForm({}, { field: null, code: 'BAD_OPTION', message: problem });
    return;
  }
  if (line.link !== null) return controller.startScreen.showInvite(line.link);
  const known = settingsStore.groups();
  const requested = known.find(({ id }) => line.id === null || line.id === id);
  const { id: _own, invite: _offered, ...overrides } = prefillFrom(line);
  if (requested !== undefined) {
    controller.select(requested.ref);
    await manager.get(requested.ref)?.reopen({ ...overrides, seeds: line.seeds });
    return;
  }
  const outcome = startsOrJoins(line) ? await startOrJoin(controller, line) : null;
  const [joining] = settingsStore.joins();
  if (outcome?.ok === true) return;
  if (outcome !== null) controller.startScreen.showForm({}, outcome.error);
  else if (joining !== undefined) controller.select(joining.ref);
  else controller.startScreen.showForm(isFirstStart ? await copiedInvite(options) : {});
}

/** The invite link on the clipboard, without the surrounding text. */
async function copiedInvite({ readClipboard }: StartupActionOptions): Promise<Prefill> {
  const found = parseInvite(await readClipboard().catch(() => ''));
  return found.ok ? { invite: formatInvite(found.value), isFromClipboard: true } : {};
}

/** Starts or joins a group as the command line says, without the form. */
async function startOrJoin(
  controller: WindowController,
  line: AppCommandLine,
): Promise<Result<null, FormError>> {
  const proposal = await controller.startScreen.refreshDefaults();
  // There is no form to ask for a name, so even a generic login name will do.
  const proposed = { ...proposal, name: proposal.name || accountName() };
  if (line.startGroup)
    return controller.startScreen.startGroup({ ...proposed, groupName: line.groupName ?? '' });
  const route = joinRouteOf({ seeds: line.seeds, invite: line.invite });
  return controller.startScreen.joinFromCommandLine(proposed, route);
}
