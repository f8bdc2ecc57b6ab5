/** Tells an admin that, by her own or another member's word, a lost device still reads in one of her groups. */
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { NoticeBanner } from '../../ui/banner.tsx';
import { Button } from '../../ui/button.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';
import { placeOf, useGroupNames } from '../contacts/use-contacts.ts';

export function LostDeviceNotice() {
  const { dismissLostWarning, openDialog } = useActions();
  const selected = useChat(({ app }) => app.selected);
  const warnings = useChat(({ app }) => app.people?.warnings) ?? [];
  const nameOf = useGroupNames();
  const warning = warnings.find(({ group }) => group === selected) ?? warnings[0];
  if (warning === undefined) return null;
  const { by, group, id, name } = warning;
  const texts = t.contacts.lost;
  return (
    <NoticeBanner kind="lost-device">
      <p role="status">
        {by === null
          ? texts.ownWarning(name, nameOf(group))
          : texts.warning(by, name, nameOf(group))}
      </p>
      <Button
        onClick={() =>
          openDialog({
            kind: 'lock-out',
            person: placeOf(warning),
            name,
            ...(by !== null && { reporter: by }),
          })
        }
      >
        {texts.review}
      </Button>
      <DismissButton onClick={() => void dismissLostWarning({ id })} />
    </NoticeBanner>
  );
}
