/** An invitation to a group, or to come back as an earlier member, with its answers. */
import { useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ReceivedInvitationView } from '../../../shared/ipc/people.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ContactAvatar } from './contact-row.tsx';
import { useGroupNames } from './use-contacts.ts';

export function ReceivedInvitation(props: { readonly invitation: ReceivedInvitationView }) {
  const { earlierName, from, groupNames, id, isSuccessor, joinsAs } = props.invitation;
  const { answerGroupInvitation } = useActions();
  const { isBusy, problem, run } = useCommand();
  const shared = useGroupNames()(from.group);
  const title = useId();
  const sender = sanitizeLine(from.name);
  const groups = groupNames.map((name) => sanitizeLine(name) || t.contacts.received.unnamed);
  const [group = ''] = groups;
  const earlier = earlierName === undefined ? null : sanitizeLine(earlierName);
  const { back, ...texts } = t.contacts.received;
  const answering = (answer: Args<'answerGroupInvitation'>['answer']) => ({
    'aria-disabled': isBusy,
    onClick: () => void run(() => answerGroupInvitation({ id, answer })),
  });
  return (
    <div className="received-invitation" role="group" tabIndex={-1} aria-labelledby={title}>
      <ContactAvatar person={from} />
      <strong id={title} role="status">
        {earlier === null ? texts.title(sender, group) : back.title(sender, earlier)}
      </strong>
      <p className="field-hint">
        {earlier === null
          ? texts.body(sender, shared, group, sanitizeLine(joinsAs))
          : back.body(groups, sender, shared)}
      </p>
      {isSuccessor && <p className="field-hint">{texts.successor(sender, shared)}</p>}
      <FieldError message={problem} />
      <div className="received-answers">
        <Button look="primary" {...answering('accept')}>
          {earlier === null ? t.direct.accept : back.yes}
        </Button>
        <Button {...answering('ignore')}>{earlier === null ? t.direct.ignore : back.no}</Button>
        {earlier === null && <Button {...answering('block')}>{t.direct.block}</Button>}
      </div>
    </div>
  );
}
