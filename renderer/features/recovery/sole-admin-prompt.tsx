/** Asks a group's only admin, who has only one device, to appoint a second admin or to make a recovery file. */
import { LifeBuoy } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import type { RecoveryView } from '../../../shared/ipc/recovery.ts';
import { isCurrentMember } from '../../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { useMediaQuery } from '../../hooks/use-media-query.ts';
import { useMinute } from '../../hooks/use-today.ts';
import { peopleOf, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Banner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ComposerHint } from '../composer/composer-hint.tsx';
import { humansOf } from '../../../shared/mailbox/server-member.ts';
import './recovery.css';

/** A smaller group is easily started anew. */
const PEOPLE_MIN = 3;

export function asksSoleAdmin(
  status: Pick<PeerStatus, 'key' | 'mailbox' | 'members' | 'person'> | null,
  recovery: RecoveryView | undefined,
  { joinedAt, name, ref }: Pick<GroupCard, 'joinedAt' | 'name' | 'ref'>,
  now: number,
): boolean {
  if (status === null || recovery === undefined || recovery.staysSoleAdmin.includes(ref))
    return false;
  // The first day has enough questions.
  if (now < joinedAt + DAY_MS || recovery.file?.opens.includes(name) === true) return false;
  if (recovery.passkey?.state === 'on' && recovery.passkey.misses?.includes(name) !== true)
    return false;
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
  const group = useChat(({ app }) => app.selected ?? undefined);
  const now = useMinute();
  const isDue = useChat(({ app, status }) => {
    const card = selectedGroup(app);
    return card !== undefined && asksSoleAdmin(status, app.recovery, card, now);
  });
  const isCoverable = useChat(({ app }) => app.recovery?.coverable.includes(groupName) === true);
  const hasRoom = useMediaQuery('(min-height: 480px)');
  const [isChoosing, setChoosing] = useState(false);
  if (!isDue || !hasRoom) return null;
  const dismiss = (): void => void dismissRecoveryNotice({ notice: 'sole-admin', group });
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
      <p>{t.recovery.soleAdmin.equal}</p>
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
