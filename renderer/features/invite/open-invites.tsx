/** Lists the valid invites of all members. */
import { useState } from 'react';
import type { InviteView, InviteKey } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { authorName, isAdmin, isSelfPerson } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { describeTerms } from './invite-terms.tsx';

export function OpenInvites(props: {
  readonly invites: readonly InviteView[];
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
          const { key, maker, used } = invite;
          const isOwn = isSelfPerson(status, maker);
          const { people, time } = describeTerms(invite, now);
          return (
            <li key={key} className="open-invite">
              <span>
                <span>{isOwn ? t.invite.byYou : t.invite.by(authorName(status, maker))}</span>
                <span className="field-hint">
                  {[
                    people,
                    time,
                    ...(invite.asks === true ? [t.invite.asking] : []),
                    t.invite.joined(used),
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
