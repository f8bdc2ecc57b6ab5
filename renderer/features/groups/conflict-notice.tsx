/** Says who goes on with another order, and lets an admin choose the one that stays. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { isAdmin, rivalNames } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { RequestButton } from '../../ui/requests/request-button.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';

export function ConflictNotice() {
  const { forkGroup } = useActions();
  const names = useChat(({ status }) => rivalNames(status));
  const mayChoose = useChat(({ status }) => status?.direct !== undefined || isAdmin(status));
  const isSplit = useChat(({ status }) => status?.isSplit === true);
  const [dismissed, setDismissed] = useState('');
  if (names === '' || names === dismissed) return null;
  const { conflict } = t.fork;
  const choice = mayChoose ? conflict.choose : conflict.adminChooses;
  return (
    <NoticeBanner kind="conflict" role="status">
      <p>
        {conflict.text(names)} {isSplit ? conflict.split : choice}
      </p>
      {mayChoose && (
        <>
          <RequestButton request={() => forkGroup({ how: 'create' })}>
            {conflict.keep}
          </RequestButton>
          {!isSplit && (
            <RequestButton request={() => forkGroup({ how: 'repair' })}>
              {conflict.yield}
            </RequestButton>
          )}
        </>
      )}
      <DismissButton onClick={() => setDismissed(names)} />
    </NoticeBanner>
  );
}
