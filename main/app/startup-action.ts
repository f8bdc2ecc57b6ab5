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
import type { WindowController } from '../user/window/window-controller.ts';
import { accountName } from '../platform/account-name.ts';
import { joinTargetOf } from '../groups/opener/join-target.ts';
import type { Prefill } from '../groups/opener/onboarding-defaults.ts';

/** Form values from the command line. */
export function prefillFrom(commandLine: AppCommandLine): Prefill {
  return {
    ...(commandLine.id === null ? {} : { id: commandLine.id }),
    ...(commandLine.name === null ? {} : { name: commandLine.name }),
    ...(commandLine.host === null ? {} : { host: commandLine.host }),
    ...(commandLine.port === null ? {} : { port: commandLine.port }),
    ...(commandLine.link === null ? {} : { inviteLink: commandLine.link }),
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
  commandLine: AppCommandLine,
): Promise<void> {
  await showFirstScreen(options, commandLine);
  void options.controller.whenFirstScreenLoaded().then(() => options.manager.openAll());
}

async function showFirstScreen(
  options: StartupActionOptions,
  commandLine: AppCommandLine,
): Promise<void> {
  const { settingsStore, manager, controller } = options;
  const isFirstStart = settingsStore.takeFirstStart();
  const [problem] = commandLine.problems;
  if (problem !== undefined) {
    controller.startScreen.showForm({}, { field: null, code: 'BAD_OPTION', message: problem });
    return;
  }
  if (commandLine.link !== null) return controller.startScreen.showInvite(commandLine.link);
  const storedGroups = settingsStore.groups();
  const requested = storedGroups.find(({ id }) => commandLine.id === null || commandLine.id === id);
  const { id: _id, inviteLink: _invite, ...overrides } = prefillFrom(commandLine);
  if (requested !== undefined) {
    controller.select(requested.ref);
    await manager
      .get(requested.ref)
      ?.opener.reopenGroup({ ...overrides, seeds: commandLine.seeds });
    return;
  }
  const outcome = startsOrJoins(commandLine) ? await startOrJoin(controller, commandLine) : null;
  const [joining] = settingsStore.joins();
  if (outcome?.ok === true) return;
  if (outcome !== null) controller.startScreen.showForm({}, outcome.error);
  else if (joining !== undefined) controller.select(joining.ref);
  else controller.startScreen.showForm(isFirstStart ? await copiedInvite(options) : {});
}

/** The invite link on the clipboard, without the surrounding text. */
async function copiedInvite({ readClipboard }: StartupActionOptions): Promise<Prefill> {
  const parsed = parseInvite(await readClipboard().catch(() => ''));
  return parsed.ok ? { inviteLink: formatInvite(parsed.value), isFromClipboard: true } : {};
}

/** Starts or joins a group as the command line says, without the form. */
async function startOrJoin(
  controller: WindowController,
  commandLine: AppCommandLine,
): Promise<Result<null, FormError>> {
  const proposal = await controller.startScreen.refreshDefaults();
  // There is no form to ask for a name, so even a generic login name will do.
  const proposed = { ...proposal, name: proposal.name || accountName() };
  if (commandLine.startGroup)
    return controller.startScreen.startGroup({
      ...proposed,
      groupName: commandLine.groupName ?? '',
    });
  const target = joinTargetOf({ seeds: commandLine.seeds, inviteLink: commandLine.inviteLink });
  return controller.startScreen.joinFromCommandLine(proposed, target);
}
