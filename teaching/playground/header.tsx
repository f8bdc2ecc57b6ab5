/** The playground's header: mode, invariant verdict and share buttons. */
import './header.css';
import { Moon, Sun } from 'lucide-react';
import { useState } from 'react';
import { useMediaQuery } from '../../renderer/hooks/use-media-query.ts';
import { IconButton } from '../../renderer/ui/icon-button.tsx';
import type { Language } from '../../shared/i18n/texts.ts';
import { lessonRun } from './run/session.ts';
import { ShareButtons } from './share-buttons.tsx';
import { teachingLanguage, texts } from '../i18n/index.ts';
import { session, usePlaygroundState } from './page-session.ts';
import { rovingFocus } from '../views/roving-focus.ts';
import { CheckBadge } from '../views/verdict.tsx';

const LANGUAGES: readonly Language[] = ['en', 'de'];

export function PlaygroundHeader() {
  const { textbook, timeline, at } = usePlaygroundState();
  return (
    <header className="top" ref={rovingFocus}>
      <h1>{texts.title}</h1>
      <ModePicker />
      {/* In a comparison, each run has its own verdict. */}
      {textbook === null && <CheckBadge timeline={timeline} at={at} />}
      <ShareButtons />
      <PlaygroundLanguagePicker />
      <ThemeButton />
    </header>
  );
}

/** Switches between the tour and free play. */
export function ModePicker({ onChoose }: { readonly onChoose?: () => void }) {
  const { isRecorded, run } = usePlaygroundState();
  const isTour = run.lesson !== null;
  const choose = (wantsTour: boolean): void => {
    if (!wantsTour) session.playFreely();
    else if (!isTour) session.show(lessonRun('bully'));
    onChoose?.();
  };
  return (
    <nav className="modes">
      <button type="button" aria-pressed={isTour} onClick={() => choose(true)}>
        {texts.tour}
      </button>
      <button type="button" aria-pressed={!isTour && !isRecorded} onClick={() => choose(false)}>
        {texts.free.title}
      </button>
    </nav>
  );
}

export function PlaygroundLanguagePicker() {
  return (
    <select
      aria-label={texts.language}
      value={teachingLanguage}
      onChange={({ target }) => session.setLanguage(target.value as Language)}
    >
      {LANGUAGES.map((language) => (
        <option key={language} value={language} lang={language}>
          {texts.languages[language]}
        </option>
      ))}
    </select>
  );
}

/** A projector may need a different theme than the computer's. */
export function ThemeButton() {
  const isSystemDark = useMediaQuery('(prefers-color-scheme: dark)');
  const { dataset } = document.documentElement;
  const [chosen, setChosen] = useState(dataset['theme']);
  const isDark = chosen === undefined ? isSystemDark : chosen === 'dark';
  return (
    <IconButton
      label={isDark ? texts.theme.light : texts.theme.dark}
      size={24}
      Icon={isDark ? Sun : Moon}
      onClick={() => {
        dataset['theme'] = isDark ? 'light' : 'dark';
        setChosen(dataset['theme']);
      }}
    />
  );
}
