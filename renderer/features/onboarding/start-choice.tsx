/** The first question for a user without groups: join with an invite or an address, or create a group. */
import { MailOpen, Network, Users } from 'lucide-react';
import type { ComponentProps } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { NearbyGroups } from '../invite/nearby.tsx';
import { bindField, type FieldsProps, inviteLinkOr } from './start-form.ts';

const CHOICES = [
  { mode: 'invite', Icon: MailOpen },
  { mode: 'address', Icon: Network },
  { mode: 'start', Icon: Users },
] as const;

/** Equally sized choices, with discovered nearby groups above and the button to search for them below. */
export function StartChoice(
  props: FieldsProps & Pick<ComponentProps<typeof NearbyGroups>, 'onRefuse'>,
) {
  const { change, form, onRefuse } = props;
  const isAnyNear = useChat(
    ({ app }) => app.nearby.groups.length > 0 || app.nearby.outgoingRequest !== null,
  );
  const isAsking = useChat(({ app }) => app.nearby.outgoingRequest?.state === 'waiting');
  const { discovers, listens } = useCapabilities();
  usePastedInvite((inviteLink) => change({ mode: 'invite', inviteLink }));
  return (
    <div className="start-form">
      {isAnyNear && (
        <form className="start-form" onSubmit={(event) => event.preventDefault()}>
          <Field label={t.start.name} {...bindField(props, 'name')} />
          <NearbyGroups name={form.name} onRefuse={onRefuse} submitsOnEnter />
        </form>
      )}
      {!isAsking &&
        CHOICES.filter(({ mode }) => listens || mode !== 'address').map(({ Icon, mode }) => (
          <Button key={mode} className="start-choice" onClick={() => change({ mode })}>
            <Icon size={24} aria-hidden />
            {t.start[mode].door}
          </Button>
        ))}
      {!isAnyNear && discovers && <NearbyGroups name={form.name} onRefuse={onRefuse} />}
    </div>
  );
}

/** Accepts a pasted invite link before its field is shown. */
function usePastedInvite(onInvite: (invite: string) => void): void {
  useListener(document, 'paste', (event) => {
    const { inviteLink } = inviteLinkOr(event.clipboardData?.getData('text') ?? '', {});
    if (inviteLink !== undefined) onInvite(inviteLink);
  });
}
