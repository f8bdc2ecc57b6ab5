/** Lists the valid invites of all members. */
import { useState } from 'react';
import type { InviteView, InviteKey } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { authorName, isAdmin, isSelfPerson } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { formatShortDay, formatTime } from '../../text/dates.ts';
import { Button } from '../../ui/button.tsx';
import { describeTerms } from './invite-terms.tsx';

/** More people than this are counted instead of named. */
const NAMED_MAX = 3;

export function OpenInvites(props: {
  readonly invites: readonly InviteView[];
  /** The invite whose link the dialog shows. */
  readonly shown: InviteKey | undefined;
  readonly onRevoke: (invite: InviteKey) => Promise<void>;
}) {
  const { invites, onRevoke } = props;
  const status = useChat((state) => state.status);
  const [now] = useState(() => Date.now());
  return (
    <details className="invites">
      <summary>{t.invite.all(invites.length)}</summary>
      <ul>
        {invites.map((invite) => {
          const { key, madeAt, maker } = invite;
          const isOwn = isSelfPerson(status, maker);
          const { people, time } = describeTerms(invite, now);
          return (
            <li key={key} className="open-invite">
              <span>
                <span>{isOwn ? t.invite.byYou : t.invite.by(authorName(status, maker))}</span>
                {madeAt !== undefined &&
                  ` · ${formatShortDay(madeAt, now)}, ${formatTime(madeAt)}`}{' '}
                {key === props.shown && <span className="badge">{t.invite.shownAbove}</span>}
                <span className="field-hint">
                  {[
                    people,
                    time,
                    ...(invite.asks === true ? [t.invite.asking] : []),
                    describeJoined(status, invite),
                  ].join(' · ')}
                </span>
              </span>
              {(isOwn || isAdmin(status)) && (
                <Button onClick={() => void onRevoke(key)}>{t.invite.takeBack}</Button>
              )}
            </li>
          );
        })}
      </ul>
    </details>
  );
}

function describeJoined(status: PeerStatus | null, { key, used }: InviteView): string {
  const joined = status?.members.filter(({ invitedWith }) => invitedWith === key) ?? [];
  return used > 0 && used <= NAMED_MAX && joined.length === used
    ? t.invite.newcomers(joined.map((member) => authorName(status, member.key)))
    : t.invite.joined(used);
}
