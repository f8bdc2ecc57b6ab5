/** Root component: the group list, the screen for the selected group's phase, the theme and the window title. */
import { useEffect, useInsertionEffect, useState } from 'react';
import { assertNever } from '../shared/util/assert.ts';
import { language as activeLanguage } from '../shared/i18n/texts.ts';
import { START_GROUP_FRAGMENT } from '../shared/invites/site.ts';
import { GroupsButton } from './features/groups/groups-button.tsx';
import { StartCard } from './features/onboarding/start-card.tsx';
import type { StartFormValues } from './features/onboarding/start-form.ts';
import { BackupDialogs } from './features/recovery/backup-dialogs.tsx';
import { DamageNotice } from './features/shell/damage-notice.tsx';
import { UnsavedNotice } from './features/shell/unsaved-notice.tsx';
import {
  EndedCard,
  ErrorFallbackCard,
  LoadingCard,
  UnreachableCard,
} from './features/shell/phase-cards.tsx';
import { useKeptFocus } from './ui/return-focus.ts';
import { type Sidebars, useSidebars } from './ui/use-sidebars.ts';
import { TouchMode } from './features/touch/touch-mode.tsx';
import { useShortcuts } from './hooks/use-shortcuts.ts';
import { saveDrafts } from './store/before-unload.ts';
import { chatAwaitingAdmissionId } from './store/direct.ts';
import { titleOf } from './store/role.ts';
import { useActions, useChat } from './store/store-context.tsx';
import { ErrorBoundary } from './ui/error-boundary.tsx';
import { Reload } from './ui/on-demand.tsx';
import { DeviceDialogs } from './features/devices/device-dialogs.tsx';
import { FailedJobsNotice } from './features/shell/failed-jobs-notice.tsx';

/** Null while the host still loads them. */
type Screens = typeof import('./group-screens.ts') | null;

/** `onReload` replaces the plain reload, so that a browser host can activate an update first. */
export function App(props: { readonly screens: Screens; readonly onReload?: () => void }) {
  const { onReload = reload, screens } = props;
  return (
    <TouchMode>
      <Reload value={onReload}>
        {screens && <screens.CallSlot />}
        <Layout screens={screens} />
      </Reload>
    </TouchMode>
  );
}

function reload(): void {
  void saveDrafts().then(() => location.reload());
}

function Layout({ screens }: { readonly screens: Screens }) {
  const { language, theme } = useChat((state) => state.app.settings);
  const title = useChat(titleOf);
  // Both attributes restyle the whole page, so they are set before anything is measured.
  useInsertionEffect(() => {
    document.documentElement.dataset['theme'] = theme;
  }, [theme]);
  // A change of language re-renders the whole window.
  useInsertionEffect(() => {
    document.documentElement.lang = activeLanguage;
  }, [language]);
  useEffect(() => {
    document.title = title;
  }, [title]);
  useShortcuts();
  useKeptFocus();
  const sides = useSidebars();
  const hasGroups = useChat((state) => state.app.groups.length > 0);
  const isOpen = useChat(
    (state) => state.phase.kind === 'open' || state.phase.kind === 'switching',
  );
  const hasHeader =
    useChat((state) => state.phase.kind === 'joining' || chatAwaitingAdmissionId(state) !== null) ||
    isOpen;
  const [attempt, setAttempt] = useState(1);
  return (
    <div className="app">
      {hasGroups && sides.groups.shown && screens && <screens.GroupList sides={sides} />}
      <div
        className="app-main"
        onPointerDown={isOpen ? undefined : sides.closeOverlay}
        onFocus={isOpen ? undefined : sides.closeOverlay}
      >
        {!hasHeader && <GroupsButton side={sides.groups} />}
        {screens && <screens.JoinRequestNotice />}
        {screens && <screens.RestoreRefusedNotice />}
        <DamageNotice />
        <FailedJobsNotice />
        {screens && <screens.LeavingNotice />}
        <UnsavedNotice />
        {screens && <screens.DropZone />}
        <ErrorBoundary
          key={attempt}
          fallback={<ErrorFallbackCard onRetry={() => setAttempt(attempt + 1)} />}
        >
          <Screen screens={screens} sides={sides} />
        </ErrorBoundary>
      </div>
      {screens && <screens.StillSending />}
      {screens && <screens.DialogOutlet />}
      <DeviceDialogs />
      <BackupDialogs />
    </div>
  );
}

function Screen({ screens, sides }: { readonly screens: Screens; readonly sides: Sidebars }) {
  const phase = useChat((state) => state.phase);
  const { selected, start } = useChat((state) => state.app);
  // Held here so that the form keeps its values after a refused or cancelled attempt.
  const [typed, setTyped] = useState<Partial<StartFormValues>>(
    location.hash === START_GROUP_FRAGMENT ? { mode: 'start' } : {},
  );
  const windowKey = useChat((state) => state.windowKey);
  const earlyChat = useChat(chatAwaitingAdmissionId);
  const isLinking = useChat(({ app }) => (app.devices?.responder ?? null) !== null);
  // An invite link opened through the OS overwrites the form's invite field.
  const { inviteLink } = start;
  useEffect(() => {
    if (inviteLink === '') return;
    setTyped((before) => ({ ...before, mode: 'invite', inviteLink }));
  }, [inviteLink]);
  const { proposeGroup } = useActions();
  const proposal = useChat((state) => state.groupProposal);
  useEffect(() => {
    if (proposal === null) return;
    setTyped({ mode: 'start', ...proposal });
    proposeGroup(null);
  }, [proposal, proposeGroup]);
  // Reset the form for the next group.
  useEffect(() => {
    if (phase.kind === 'open') setTyped({});
  }, [phase.kind]);
  if (earlyChat !== null)
    return screens ? <screens.EarlyChat key={earlyChat} sides={sides} /> : <LoadingCard />;
  switch (phase.kind) {
    case 'loading':
    case 'opening':
      return <LoadingCard />;
    case 'unreachable':
      return <UnreachableCard message={phase.message} />;
    case 'start':
      // Behind the dialog that links this device, a form for joining would mislead.
      return isLinking ? null : <StartCard start={start} typed={typed} onType={setTyped} />;
    case 'joining':
      return screens ? (
        <screens.JoiningWindow key={selected} phase={phase} sides={sides} />
      ) : (
        <LoadingCard />
      );
    case 'switching':
    case 'open':
      if (screens === null) return <LoadingCard />;
      return (
        <screens.ChatWindow
          key={windowKey}
          phase={phase.kind === 'open' ? phase : null}
          sides={sides}
        />
      );
    case 'ended':
      return <EndedCard error={phase.error} onJoin={() => setTyped({ mode: 'invite' })} />;
    default:
      return assertNever(phase, 'phase');
  }
}
