/** Names the groups that the user has left or stopped joining, and whose data waits for a member. The user can give that up. */
import { Hourglass } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useDelayedValue } from '../../hooks/use-delayed-value.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

/** A member who is online confirms a departure sooner than this. */
const SHOWN_AFTER_MS = 1_000;

export function LeavingNotice() {
  const { giveUpLeftGroup } = useActions();
  const leaving = useChat(({ app }) => app.leaving);
  const isShown = useDelayedValue(
    leaving !== undefined,
    (next) => (next ? SHOWN_AFTER_MS : 0),
    false,
  );
  const [asked, setAsked] = useState<string | null>(null);
  const [first] = leaving ?? [];
  if (!isShown || leaving === undefined || first === undefined) return null;
  const texts = { ...t.leaving.waiting, ...(first.isJoin && t.leaving.withdrawing) };
  const alike = leaving.filter(({ isJoin }) => isJoin === first.isJoin);
  return (
    <NoticeBanner kind="leaving" Icon={Hourglass} className="notice-news" role="status">
      <p>{texts.line(alike.map(({ name }) => sanitizeLine(name)))}</p>
      <Button onClick={() => setAsked(first.ref)}>{texts.giveUp}</Button>
      {asked === first.ref && (
        <ConfirmDialog
          title={texts.title(sanitizeLine(first.name))}
          label={texts.delete}
          cancelLabel={texts.wait}
          isDestructive
          onConfirm={() => void giveUpLeftGroup({ ref: asked })}
          onClose={() => setAsked(null)}
        >
          <p>{texts.body}</p>
        </ConfirmDialog>
      )}
    </NoticeBanner>
  );
}
