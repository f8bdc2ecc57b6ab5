/** The offer to install the page, where the browser can. Once it is accepted or dismissed, it never comes again. */
import { SquarePlus } from 'lucide-react';
import { create } from 'zustand';
import { ComposerNote } from '../../../renderer/features/composer/composer-note.tsx';
import { useIsTouch } from '../../../renderer/ui/touch/touch-context.ts';
import { pageTexts } from '../i18n/texts.ts';

/** `BeforeInstallPromptEvent`, which only Chromium has. */
type InstallPrompt = Event & { readonly prompt: () => Promise<unknown> };

const ANSWERED_KEY = 'lockstep install answered';

const useInstall = create(() => ({ offer: null as InstallPrompt | null }));

/** Call it before the page has loaded: the browser fires its event early. */
export function watchInstallPrompt(): void {
  addEventListener('beforeinstallprompt', (event) => {
    // The browser's own bar would cover the composer.
    event.preventDefault();
    if (localStorage.getItem(ANSWERED_KEY) === null)
      useInstall.setState({ offer: event as InstallPrompt });
  });
  addEventListener('appinstalled', close);
}

function close(): void {
  useInstall.setState({ offer: null });
  localStorage.setItem(ANSWERED_KEY, 'yes');
}

export function InstallNote() {
  const { offer } = useInstall();
  // A computer has no Home Screen.
  if (!useIsTouch() || offer === null) return null;
  const words = pageTexts().install;
  const run = (): void => {
    void offer.prompt();
    close();
  };
  return (
    <ComposerNote Icon={SquarePlus} action={{ words: words.accept, run }} onClose={close}>
      {words.offer}
    </ComposerNote>
  );
}
