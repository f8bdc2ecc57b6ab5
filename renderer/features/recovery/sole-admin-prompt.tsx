/** Asks a group's only admin, who has only one device, to appoint a second admin or to make a recovery file. */
import { LifeBuoy } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { RecoveryView } from '../../../shared/ipc/recovery.ts';
import { isCurrentMember } from '../../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { useMediaQuery } from '../../hooks/use-media-query.ts';
import { peopleOf, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ComposerHint } from '../composer/composer-hint.tsx';
import { humansOf } from '../../../shared/mailbox/server-member.ts';
import './recovery.css';

/** A smaller group is easily started anew. */
const PEOPLE_MIN = 5;

export function asksSoleAdmin(
  status: Pick<PeerStatus, 'key' | 'mailbox' | 'members' | 'person'> | null,
  recovery: RecoveryView | undefined,
  groupName: string,
): boolean {
  if (status === null || recovery === undefined || recovery.isSoleAdminDismissed) return false;
  if (recovery.file?.opens.includes(groupName) === true) return false;
  const self = personKeyOf(status);
  const people = humansOf(status).filter(isCurrentMember);
  return (
    people.length >= PEOPLE_MIN &&
    people.every(({ admin, key }) => (admin === true) === (key === self)) &&
    devicesOf(self, status.members).filter(isCurrentMember).length === 1
  );
}

export function SoleAdminPrompt() {
  const { dismissRecoveryNotice, openDialog } = useActions();
  const groupName = useChat(({ app }) => selectedGroup(app)?.name ?? '');
  const isDue = useChat(({ app, status }) => asksSoleAdmin(status, app.recovery, groupName));
  const isCoverable = useChat(({ app }) => app.recovery?.coverable.includes(groupName) === true);
  const hasRoom = useMediaQuery('(min-height: 480px)');
  const [isChoosing, setChoosing] = useState(false);
  if (!isDue || !hasRoom) return null;
  const dismiss = (): void => void dismissRecoveryNotice({ notice: 'sole-admin' });
  return (
    <Banner kind="sole-admin">
      <ComposerHint Icon={LifeBuoy} onClose={dismiss}>
        {t.recovery.soleAdmin.question}{' '}
        <span className="recovery-buttons">
          <Button look="link" onClick={() => setChoosing(true)}>
            {t.recovery.soleAdmin.add}
          </Button>
          {isCoverable && (
            <Button look="link" onClick={() => openDialog({ kind: 'recovery' })}>
              {t.recovery.make}
            </Button>
          )}
        </span>
      </ComposerHint>
      {isChoosing && <AdminChoice onClose={() => setChoosing(false)} />}
    </Banner>
  );
}

/** Leads to a member's profile, which has the button that appoints them. */
function AdminChoice({ onClose }: { readonly onClose: () => void }) {
  const { openDialog } = useActions();
  const status = useChat((state) => state.status);
  if (status === null) return null;
  const { offline, online } = peopleOf(status);
  const others = [...online, ...offline].filter(({ key }) => key !== personKeyOf(status));
  return (
    <Dialog title={t.recovery.soleAdmin.add} onClose={onClose}>
      <div className="recovery-buttons">
        {others.map(({ key, name }) => (
          <Button
            key={key}
            onClick={() => {
              onClose();
              openDialog({ kind: 'person', who: key });
            }}
          >
            <bdi className="truncate">{name}</bdi>
          </Button>
        ))}
      </div>
    </Dialog>
  );
}
