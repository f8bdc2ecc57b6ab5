/** The people whom this device has invited, and who have not joined yet. */
import { useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { SentInvitationView } from '../../../shared/ipc/people.ts';
import { ok } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ContactSummary } from './contact-row.tsx';
import { placeKeyOf } from './use-contacts.ts';

export function SentInvitations(props: { readonly invitations: readonly SentInvitationView[] }) {
  const { withdrawInvitation } = useActions();
  const { problem, run } = useCommand();
  const status = useChat((state) => state.status);
  const all = useChat(({ app }) => app.people?.sent) ?? [];
  const title = useId();

  /** The addressee sees the invitations to come back as one, so they are taken back in all groups. */
  async function withdraw(sent: SentInvitationView) {
    const isSameReturn = ({ earlier, to }: SentInvitationView): boolean =>
      earlier !== undefined && placeKeyOf(to) === placeKeyOf(sent.to);
    const withdrawn = sent.earlier === undefined ? [sent] : all.filter(isSameReturn);
    const outcomes = await Promise.all(withdrawn.map(({ id }) => withdrawInvitation({ id })));
    return outcomes.find((outcome) => !outcome.ok) ?? ok(null);
  }

  return (
    <section className="sent-invitations">
      <h2 className="section-title" id={title}>
        {t.contacts.sent.title}
      </h2>
      <FieldError message={problem} />
      <ul aria-labelledby={title}>
        {props.invitations.map((sent) => (
          <li key={sent.id} className="contact">
            <ContactSummary person={sent.to}>
              <span className="field-hint">
                {sent.earlier === undefined
                  ? t.contacts.sent.notJoined
                  : t.contacts.sent.returnsAs(authorName(status, sent.earlier))}
              </span>
              <Button
                look="link"
                aria-label={t.contacts.sent.takeBack(sanitizeLine(sent.to.name))}
                onClick={() => void run(() => withdraw(sent))}
              >
                {t.invite.takeBack}
              </Button>
            </ContactSummary>
          </li>
        ))}
      </ul>
    </section>
  );
}
