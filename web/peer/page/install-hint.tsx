/**
 * The offer to put the page on the Home Screen: a hint after the user's first message, until they answer it or leave the chat.
 * An iPhone has icon-hints.tsx in place of this hint.
 */
import { SquarePlus } from 'lucide-react';
import { use, useEffect, useRef } from 'react';
import { create } from 'zustand';
import { isIphoneHomeScreenApp, isIphoneTab, isWebView } from '../../../renderer/browser-kind.ts';
import { ComposerHint } from '../../../renderer/features/composer/composer-hint.tsx';
import { IsConversationCovered } from '../../../renderer/features/shell/host-slots.ts';
import { useMediaQuery } from '../../../renderer/hooks/use-media-query.ts';
import { useChat } from '../../../renderer/store/store-context.tsx';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { pageTexts } from '../i18n/texts.ts';

/** `BeforeInstallPromptEvent`, which only Chromium has. */
type InstallPrompt = Event & { readonly prompt: () => Promise<unknown> };

const ANSWERED_KEY = 'lockstep install answered';

const useInstall = create(() => ({
  browserPrompt: null as InstallPrompt | null,
  step: 'unasked' as 'unasked' | 'explained' | 'answered',
  /** The group in which the hint was shown, until it is closed. */
  seenIn: null as GroupRef | null,
}));

/** Call it before the page has loaded: the browser fires its event early. */
export function watchInstallPrompt(): void {
  addEventListener('beforeinstallprompt', (event) => {
    // The browser's own bar would cover the composer.
    event.preventDefault();
    useInstall.setState({ browserPrompt: event as InstallPrompt });
  });
  addEventListener('appinstalled', closeInstallPrompt);
}

/** Opens the browser's install prompt, or shows instructions if there is none. */
export function install(): void {
  const { browserPrompt } = useInstall.getState();
  if (browserPrompt === null) return useInstall.setState({ step: 'explained' });
  void browserPrompt.prompt();
  useInstall.setState({ browserPrompt: null });
  closeInstallPrompt();
}

export function closeInstallPrompt(): void {
  useInstall.setState({ step: 'answered', seenIn: null });
  localStorage.setItem(ANSWERED_KEY, 'yes');
}

export function useCanInstall(): boolean {
  const isPhoneTab =
    useMediaQuery('(pointer: coarse) and (display-mode: browser)') && !isIphoneHomeScreenApp;
  const hasPersistentLog = useChat(({ app }) => app.capabilities.retention === 'everything');
  return isIphoneTab || (isPhoneTab && hasPersistentLog && !isWebView);
}

/**
 * Which install hint to show, if any. In a Safari tab on an iPhone it appears at once on every visit, until the user has linked
 * another phone device, such as the Home Screen app.
 */
export function useInstallPrompt(): 'unasked' | 'explained' | null {
  const { seenIn, step } = useInstall();
  const selected = useChat(({ app }) => app.selected);
  const hasLeftChat = use(IsConversationCovered) || selected !== seenIn;
  useEffect(() => {
    if (seenIn !== null && hasLeftChat) closeInstallPrompt();
  }, [hasLeftChat, seenIn]);
  const isOpen = useChat(({ phase }) => phase.kind === 'open');
  const hasWritten = useChat(({ lastSent }) => lastSent !== null);
  const hasOtherPhone = useChat(
    ({ app }) => app.devices?.list.some(({ isSelf, kind }) => !isSelf && kind === 'phone') === true,
  );
  if (!useCanInstall() || !isOpen || step === 'answered') return null;
  const isDue = isIphoneTab
    ? !hasOtherPhone
    : seenIn !== null || (hasWritten && localStorage.getItem(ANSWERED_KEY) === null);
  return isDue || step === 'explained' ? step : null;
}

export function InstallHint({ isExplained }: { readonly isExplained: boolean }) {
  const { accept, byHand, offer } = pageTexts().install;
  const selected = useChat(({ app }) => app.selected);
  const box = useRef<HTMLDivElement>(null);
  // Another screen may cover the hint, so it counts as seen only once it is visible. Later visits then omit it.
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      useInstall.setState(({ seenIn }) => ({ seenIn: seenIn ?? selected }));
      localStorage.setItem(ANSWERED_KEY, 'yes');
    });
    if (box.current !== null) observer.observe(box.current);
    return () => observer.disconnect();
  }, [selected]);
  const action = isExplained ? undefined : { label: accept, run: install };
  return (
    <div ref={box}>
      <ComposerHint Icon={SquarePlus} action={action} onClose={closeInstallPrompt}>
        {isExplained ? byHand : offer}
      </ComposerHint>
    </div>
  );
}
