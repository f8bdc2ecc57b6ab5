/** The invite link field, with a summary of the group that the link leads to. */
import { CircleCheck } from 'lucide-react';
import { useEffect, useState } from 'react';
import { isInviteLink } from '../../../shared/invites/link.ts';
import type { InviteLinkInfo } from '../../../shared/ipc/contract.ts';
import { preferredColourOf } from '../../store/colours.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { Avatar } from '../../ui/avatar.tsx';
import { isDhtAddress, addressScopeOf } from '../../text/address-scope.ts';
import { Field } from '../../ui/field.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import type { FieldsProps } from './start-form.ts';
import { InvitedPeople } from './invited-people.tsx';
import { PrivacyHint } from '../invite/privacy-hint.tsx';

export type InviteParseResult =
  | { readonly kind: 'none' }
  | { readonly kind: 'read'; readonly info: InviteLinkInfo }
  | { readonly kind: 'refused'; readonly message: string };

interface InvitationFieldProps extends FieldsProps {
  readonly parsed: InviteParseResult;
  /** The link is valid and was prefilled rather than typed, so only its summary is shown. */
  readonly isPrefilled: boolean;
  /** The card's heading has the summary. */
  readonly isSummaryInHeading: boolean;
}

export function InvitationField(props: InvitationFieldProps) {
  const { change, errorAt, form, isPrefilled, isSummaryInHeading, parsed } = props;
  const refused = parsed.kind === 'refused' ? <span>{parsed.message}</span> : undefined;
  return (
    <>
      {!isPrefilled && (
        <Field
          label={t.invitation.label}
          value={form.inviteLink}
          placeholder={t.invitation.placeholder}
          error={errorAt('inviteLink') ?? refused}
          onChange={(inviteLink) => change({ inviteLink })}
        />
      )}
      {parsed.kind === 'read' && !isSummaryInHeading && errorAt('inviteLink') === undefined && (
        <>
          <InviteSummary invite={parsed.info} hasName={form.name.trim() !== ''} />
          <InvitedPeople people={parsed.info.people} />
        </>
      )}
    </>
  );
}

/** Privacy hint for an invite that uses the DHT, or a warning for one that works on a single network only. */
export function ReachHint({ parsed }: { readonly parsed: InviteParseResult }) {
  if (parsed.kind !== 'read') return null;
  const { seeds, usesMailbox } = parsed.info;
  if (usesMailbox === true) {
    const dht = seeds.some(isDhtAddress) ? [t.invitation.elsewhere] : [];
    const words = [...dht, t.mailbox.invite.privacy, t.mailbox.serversSee];
    return <PrivacyHint words={words.join(' ')} />;
  }
  if (seeds.some(isDhtAddress)) return <PrivacyHint words={t.invitation.elsewhere} />;
  return (
    addressScopeOf(seeds) === 'network' && <p className="field-hint">{t.invitation.onlyNear}</p>
  );
}

/**
 * Warns that a browser peer loaded from a LAN address works only on that LAN, whatever the invite supports. If the link points to
 * the static site and the invite uses the mailbox, it offers to join there instead.
 */
export function LocalPageHint(props: {
  readonly link: string;
  readonly parsed: InviteParseResult;
}) {
  const { link, parsed } = props;
  if (parsed.kind !== 'read' || addressScopeOf([`${location.hostname}:80`]) !== 'network')
    return null;
  const by = sanitizeLine(parsed.info.inviterName);
  const isOnSite = parsed.info.usesMailbox === true && /^https?:/.test(link) && isInviteLink(link);
  return (
    <>
      <p className="start-note">{t.phones.onlyHere(by)}</p>
      {isOnSite ? (
        <a className="button start-go" href={link}>
          {t.phones.joinForGood}
        </a>
      ) : (
        <details className="start-note">
          <summary>{t.phones.elsewhere}</summary>
          {t.phones.askForLink(by)}
        </details>
      )}
    </>
  );
}

function InviteSummary({
  hasName,
  invite,
}: {
  readonly invite: InviteLinkInfo;
  readonly hasName: boolean;
}) {
  // Touch mode omits the instructions: the field and the button are the only things on a phone's screen.
  const isTouch = useIsTouch();
  const whatToDo = !isTouch && (hasName ? t.invitation.pressJoin : t.invitation.nameAndJoin);
  const existingGroup = useChat((state) =>
    state.app.groups.find(({ ref }) => ref === invite.existingGroup),
  );
  const name = sanitizeLine(existingGroup?.name ?? invite.groupName);
  const by = sanitizeLine(invite.inviterName);
  const inviterText = by === '' ? '' : t.invitation.invites(by);
  return (
    <div className="start-found" role="status">
      {name === '' ? (
        <CircleCheck size={20} aria-hidden />
      ) : (
        <Avatar name={name} colour={preferredColourOf(invite.groupId)} size="large" isGroup />
      )}
      <p>
        <strong>{name || inviterText || t.invitation.complete}</strong>{' '}
        {existingGroup === undefined && name !== '' && inviterText !== '' && `${inviterText} `}
        {existingGroup === undefined ? whatToDo : t.invitation.known}
      </p>
    </div>
  );
}

/** Parses the link in the field; stale responses are ignored. */
export function useParsedInvite(link: string): InviteParseResult {
  const { beginLinking, readInvite } = useActions();
  const [parsed, setParsed] = useState<InviteParseResult>({ kind: 'none' });
  useEffect(() => {
    let current = true;
    setParsed({ kind: 'none' });
    if (link === '') return undefined;
    void readInvite({ link }).then((answer) => {
      if (!current) return;
      if (!answer.ok && answer.error.code === 'DEVICE_LINK') void beginLinking({ link });
      setParsed(
        answer.ok
          ? { kind: 'read', info: answer.value }
          : { kind: 'refused', message: answer.error.message },
      );
    });
    return () => {
      current = false;
    };
  }, [link, beginLinking, readInvite]);
  return parsed;
}
