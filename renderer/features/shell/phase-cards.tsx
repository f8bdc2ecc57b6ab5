/** Cards for the phases without a conversation: loading, main process unreachable, ended. */
import { LoaderCircle, LogOut, TriangleAlert } from 'lucide-react';
import { createContext, type ReactNode, use, useState } from 'react';
import { requiresRejoin, type PeerError } from '../../../shared/model.ts';
import { groupEndingText } from '../../../shared/i18n/endings.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { CopiedFolderOffer } from '../recovery/copy-offer.tsx';
import '../onboarding/start-card.css';

/** A host's own loading screen, which is then shown in place of {@link LoadingCard}. */
export const LoadingScreen = createContext<ReactNode>(null);

/** Shown until the first snapshot arrives. */
export function LoadingCard() {
  const ofHost = use(LoadingScreen);
  if (ofHost !== null) return ofHost;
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
export function UnreachableCard(props: { readonly message: string }) {
  const { retry } = useActions();
  return (
    <RetryCard
      title={t.cards.unreachable}
      body={props.message}
      again={t.cards.tryAgain}
      onRetry={retry}
    />
  );
}

/** Error boundary fallback for the whole window. */
export function ErrorFallbackCard(props: { readonly onRetry: () => void }) {
  return <RetryCard {...t.cards.broken} onRetry={props.onRetry} />;
}

function RetryCard(props: typeof t.cards.broken & { readonly onRetry: () => void }) {
  return (
    <main className="start">
      <div className="plain-card">
        <TriangleAlert size={32} aria-hidden />
        <h1>{props.title}</h1>
        <p role="alert">{props.body}</p>
        <div className="plain-card-actions">
          <Button look="primary" onClick={props.onRetry}>
            {props.again}
          </Button>
        </div>
      </div>
    </main>
  );
}

interface EndedCardProps {
  readonly error: PeerError | null;
  /** Called when the user wants to rejoin with a new invite. */
  readonly onJoin: () => void;
}

/** The group's peer has stopped, either gracefully or with an error that says what to do. */
export function EndedCard({ error, onJoin }: EndedCardProps) {
  if (error !== null) return <FailedCard error={error} onJoin={onJoin} />;
  return (
    <main className="start">
      <div className="plain-card">
        <LogOut size={32} aria-hidden />
        <h1>{t.cards.away.title}</h1>
        <p role="status">{t.cards.away.body}</p>
        <div className="plain-card-actions">
          <AgainButton />
        </div>
      </div>
    </main>
  );
}

function FailedCard({ error, onJoin }: EndedCardProps & { readonly error: PeerError }) {
  const { copyText, selectGroup } = useActions();
  const [copied, setCopied] = useState(false);
  const { title, body } = groupEndingText(error);
  return (
    <main className="start">
      <div className="plain-card">
        <TriangleAlert size={32} aria-hidden />
        <div className="plain-card-words" role="alert">
          <h1>{title}</h1>
          <p>{body}</p>
        </div>
        {error.code === 'ID_IN_USE' && <CopiedFolderOffer />}
        <details className="plain-card-small">
          <summary>{t.common.details}</summary>
          {/* The raw error message, as in the log. */}
          <p lang="en">{error.message}</p>
        </details>
        <div className="plain-card-actions">
          <Button
            onClick={() => {
              void copyText({ text: `${error.code}: ${error.message}` }).then(setCopied);
            }}
          >
            {copied ? t.common.copied : t.cards.copyDetails}
          </Button>
          {!requiresRejoin(error) ? (
            <AgainButton />
          ) : (
            <Button
              look="primary"
              onClick={() => {
                onJoin();
                void selectGroup({ group: null });
              }}
            >
              {t.cards.joinAgain}
            </Button>
          )}
        </div>
      </div>
    </main>
  );
}

/** Retries, since the cause may be gone. */
function AgainButton() {
  const { reopenGroup } = useActions();
  return (
    <Button look="primary" onClick={() => void reopenGroup()}>
      {t.cards.openAgain}
    </Button>
  );
}
