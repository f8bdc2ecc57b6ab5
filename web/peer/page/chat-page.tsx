/** The renderer, with what only a browser has to say or ask. */
import { type ReactElement, useEffect } from 'react';
import { App } from '../../../renderer/app.tsx';
import { useChat } from '../../../renderer/store/store-context.tsx';
import { t } from '../../../shared/i18n/texts.ts';
import { pageTexts } from '../i18n/texts.ts';
import type { WorkerMessage } from '../messages.ts';
import './screens.css';

export type LongHistory = Extract<WorkerMessage, { kind: 'long-history' }>;

/** The storage that a message takes at most, kilobytes. */
const MESSAGE_KB = 2;

interface Props {
  readonly question: LongHistory | undefined;
  readonly onAnswer: (isWanted: boolean) => void;
}

export function ChatPage({ onAnswer, question }: Props): ReactElement {
  const theme = useChat(({ app }) => app.settings.theme);
  // The colour tokens are `light-dark()` pairs.
  useEffect(() => {
    document.documentElement.style.colorScheme = theme === 'system' ? '' : theme;
  }, [theme]);
  if (question !== undefined) return <HistoryQuestion {...question} onAnswer={onAnswer} />;
  return (
    <div className="page-chat">
      <StorageNote />
      <div className="page-app">
        <App />
      </div>
    </div>
  );
}

/** Above the start screen, so that it is read before an invitation is used. */
function StorageNote(): ReactElement | null {
  const isShown = useChat(
    ({ app }) => app.selected === null && app.capabilities.retention === 'membership',
  );
  const { keepsLittle, mayForget } = pageTexts();
  if (!isShown) return null;
  return (
    <aside className="page-note">
      {keepsLittle} {mayForget}
    </aside>
  );
}

function HistoryQuestion({ entries, onAnswer }: LongHistory & Pick<Props, 'onAnswer'>) {
  const { leave, load, text, title } = pageTexts().longHistory;
  return (
    <main className="page-screen">
      <h1>{title}</h1>
      <p>{text(t.count(entries), t.count(Math.ceil((entries * MESSAGE_KB) / 1_000)))}</p>
      <button type="button" className="button button-primary" onClick={() => onAnswer(true)}>
        {load}
      </button>
      <button type="button" className="button" onClick={() => onAnswer(false)}>
        {leave}
      </button>
    </main>
  );
}
