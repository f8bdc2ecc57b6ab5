/** Says that a damaged device exchanges no messages until the members are confirmed, and offers what this user can do about it. */
import { t } from '../../../shared/i18n/texts.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { RequestButton } from '../../ui/requests/request-button.tsx';

export function UnconfirmedNotice() {
  const { acceptMembers, openDialog } = useActions();
  const status = useChat((state) =>
    state.status?.unconfirmed === undefined ? null : state.status,
  );
  if (status?.unconfirmed === undefined) return null;
  const { confirmedBy, devices, mayConfirm } = status.unconfirmed;
  const texts = t.fork.unconfirmed;
  const namesOf = (keys: typeof devices): string =>
    t.and([...new Set(keys.map((key) => authorName(status, key)))]);
  const ownText = mayConfirm ? texts.mayConfirm : texts.waits;
  const text = devices.includes(status.key) ? ownText : texts.others(namesOf(devices));
  return (
    <NoticeBanner kind="unconfirmed" role="alert">
      <p>{confirmedBy.length > 0 ? texts.confirmedBy(namesOf(confirmedBy)) : text}</p>
      {confirmedBy.map((admin) => (
        <RequestButton key={admin} request={() => acceptMembers({ admin })}>
          {texts.accept(authorName(status, admin))}
        </RequestButton>
      ))}
      {mayConfirm ? (
        <Button onClick={() => openDialog({ kind: 'confirm-members' })}>{texts.check}</Button>
      ) : (
        confirmedBy.length === 0 &&
        status.stale === true && (
          <Button onClick={() => openDialog({ kind: 'fork' })}>{t.fork.alone}</Button>
        )
      )}
    </NoticeBanner>
  );
}
