/** The invite link field, with a summary of the group that the link leads to. */
import { CircleCheck } from 'lucide-react';
import { useEffect, useState } from 'react';
import { isInviteLink } from '../../../shared/invites/join-text.ts';
import type { FormError, InviteLinkInfo } from '../../../shared/ipc/contract.ts';
import type { Result } from '../../../shared/util/result.ts';
import { preferredColourOf } from '../../store/colours.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { Avatar } from '../../ui/avatar.tsx';
import { isDhtAddress, addressScopeOf } from '../../text/address-scope.ts';
import { isSiteLink } from '../../text/invite-link.ts';
import { Field } from '../../ui/field.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import type { FieldsProps } from './start-form.ts';
import { PrivacyHint } from '../invite/privacy-hint.tsx';

interface InvitationFieldProps extends FieldsProps {
  readonly parsed: ReturnType<typeof useParsedInvite>;
  /** The link is valid and was prefilled rather than typed, so only its summary is shown. */
  readonly isPrefilled: boolean;
  /** The card's heading has the summary. */
  readonly isSummaryInHeading: boolean;
}

export function InvitationField(props: InvitationFieldProps) {
  const { change, errorAt, form, isPrefilled, isSummaryInHeading, parsed } = props;
  const refused = parsed?.ok === false ? <span>{parsed.error.message}</span> : undefined;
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
      {parsed?.ok === true && !isSummaryInHeading && errorAt('inviteLink') === undefined && (
        <InviteSummary invite={parsed.value} hasName={form.name.trim() !== ''} />
      )}
    </>
  );
}

/** Privacy hint for an invite that uses the DHT, or a warning for one that works on a single network only. */
export function ReachHint({ invite }: { readonly invite: InviteLinkInfo }) {
  const { seeds, usesMailbox } = invite;
  if (usesMailbox === true) {
    const dht = seeds.some(isDhtAddress) ? [t.invitation.elsewhere] : [];
    const seen = invite.usesClubServer === true ? t.mailbox.club.sees : t.mailbox.serversSee;
    const words = [...dht, t.mailbox.invite.privacy, seen];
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
export function LocalPageHint(props: { readonly link: string; readonly invite: InviteLinkInfo }) {
  const { invite, link } = props;
  const isClubPage = useChat(({ app }) => app.capabilities.relays === 'club');
  if (isClubPage || addressScopeOf([`${location.hostname}:80`]) !== 'network') return null;
  const by = sanitizeLine(invite.inviterName);
  const isOnSite = invite.usesMailbox === true && isSiteLink(link) && isInviteLink(link);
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

/** Parses the link in the field; null while that is empty or being read. Stale responses are ignored. */
export function useParsedInvite(link: string): Result<InviteLinkInfo, FormError> | null {
  const { beginLinking, readInvite } = useActions();
  const [parsed, setParsed] = useState<Result<InviteLinkInfo, FormError> | null>(null);
  useEffect(() => {
    let current = true;
    setParsed(null);
    if (link === '') return undefined;
    void readInvite({ link }).then((answer) => {
      if (!current) return;
      if (!answer.ok && answer.error.code === 'DEVICE_LINK') void beginLinking({ link });
      setParsed(answer);
    });
    return () => {
      current = false;
    };
  }, [link, beginLinking, readInvite]);
  return parsed;
}
