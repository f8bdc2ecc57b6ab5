/** What helps if a group's only admin has lost her device. Nobody can remove her. */
import { t } from '../../../shared/i18n/texts.ts';
import { PEOPLE_PER_REQUEST_MAX } from '../../../shared/ipc/people.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { authorName, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { placeOf } from '../contacts/use-contacts.ts';
import { hasServerMember } from '../mailbox/use-mailbox.ts';
import './lost-devices.css';

export function OnlyAdminDialog(props: { readonly who: PersonKey; readonly onClose: () => void }) {
  const { onClose, who } = props;
  const { getContacts, proposeGroup, run } = useActions();
  const { startsGroups } = useCapabilities();
  const name = useChat(({ status }) => authorName(status, who));
  const card = useChat(({ app }) => selectedGroup(app));
  const hasServer = useChat(hasServerMember);
  const texts = t.contacts.lost.onlyAdmin;

  async function startAnew(): Promise<void> {
    const people = (await getContacts({ to: null })).filter(({ adding, memberships }) => {
      const here = memberships.filter(({ group }) => group === card?.ref);
      return adding === 'possible' && here.length > 0 && here.every((place) => place.who !== who);
    });
    proposeGroup({
      groupName: card?.name ?? '',
      succeeds: card?.ref,
      people: people.slice(0, PEOPLE_PER_REQUEST_MAX).map(placeOf),
    });
    run('new-group');
  }

  return (
    <Dialog title={t.contacts.lost.title(name)} onClose={onClose}>
      <p className="dialog-note">{texts.body(name)}</p>
      <h3 className="section-title">{texts.helps}</h3>
      <ul className="lost-points">
        <li>{texts.recovery(name)}</li>
        {hasServer && <li>{texts.operator(name)}</li>}
        <li>{texts.newGroup(name)}</li>
      </ul>
      {startsGroups && (
        <div className="dialog-actions">
          <Button look="primary" onClick={() => void startAnew()}>
            {texts.start}
          </Button>
        </div>
      )}
    </Dialog>
  );
}
