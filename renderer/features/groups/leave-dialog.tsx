/** Confirmation before leaving, since rejoining needs a new invite. The last admin names a successor here. */
import { useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import { canPostMail } from '../../../shared/mailbox/availability.ts';
import type { PeerError, PersonKey } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { ChatState } from '../../store/chat-state.ts';
import {
  authorName,
  canSendToGroup,
  isLastActiveAdmin,
  lastSeenAt,
  otherMembersPresence,
  peopleOf,
  removerName,
} from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { Select } from '../../ui/select.tsx';
import { ExportDialog } from './export-dialog.tsx';
import { ExportProgressDialog, useExportProgress } from './export-progress.tsx';
import '../../ui/menu/menu.css';

export function LeaveDialog(props: { readonly group: GroupCard; readonly onClose: () => void }) {
  const { group, onClose } = props;
  const { leaveGroup } = useActions();
  const [chosen, setChosen] = useState<PersonKey | null>(null);
  const [isLeaving, setLeaving] = useState(false);
  // The confirmation is unmounted while the request runs, so it can't keep the error itself.
  const [refusal, setRefusal] = useState<string | null>(null);
  const [isExporting, setExporting] = useState(false);
  // Leaving would end an export that is still being written.
  const earlierExport = useExportProgress(group.ref, false);
  // Null until the group's selection has taken effect.
  const status = useChat((state) => (state.app.selected === group.ref ? state.status : null));
  const othersPresence = status === null ? 'here' : otherMembersPresence(status);
  const isRemoved = removerName(status) !== null;
  const isOnOtherDevices = useChat(({ app }) =>
    app.devices?.list.some(
      ({ groups, isSelf }) => !isSelf && groups.some(({ ref }) => ref === group.ref),
    ),
  );
  const usual = group.isDirect === true ? t.direct.leaving : t.leaving;
  const texts = isRemoved ? t.leaving.removed : usual;
  const candidates = useChat(
    useShallow((state) => (state.app.selected === group.ref ? successorsIn(state) : [])),
  );
  const successor = candidates.find((who) => who === chosen) ?? candidates[0];
  // The proposal must not change under the user's finger.
  if (chosen === null && successor !== undefined) setChosen(successor);
  const isUnheard = othersPresence === 'away' && !isRemoved && !(status && canPostMail(status));
  const title = texts.title(sanitizeLine(group.name));
  async function leave(): Promise<Result<unknown, PeerError>> {
    setRefusal(null);
    setLeaving(true);
    const left = await leaveGroup({
      group: group.ref,
      wasOpen: group.phase === 'open',
      ...(successor !== undefined && { successor }),
    });
    if (left.ok) return left;
    setLeaving(false);
    setRefusal(left.error.message);
    return left;
  }
  if (isExporting) return <ExportDialog group={group} onClose={() => setExporting(false)} />;
  if (earlierExport !== null)
    return <ExportProgressDialog group={group} progress={earlierExport} />;
  if (isLeaving) {
    return (
      <Dialog title={title} onClose={onClose}>
        <ProgressLine words={t.leaving.underWay} />
      </Dialog>
    );
  }
  return (
    <ConfirmDialog
      title={title}
      label={texts.leave}
      cancelLabel={texts.stay}
      isDestructive
      onConfirm={leave}
      onClose={onClose}
    >
      <p>{othersPresence === 'none' ? t.leaving.last : texts.body}</p>
      {(group.phase === 'open' || group.phase === 'ended') && (
        <p>
          <Button look="link" onClick={() => setExporting(true)}>
            {t.leaving.exportFirst}
          </Button>
        </p>
      )}
      {successor !== undefined && (
        <Select
          label={t.leaving.successor}
          chosen={successor}
          choices={candidates}
          describe={(who) => authorName(status, who)}
          onChoose={setChosen}
        />
      )}
      {othersPresence !== 'none' && isOnOtherDevices === true && <p>{t.devices.leavesAll}</p>}
      {isUnheard && <p>{t.leaving.unheard}</p>}
      {(group.phase === 'ended' || group.phase === 'opening') && <p>{t.leaving.notOpen}</p>}
      {refusal !== null && <p role="alert">{refusal}</p>}
    </ConfirmDialog>
  );
}

/** Whom the last admin can appoint, the most recently seen first. Empty for every other user. */
function successorsIn(state: ChatState): readonly PersonKey[] {
  const { status } = state;
  if (status === null || !canSendToGroup(status) || !isLastActiveAdmin(state, Date.now()))
    return [];
  const { offline, online } = peopleOf(status);
  return [
    ...online,
    ...offline.toSorted((a, b) => lastSeenAt(state, b.key) - lastSeenAt(state, a.key)),
  ]
    .filter(({ isSelf, isUninvited }) => !isSelf && !isUninvited)
    .map(({ key }) => key);
}
