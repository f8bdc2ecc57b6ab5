/** Says that the app can't save, for as long as that lasts. It is independent of any group, since the list of groups may be unsaved too. */
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';

export function UnsavedNotice() {
  const cause = useChat(({ app }) => app.unsaved);
  const isBrowser = useChat(({ app }) => app.capabilities.host === 'browser');
  if (cause === undefined) return null;
  const sentences = isBrowser ? [t.errors.notSaved] : [t.unsaved.banner, t.unsaved.remedies[cause]];
  if (cause !== 'unread') sentences.push(t.unsaved.retries);
  return (
    <NoticeBanner kind="unsaved" role="alert">
      <p>{sentences.join(' ')}</p>
    </NoticeBanner>
  );
}
