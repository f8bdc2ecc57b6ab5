/**
 * The offer to put the page on the Home Screen: a note after the user's first message, until it is answered or ignored, and an item
 * in the conversation's menu. An iPhone has hand-over-note.tsx in place of this note.
 */
import { Menu } from '@base-ui/react/menu';
import { SquarePlus } from 'lucide-react';
import { useEffect } from 'react';
import { create } from 'zustand';
import { ComposerNote } from '../../../renderer/features/composer/composer-note.tsx';
import { useMediaQuery } from '../../../renderer/hooks/use-media-query.ts';
import { useChat } from '../../../renderer/store/store-context.tsx';
import { pageTexts } from '../i18n/texts.ts';
import { isIphoneIcon, isIphoneTab } from './home-screen.ts';

/** `BeforeInstallPromptEvent`, which only Chromium has. */
type InstallPrompt = Event & { readonly prompt: () => Promise<unknown> };

const ANSWERED_KEY = 'lockstep install answered';

/** An offer that was on screen for this long counts as declined, milliseconds. */
const IGNORED_MS = 20_000;

const useInstall = create(() => ({
  offer: null as InstallPrompt | null,
  step: 'unasked' as 'unasked' | 'explained' | 'answered',
}));

/** Call it before the page has loaded: the browser fires its event early. */
export function watchInstallPrompt(): void {
  addEventListener('beforeinstallprompt', (event) => {
    // The browser's own bar would cover the composer.
    event.preventDefault();
    useInstall.setState({ offer: event as InstallPrompt });
  });
  addEventListener('appinstalled', closeInstallOffer);
}

/** Opens the browser's own question, or else says what to do. */
export function install(): void {
  const { offer } = useInstall.getState();
  if (offer === null) return useInstall.setState({ step: 'explained' });
  void offer.prompt();
  useInstall.setState({ offer: null });
  closeInstallOffer();
}

export function closeInstallOffer(): void {
  useInstall.setState({ step: 'answered' });
  localStorage.setItem(ANSWERED_KEY, 'yes');
}

function useCanInstall(): boolean {
  const isPhoneTab =
    useMediaQuery('(pointer: coarse) and (display-mode: browser)') && !isIphoneIcon;
  const keeps = useChat(({ app }) => app.capabilities.retention === 'everything');
  // A web view inside an Android app has no menu for it.
  return isIphoneTab || (isPhoneTab && keeps && !navigator.userAgent.includes('; wv)'));
}

/** Which note is due, if any. An iPhone's tab is asked at each visit and at once, because Safari forgets it. */
export function useInstallOffer(): 'unasked' | 'explained' | null {
  const { step } = useInstall();
  const isOpen = useChat(({ phase }) => phase.kind === 'open');
  const hasWritten = useChat(({ lastSent }) => lastSent !== null);
  if (!useCanInstall() || !isOpen || step === 'answered') return null;
  const isDue = isIphoneTab || (hasWritten && localStorage.getItem(ANSWERED_KEY) === null);
  return isDue || step === 'explained' ? step : null;
}

export function InstallNote({ isExplained }: { readonly isExplained: boolean }) {
  const { accept, byHand, offer } = pageTexts().install;
  useEffect(() => {
    if (isExplained) return undefined;
    const timer = setTimeout(closeInstallOffer, IGNORED_MS);
    return () => clearTimeout(timer);
  }, [isExplained]);
  const action = isExplained ? undefined : { words: accept, run: install };
  return (
    <ComposerNote Icon={SquarePlus} action={action} onClose={closeInstallOffer}>
      {isExplained ? byHand : offer}
    </ComposerNote>
  );
}

export function InstallMenuItem() {
  if (!useCanInstall()) return null;
  return (
    <Menu.Item className="menu-item" onClick={install}>
      <SquarePlus size={16} aria-hidden />
      {pageTexts().install.menu}
    </Menu.Item>
  );
}
