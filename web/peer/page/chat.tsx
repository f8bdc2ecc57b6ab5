/** Mounts the renderer on the bridge to the worker, and adds the banners and prompts that only a browser needs. */
import { type ReactElement, useEffect } from 'react';
import { create, useStore } from 'zustand';
import { waitAtMost } from '../../../main/util/wait-at-most.ts';
import { App } from '../../../renderer/app.tsx';
import { isIphoneHomeScreenApp, isIphoneTab } from '../../../renderer/browser-kind.ts';
import { Banner } from '../../../renderer/ui/banner.tsx';
import { HostHint, HostMenuItems } from '../../../renderer/features/shell/host-slots.ts';
import { LoadingScreen } from '../../../renderer/features/shell/phase-cards.tsx';
import { saveDrafts } from '../../../renderer/store/before-unload.ts';
import { type ChatStore, createChatStore } from '../../../renderer/store/chat-store.ts';
import { totalUnreadOf } from '../../../renderer/store/role.ts';
import { groupTitle } from '../../../renderer/store/selectors.ts';
import { ChatProvider, useChat } from '../../../renderer/store/store-context.tsx';
import { Button } from '../../../renderer/ui/button.tsx';
import { t } from '../../../shared/i18n/texts.ts';
import { newerMembersOf } from '../../../shared/protocol-number.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { hasCatalogue, loadCatalogue } from '../i18n/load-catalogue.ts';
import { pageTexts } from '../i18n/texts.ts';
import type { WorkerMessage } from '../messages.ts';
import { tapTargetIn } from '../push-messages.ts';
import { createBridge } from './bridge.ts';
import { screensStore } from './deferred/load-screens.ts';
import { AddIconHint, PasteHint } from './icon-hints.tsx';
import { InstallHint, useInstallPrompt } from './install-hint.tsx';
import {
  forgetInvitation,
  groupNameIn,
  invitationInAddress,
  trackJoinOutcome,
} from './invitation.ts';
import type { CachedScreen } from './launch.ts';
import { type EarlyForm, holdBehindForm } from './newcomer/early-form.ts';
import { NotificationHint, NotificationPermission } from './notification-hint.tsx';
import { onNotificationTap, type PageNotifications } from './notifications.ts';
import { overdueStore } from './overdue.ts';
import { SaveQuestion } from './save-file.tsx';
import { PageLoading } from './screens.tsx';
import { StorageHint } from './storage-hint.tsx';
import { createTapHandler } from './tapped-message.ts';
import { PageUpdates } from './updates.ts';
import { useAppBadge } from './use-app-badge.ts';
import { useIncomingShare } from './use-incoming-share.ts';
import { usePersistentStorage } from './use-persistent-storage.ts';
import { holdUntil, type WorkerClient, type WorkerPort } from './worker-client.ts';
import './screens.css';

type LongHistory = Extract<WorkerMessage, { kind: 'long-history' }>;

/** Upper estimate of the storage per message, kilobytes. */
const MESSAGE_KB = 2;
const CLOSE_WAIT_MS = 3_000;
/** The longest that a newcomer's service worker waits for the first messages, from the worker's start. */
const JOIN_HEAD_START_MS = 4_000;

/** `questions` are the open prompts about loading a very long history; each is shown in its own group. */
const usePage = create(() => ({ questions: [] as readonly LongHistory[], isUpdateReady: false }));

export function askAboutHistory(question: LongHistory): void {
  usePage.setState(({ questions }) => ({ questions: [...questions, question] }));
}

/** Stores the drafts and closes the groups before a reload. A worker that hangs does not prevent it. */
export function closeWorker(worker: WorkerPort): Promise<void> {
  const closed = saveDrafts().then(() => worker.ask({ kind: 'close' }));
  return waitAtMost(Promise.allSettled([closed]), CLOSE_WAIT_MS);
}

function hasNewerMember(status: PeerStatus | null): boolean {
  return status !== null && newerMembersOf(status).length > 0;
}

/** Resolves once the selected conversation has something to show. */
function untilMessages({ store }: ChatStore): Promise<void> {
  return new Promise((resolve) => {
    const unsubscribe = store.subscribe(({ conversation: { foldedPending, rowCount } }) => {
      if (rowCount + foldedPending.rows.length === 0) return;
      unsubscribe();
      resolve();
    });
  });
}

/** Loads the catalogue of a language that the user switches to. */
function followLanguage({ store }: ChatStore): void {
  // New settings re-render the whole window.
  const render = (): void =>
    store.setState(({ app }) => ({ app: { ...app, settings: { ...app.settings } } }));
  store.subscribe(({ app: { settings } }, before) => {
    const { language } = settings;
    if (language !== before.app.settings.language && !hasCatalogue(language, navigator.language))
      void loadCatalogue(language, navigator.language).then(render);
  });
}

/** Connects the renderer's store to the worker, and returns the page's root element. `onOpen` gets the wait for the first live screen. */
export function openChat(
  worker: WorkerClient,
  notifications: PageNotifications,
  early: CachedScreen | EarlyForm | null,
  onOpen: (opened: Promise<unknown>) => void,
): ReactElement {
  const lastScreen = early?.kind === 'cached' ? early : null;
  const behindForm = early?.kind === 'form' ? holdBehindForm(worker, early) : null;
  const held = lastScreen
    ? holdUntil(worker, { kind: 'open', group: lastScreen.app.selected })
    : behindForm;
  const port = held ?? worker;
  const link = invitationInAddress();
  const updates = new PageUpdates();
  const installUpdate = async (): Promise<void> => {
    // What is typed from now on could not be saved.
    document.body.inert = true;
    await closeWorker(port);
    updates.accept();
  };
  const bridge = createBridge(port, forgetInvitation);
  // Sent before the store's first request, so that the invite has left the URL before the back stack pushes history entries.
  if (link !== null)
    void (behindForm?.opened ?? bridge.getApp({})).then(({ selected }) => {
      trackJoinOutcome(link, selected !== null);
      if (selected !== null) forgetInvitation();
    });
  Object.assign(window, { lockstep: bridge });
  onOpen(held?.opened ?? bridge.getApp({}));
  notifications.watch();
  // Selected before the store loads, so that the last visit's group is neither shown nor marked as read.
  const tapped = tapTargetIn(location.hash);
  if (tapped !== null) void bridge.selectGroup({ group: tapped.group });
  const chat = createChatStore(bridge, lastScreen);
  // A newcomer's service worker would take the line and the processor from the worker's start and from the join.
  const joined = behindForm?.opened.then(() => waitAtMost(untilMessages(chat), JOIN_HEAD_START_MS));
  void Promise.resolve(joined).then(() =>
    updates.watch(link !== null, {
      onReady: () => usePage.setState({ isUpdateReady: true }),
      onReplaced: () => void installUpdate(),
    }),
  );
  followLanguage(chat);
  onNotificationTap(createTapHandler(chat));
  chat.store.subscribe(({ status }, before) => {
    if (hasNewerMember(status) && !hasNewerMember(before.status)) updates.check();
  });
  return (
    <ChatProvider chat={chat}>
      <ChatPage
        worker={worker}
        invitedTo={groupNameIn(link)}
        onUpdate={() => void installUpdate()}
        onNotify={() => void notifications.accept()}
      />
    </ChatProvider>
  );
}

function ChatPage(props: {
  readonly worker: WorkerClient;
  /** The group's name in the link that has opened the page. */
  readonly invitedTo: string;
  readonly onUpdate: () => void;
  readonly onNotify: () => void;
}) {
  useIncomingShare();
  useAppBadge(useChat(totalUnreadOf));
  usePersistentStorage(useChat(({ app }) => app.groups.length));
  const { isUpdateReady, questions } = usePage();
  const screens = useStore(screensStore);
  const { theme } = useChat(({ app }) => app.settings);
  const selected = useChat(({ app }) => app.selected);
  const title = useChat(groupTitle);
  const retention = useChat(({ app }) => app.capabilities.retention);
  const warnsOfStorage = useChat(
    ({ app, destination }) =>
      (app.selected ?? destination) === null && (retention === 'membership' || isIphoneTab),
  );
  const isEmptyHomeScreenApp = useChat(
    ({ app }) => isIphoneHomeScreenApp && app.groups.length === 0 && app.selected === null,
  );
  // The colour tokens are `light-dark()` pairs.
  useEffect(() => {
    document.documentElement.style.colorScheme = theme === 'system' ? '' : theme;
  }, [theme]);
  const question = questions.find(({ group }) => group === selected);
  const answer = ({ group }: LongHistory, isWanted: boolean): void => {
    props.worker.tell({ kind: 'history-decided', group, isWanted });
    usePage.setState({ questions: questions.filter((other) => other.group !== group) });
  };
  const { update } = pageTexts();
  const loading = <PageLoading name={title || props.invitedTo} />;
  const hints = <Offers worker={props.worker} onNotify={props.onNotify} />;
  return (
    <div className="page-chat">
      <OverdueNote onReload={props.onUpdate} />
      {warnsOfStorage && (
        <Banner kind="storage">
          <StorageHint retention={retention} />
        </Banner>
      )}
      {isEmptyHomeScreenApp && (
        <Banner kind="paste-link">
          <PasteHint worker={props.worker} />
        </Banner>
      )}
      {question !== undefined && (
        <Banner key={question.group} kind="long-history">
          <HistoryQuestion
            entries={question.entries}
            onAnswer={(isWanted) => answer(question, isWanted)}
          />
        </Banner>
      )}
      {isUpdateReady && (
        <Banner kind="update">
          <aside className="page-note">
            {update.ready}
            <Button onClick={props.onUpdate}>{update.take}</Button>
          </aside>
        </Banner>
      )}
      <div className="page-app">
        <HostHint value={hints}>
          <HostMenuItems value={screens && <screens.InstallMenuItem />}>
            <NotificationPermission onAccept={props.onNotify}>
              <LoadingScreen value={loading}>
                <App screens={screens} onReload={props.onUpdate} />
              </LoadingScreen>
            </NotificationPermission>
          </HostMenuItems>
        </HostHint>
      </div>
      <SaveQuestion />
    </div>
  );
}

function OverdueNote({ onReload }: { readonly onReload: () => void }) {
  const { isStartLate, missingParts } = useStore(overdueStore);
  if (!isStartLate && missingParts.length === 0) return null;
  const { obstacles, overdue } = pageTexts();
  return (
    <Banner kind="overdue">
      <aside className="page-note" role="alert">
        {missingParts.length > 0 ? overdue.part : overdue.start}
        <Button onClick={onReload}>{obstacles['late-start'].action}</Button>
      </aside>
    </Banner>
  );
}

/** The page's offers in a conversation. */
function Offers(props: { readonly worker: WorkerClient; readonly onNotify: () => void }) {
  const step = useInstallPrompt();
  const isExplained = step === 'explained';
  const offerBannerKind = isIphoneTab ? 'iphone-icon' : 'install';
  return (
    <>
      <NotificationHint onAccept={props.onNotify} />
      {step !== null && (
        <Banner kind={isExplained ? 'install-steps' : offerBannerKind}>
          {isIphoneTab ? (
            <AddIconHint isExplained={isExplained} worker={props.worker} />
          ) : (
            <InstallHint isExplained={isExplained} />
          )}
        </Banner>
      )}
    </>
  );
}

function HistoryQuestion(props: {
  readonly entries: number;
  readonly onAnswer: (isWanted: boolean) => void;
}) {
  const { entries, onAnswer } = props;
  const { leave, load, text, title } = pageTexts().longHistory;
  return (
    <aside className="page-note page-offer" aria-label={title}>
      <p>
        <strong>{title}</strong>
        <br />
        {text(t.count(entries), t.count(Math.ceil((entries * MESSAGE_KB) / 1_000)))}
      </p>
      <Button onClick={() => onAnswer(false)}>{leave}</Button>
      <Button look="primary" onClick={() => onAnswer(true)}>
        {load}
      </Button>
    </aside>
  );
}
