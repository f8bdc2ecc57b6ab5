/** Cards for the phases without a conversation: loading, main process unreachable, ended. */
import { LoaderCircle, LogOut, TriangleAlert } from 'lucide-react';
import { createContext, type ReactNode, use } from 'react';
import { requiresRejoin, type PeerError } from '../../../shared/model.ts';
import { fatalErrorTextOf } from '../../../shared/i18n/fatal-error-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { CopiedFolderPrompt } from '../recovery/copied-folder-prompt.tsx';
import './start-card.css';

/** A host's own loading screen, which is then shown in place of {@link LoadingCard}. */
export const LoadingScreen = createContext<ReactNode>(null);

/** Shown until the first snapshot arrives. */
export function LoadingCard() {
  const hostScreen = use(LoadingScreen);
  if (hostScreen !== null) return hostScreen;
  return (
    <main className="start">
      <div className="plain-card" role="status">
        <LoaderCircle className="spinner" size={32} aria-hidden />
        <p>{t.cards.opening}</p>
      </div>
    </main>
  );
}

/** The main process did not answer. */
export function UnreachableCard({ message }: { readonly message: string }) {
  const { retry } = useActions();
  return (
    <PhaseCard
      title={t.cards.unreachable}
      body={message}
      again={t.cards.tryAgain}
      onRetry={retry}
    />
  );
}

/** Error boundary fallback for the whole window. */
export function ErrorFallbackCard(props: { readonly onRetry: () => void }) {
  return <PhaseCard {...t.cards.broken} onRetry={props.onRetry} />;
}

/** The group's peer has stopped, either gracefully or with an error that says what to do. */
export function EndedCard(props: {
  readonly error: PeerError | null;
  /** Called when the user wants to rejoin with a new invite. */
  readonly onJoin: () => void;
}) {
  const { error, onJoin } = props;
  const { reopenGroup, selectGroup } = useActions();
  const isBug = error?.code === 'INTERNAL';
  const reopening = {
    again: isBug ? t.cards.tryAgain : t.cards.openAgain,
    onRetry: () => void reopenGroup(),
  };
  if (error === null) return <PhaseCard isCalm {...t.cards.away} {...reopening} />;
  const rejoining = {
    again: t.cards.joinAgain,
    onRetry: () => {
      onJoin();
      void selectGroup({ group: null });
    },
  };
  if (error.hasLeft === true) return <PhaseCard isCalm {...t.endings.left} {...rejoining} />;
  return (
    <PhaseCard
      {...fatalErrorTextOf(error)}
      {...(requiresRejoin(error) ? rejoining : reopening)}
      otherAction={isBug ? <ExportButton /> : error.code === 'CORRUPT' && <RestoreButton />}
    >
      {error.code === 'ID_IN_USE' && <CopiedFolderPrompt />}
      <details className="plain-card-small">
        <summary>{t.common.details}</summary>
        {/* The raw error, as in the log. */}
        <p lang="en">{[error.code, error.message].join(': ')}</p>
      </details>
    </PhaseCard>
  );
}

function ExportButton() {
  const { openDialog } = useActions();
  const group = useChat((state) => state.app.selected);
  if (group === null) return null;
  return <Button onClick={() => openDialog({ kind: 'export', group })}>{t.group.export}</Button>;
}

function RestoreButton() {
  const { run } = useActions();
  return <Button onClick={() => run('restore-backup')}>{t.backup.restore.title}</Button>;
}

function PhaseCard(props: {
  readonly title: string;
  readonly body: string;
  /** The button's label. */
  readonly again: string;
  readonly onRetry: () => void;
  /** Nothing has failed. */
  readonly isCalm?: true;
  readonly otherAction?: ReactNode;
  readonly children?: ReactNode;
}) {
  const Icon = props.isCalm ? LogOut : TriangleAlert;
  return (
    <main className="start">
      <div className="plain-card">
        <Icon size={32} aria-hidden />
        <div className="plain-card-words" role={props.isCalm ? 'status' : 'alert'}>
          <h1>{props.title}</h1>
          <p>{props.body}</p>
        </div>
        {props.children}
        <div className="plain-card-actions">
          {props.otherAction}
          <Button look="primary" onClick={props.onRetry}>
            {props.again}
          </Button>
        </div>
      </div>
    </main>
  );
}
