/** Says what the user has asked for earlier, and what could not be done after all. */
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';

export function FailedJobsNotice() {
  const { dismissFailedJobs } = useActions();
  const failedJobs = useChat(({ app }) => app.failedJobs);
  if (failedJobs === undefined) return null;
  return (
    <NoticeBanner kind="failed-jobs" role="alert">
      <p>{failedJobs.join(' ')}</p>
      <DismissButton onClick={() => void dismissFailedJobs({})} />
    </NoticeBanner>
  );
}
