/** Suspense and error boundary for lazy-loaded components. Loading a chunk can fail after an update or while offline. */
// oxlint-disable-next-line no-restricted-imports -- the one place for Suspense
import { createContext, type ReactNode, Suspense, use, useState } from 'react';
import { t } from '../../shared/i18n/texts.ts';
import { Button } from './button.tsx';
import { Dialog } from './dialog.tsx';
import { ErrorBoundary } from './error-boundary.tsx';
import './on-demand.css';

/** Provides the function that saves the drafts and loads the newest version. A retry would not help: browsers cache a failed `import()`. */
export const Reload = createContext<() => void>(() => undefined);

export function OnDemand(props: {
  readonly loading?: ReactNode;
  /** Set if the children are a dialog. A failure to load is then shown in a dialog too. */
  readonly onClose?: () => void;
  readonly children: ReactNode;
}) {
  const [attempt, setAttempt] = useState(1);
  const { onClose } = props;
  const close = (): void => {
    onClose?.();
    setAttempt(attempt + 1);
  };
  const failure =
    onClose === undefined ? (
      <div className="not-loaded">
        <NotLoaded />
      </div>
    ) : (
      <Dialog title={t.cards.broken.title} onClose={close}>
        <NotLoaded />
      </Dialog>
    );
  return (
    <ErrorBoundary key={attempt} fallback={failure}>
      <Suspense fallback={props.loading}>{props.children}</Suspense>
    </ErrorBoundary>
  );
}

function NotLoaded() {
  const reload = use(Reload);
  return (
    <>
      <p role="alert">{t.cards.notLoaded.body}</p>
      <div className="dialog-actions">
        <Button look="primary" onClick={reload}>
          {t.cards.notLoaded.again}
        </Button>
      </div>
    </>
  );
}
