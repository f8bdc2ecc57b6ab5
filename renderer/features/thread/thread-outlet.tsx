/** Renders the open thread, whose panel is loaded on demand. */
import { lazy } from 'react';
import type { PersonKey } from '../../../shared/model.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';

const ThreadPanel = lazy(async () => ({
  default: (await import('./thread-panel.tsx')).ThreadPanel,
}));

export function ThreadOutlet(props: {
  readonly selfPerson: PersonKey;
  readonly isCovering: boolean;
}) {
  const { openThread } = useActions();
  const root = useChat((state) => state.threadRoot);
  if (root === null) return null;
  return (
    <OnDemand onClose={() => openThread(null)}>
      <ThreadPanel key={root} root={root} {...props} />
    </OnDemand>
  );
}
