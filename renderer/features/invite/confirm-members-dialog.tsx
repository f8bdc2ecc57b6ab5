/** After damage, the user confirms who belongs to the group, and which links are open. What they untick ends. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { correctionsOf, type ListedRight } from '../../../shared/status/unconfirmed-members.ts';
import { authorName, isSelfPerson } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatShortDay, formatTime } from '../../text/dates.ts';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';
import { Section } from '../../ui/section.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { describeTerms } from './invite-terms.tsx';

const SECTIONS = ['remove', 'dismiss', 'retire', 'revoke'] as const;

const idOf = ({ correction, key }: ListedRight): string => `${correction} ${key}`;

export function ConfirmMembersDialog({ onClose }: { readonly onClose: () => void }) {
  const { confirmMembers } = useActions();
  const status = useChat((state) => state.status);
  const [unticked, setUnticked] = useState<readonly string[]>([]);
  const [now] = useState(Date.now);
  // The missing part may come back while the dialog is open.
  if (status?.unconfirmed?.mayConfirm !== true) return null;
  const { rights } = status.unconfirmed;
  const texts = t.fork.unconfirmed.dialog;
  const ended = rights.filter((right) => unticked.includes(idOf(right)));
  return (
    <ConfirmDialog
      title={texts.title}
      label={texts.confirm}
      isDestructive
      onConfirm={() => confirmMembers(correctionsOf(ended))}
      onClose={onClose}
    >
      <p>{rights.length === 0 ? texts.nothing : texts.body}</p>
      {SECTIONS.filter((kind) => rights.some(({ correction }) => correction === kind)).map(
        (kind) => (
          <Section key={kind} title={texts.sections[kind]}>
            {rights
              .filter(({ correction }) => correction === kind)
              .map((right) => (
                <ToggleField
                  key={right.key}
                  {...describe(right, status, now)}
                  checked={!ended.includes(right)}
                  onChange={(isOn) => {
                    const others = unticked.filter((id) => id !== idOf(right));
                    setUnticked(isOn ? others : [...others, idOf(right)]);
                  }}
                />
              ))}
          </Section>
        ),
      )}
    </ConfirmDialog>
  );
}

function describe(
  right: ListedRight,
  status: PeerStatus,
  now: number,
): { label: string; hint?: string } {
  const texts = t.fork.unconfirmed.dialog;
  const name = authorName(status, right.person);
  const when = (at: number): string => `${formatShortDay(at, now)}, ${formatTime(at)}`;
  if (right.correction === 'retire') {
    const linkedAt = status.members.find(({ key }) => key === right.key)?.linkedAt;
    return {
      label: name,
      hint: linkedAt === undefined ? texts.firstDevice : texts.linked(when(linkedAt)),
    };
  }
  if (right.correction !== 'revoke') return { label: name };
  const { device, madeAt } = right.invite;
  const { people, time } = describeTerms(right.invite, now);
  const maker = isSelfPerson(status, right.person) ? t.invite.byYou : t.invite.by(name);
  return {
    label: madeAt === undefined ? maker : `${maker} · ${when(madeAt)}`,
    hint: `${device === undefined ? people : texts.forDevice[device]} · ${time}`,
  };
}
