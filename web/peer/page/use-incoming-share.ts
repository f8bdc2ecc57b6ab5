/** Opens the share dialog for content that another app has shared with this page (Web Share Target). */
import { useEffect } from 'react';
import { useActions, useChat } from '../../../renderer/store/store-context.tsx';
import { takeShare } from '../share-target.ts';

/** Looks for a share once the app has loaded. No listener is needed, because sharing always reloads the page. */
export function useIncomingShare(): void {
  const { openDialog } = useActions();
  const isLoaded = useChat(
    ({ isCached, phase }) => !isCached && phase.kind !== 'loading' && phase.kind !== 'opening',
  );
  useEffect(() => {
    if (!isLoaded) return;
    void takeShare().then((share) => share !== null && openDialog({ kind: 'share', ...share }));
  }, [isLoaded, openDialog]);
}
