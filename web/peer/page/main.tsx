/**
 * Entry point of the page: renders the outcome of launch.ts. The renderer is mounted at once for a cached screen or a newcomer's
 * form, and otherwise when the worker has started.
 */
// Imported first, so that the components' own styles come later and override these.
import '../../../renderer/styles/tokens.css';
import '../../../renderer/styles/base.css';
import '../../../renderer/styles/contrast.css';
import { createRoot } from 'react-dom/client';
import { useStore } from 'zustand';
import { guardAgainstDoubleTaps } from '../../../renderer/double-tap.ts';
import { stopCaretWhenIdle } from '../../../renderer/idle-caret.ts';
import { must } from '../../../shared/util/assert.ts';
import type { TabObstacle } from '../messages.ts';
import { StorageAdviceScreen, ObstacleScreen, PageLoading, RetiredScreen } from './screens.tsx';
import { askAboutHistory, closeWorker, openChat } from './chat.tsx';
import { loadScreens } from './deferred/load-screens.ts';
import { watchInstallPrompt } from './install-hint.tsx';
import { forgetInvitation, forgetDeviceLink, groupNameIn } from './invitation.ts';
import { type LaunchDecision, type Launch, hasTexts, launch } from './launch.ts';
import { earlyFormOf } from './newcomer/early-form.ts';
import { PageNotifications } from './notifications.ts';
import { BEHIND_FORM_MS, overdueStore, trackPart, watchStart } from './overdue.ts';

const root = createRoot(must(document.querySelector('#root'), 'the root element of index.html'));

function reloadWith(decision: LaunchDecision | null): void {
  if (decision !== null) history.replaceState(decision, '');
  location.reload();
}

/** Shown until the worker has started, which may still happen after the notice. */
function Starting({ name }: { readonly name: string }) {
  return useStore(overdueStore, ({ isStartLate }) => isStartLate) ? (
    <ObstacleScreen obstacle={{ kind: 'late-start' }} onContinue={() => reloadWith(null)} />
  ) : (
    <PageLoading name={name} />
  );
}

/** Shows why the chat cannot run in this tab. Every remedy reloads the page. */
function showObstacle(obstacle: TabObstacle): void {
  const proceed = (): void => {
    if (obstacle.kind === 'bad-parcel') forgetInvitation();
    reloadWith(obstacle.kind === 'other-tab' ? 'takes-over' : null);
  };
  root.render(<ObstacleScreen obstacle={obstacle} onContinue={proceed} />);
}

/** False if the app's texts have failed to load, which it says. The screens of screens.tsx have their own. */
async function untilTexts(): Promise<boolean> {
  if (await hasTexts) return true;
  showObstacle({ kind: 'not-loaded', reason: '' });
  return false;
}

async function showChat({
  headStart,
  pageInfo,
  worker,
}: Extract<Launch, { kind: 'chat' }>): Promise<void> {
  root.render(<Starting name={groupNameIn(pageInfo.inviteLink)} />);
  let onOpen!: (opened: Promise<unknown>) => void;
  const waitFor = watchStart(new Promise((resolve) => (onOpen = resolve)));
  if (!(await untilTexts())) return worker.terminate();
  const notifications = new PageNotifications(worker);
  let isWaiting = true;
  void headStart.then((found) => {
    const early = found?.kind === 'newcomer' ? earlyFormOf(pageInfo, found.retention) : found;
    if (early === null || !isWaiting) return;
    isWaiting = false;
    if (early.kind === 'form') waitFor(BEHIND_FORM_MS);
    root.render(openChat(worker, notifications, early, onOpen));
  });
  worker.listen((event) => {
    const wasWaiting = isWaiting;
    if (['started', 'stopped', 'retired'].includes(event.kind)) isWaiting = false;
    if (event.kind === 'stopped') showObstacle(event.obstacle);
    else if (event.kind === 'files-closed') void closeWorker(worker).then(() => reloadWith(null));
    else if (event.kind === 'loaded') loadScreens();
    else if (event.kind === 'part') trackPart(event.url, event.isMissing);
    else if (event.kind === 'long-history') askAboutHistory(event);
    else if (event.kind === 'retired')
      root.render(<RetiredScreen onResume={() => reloadWith('resumes')} />);
    else if (event.kind === 'started') {
      if (pageInfo.parcel !== null) forgetInvitation();
      forgetDeviceLink();
      if (wasWaiting) root.render(openChat(worker, notifications, null, onOpen));
    } else notifications.handle(event);
  });
}

// Without the styles, load-guard.ts shows its message instead, and in an unsupported browser old-browser.ts.
const isComplete = !('incomplete' in document.documentElement.dataset);
if (launch.kind !== 'unsupported') {
  watchInstallPrompt();
  stopCaretWhenIdle(document.documentElement);
  guardAgainstDoubleTaps();
}
if (isComplete && launch.kind === 'chat') void showChat(launch);
if (isComplete && launch.kind === 'storage-advice') {
  const { inviteLink, place } = launch;
  const stay = (): void => reloadWith('stays');
  addEventListener('hashchange', () => reloadWith(null));
  const screen = (
    <StorageAdviceScreen place={place} groupName={groupNameIn(inviteLink)} onStay={stay} />
  );
  void untilTexts().then((isLoaded) => isLoaded && root.render(screen));
}
