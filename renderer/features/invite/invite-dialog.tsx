/** The invite dialog: asks where the invitees are, then shows the ways that work from there, one at a time. */
import { Check, Copy } from 'lucide-react';
import { useEffect, useId, useState, type ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupPhase, PeerProfile, InviteReach } from '../../../shared/ipc/contract.ts';
import type { InviteTerms, PeerId } from '../../../shared/model.ts';
import { hasTypedIds } from '../../../shared/names.ts';
import { personsOf, personKeyOf } from '../../../shared/persons.ts';
import { nameOf } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { invitationWith, isLanOnlyLink, isMailLink, seedsIn } from '../../text/invite-link.ts';
import { isReachableFromInternet, addressScopeOf } from '../../text/address-scope.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { AddPeopleSlot, SentInvitationsSlot } from '../contacts/invitation-slots.tsx';
import { ClubServerChoices } from '../mailbox/club-server-choices.tsx';
import { MailboxInviteHint } from '../mailbox/mailbox-invite-hint.tsx';
import { StartAtLoginToggle } from '../settings/staying-online.tsx';
import { FullGroupHint } from './full-group-hint.tsx';
import { OfflineJoinOptions } from './offline-join-options.tsx';
import { InternetUnreachableWarning, InviteInProgress } from './invite-reach.tsx';
import { TermsLine } from './invite-terms.tsx';
import { type InviteWay, InviteWays } from './invite-ways.tsx';
import { JoinByAddress, useJoinCode } from './join-code.tsx';
import { LocationQuestion } from './location-question.tsx';
import { DiscoverableToggle } from './nearby.tsx';
import { OpenInvites } from './open-invites.tsx';
import { LanQrCode, NoPhoneInviteNote, SiteQrCode } from './phone-invite.tsx';
import { PreviewPrompt } from './preview-prompt.tsx';
import { InviteAccessHint } from './invite-access-hint.tsx';
import { useInviteLocation } from './use-invite-location.ts';
import { defaultInviteTerms, type InviteWithLink, useInvites } from './use-invites.ts';
import './invite-dialog.css';

export function InviteDialog(props: {
  readonly phase: Extract<GroupPhase, { readonly kind: 'open' }>;
  readonly onClose: () => void;
}) {
  const { self } = props.phase;
  const { choose, reach, hasMailbox, isAsked, isBusy, mailbox, offersClubServers, problem } =
    useInviteLocation(self);
  const isTypedGroup = useChat(({ status }) => status !== null && hasTypedIds(status));
  const [way, setWay] = useState<InviteWay>('link');
  const answer = (where: InviteReach | null, first: InviteWay = 'link'): void => {
    setWay(first);
    choose(where);
  };
  const isOnDht = useChat(({ status }) => status !== null && status.natTraversal !== 'off');
  const code = useJoinCode(isBusy ? null : `${self.host} ${isOnDht} ${problem}`);
  const address = <JoinByAddress {...code} />;
  const invitation = (
    <Invitation
      address={address}
      reach={reach}
      self={self}
      way={way}
      onWay={setWay}
      onHere={() => answer('here', 'phones')}
    />
  );
  // Until the user has said where the invitees are, a loopback-only listener can invite only peers on this computer.
  const isLocal = reach === null && addressScopeOf([self.host]) === 'computer';
  const isMailboxOn = useChat(({ status }) => status?.mailbox?.state === 'on');
  return (
    <Dialog title={t.invite.title} onClose={props.onClose}>
      <Newcomers />
      <FullGroupHint />
      {(!isLocal || isMailboxOn) && <AddPeopleSlot />}
      <SentInvitationsSlot />
      {isAsked && <LocationQuestion answer={reach} hasMailbox={hasMailbox} onAnswer={answer} />}
      {offersClubServers && <ClubServerChoices />}
      {problem !== null && <p role="alert">{problem}</p>}
      {isBusy && <InviteInProgress reach={mailbox.isBusy ? null : reach} />}
      {!isBusy && reach === 'elsewhere' && <MailboxInviteHint failure={mailbox.problem} />}
      {!isBusy && reach !== null && invitation}
      {!isBusy && !isLocal && reach === null && address}
      {!isBusy && isLocal && (
        <details className="invites" open={isTypedGroup}>
          <summary>{t.invite.thisComputer}</summary>
          <div className="invite-more invite-local">{invitation}</div>
        </details>
      )}
    </Dialog>
  );
}

/** Lists the members who joined since the dialog opened. */
export function Newcomers() {
  const status = useChat((state) => state.status);
  const [initialMembers] = useState(() => new Set(status?.members.map(personKeyOf)));
  const names = personsOf(status?.members ?? [])
    .filter(({ key }) => !initialMembers.has(key))
    .map(({ name }) => name);
  return (
    <p className="invite-newcomers" role="status">
      {names.length > 0 && (
        <>
          <Check size={18} aria-hidden />
          {t.invite.newcomers(names)}
        </>
      )}
    </p>
  );
}

/** The current invite, its actions, and the other open invites. */
function Invitation(props: {
  readonly address: ReactNode;
  readonly reach: InviteReach | null;
  readonly self: PeerProfile;
  readonly way: InviteWay;
  readonly onWay: (way: InviteWay) => void;
  readonly onHere: () => void;
}) {
  const { address, onHere, onWay, reach, self, way } = props;
  const { openDialog } = useActions();
  const invites = useInvites();
  const { markCopied, make, own } = invites;
  const [isCopied, setCopied] = useState(false);
  const natTraversal = useChat((state) => state.status?.natTraversal ?? 'off');
  // Repeat the clock skew notice, because this dialog covers its banner and skew matters most for invites.
  const clockWarning = useChat(({ warning }) =>
    warning?.code === 'CLOCK' ? warning.message : null,
  );
  const isUsable =
    own !== null &&
    (reach !== 'elsewhere' ||
      isMailLink(own.link) ||
      isReachableFromInternet(seedsIn(own.link), self.id, natTraversal));
  const link = (
    <>
      {reach === 'elsewhere' && own !== null && (
        <NoPhoneInviteNote link={own.link} onHere={onHere} />
      )}
      {isUsable && <PreviewPrompt link={own.link} />}
      {isUsable && (
        <ShareableInvite
          reach={reach}
          invite={own}
          self={self}
          onChange={make}
          onCopy={() => {
            markCopied();
            setCopied(true);
          }}
        />
      )}
      {reach === 'elsewhere' && own !== null && <SiteQrCode link={own.link} />}
      {isUsable && isMailLink(own.link) && (
        <OfflineJoinOptions link={own.link} isInviteCopied={isCopied} />
      )}
      {own !== null && !isUsable && (
        <InternetUnreachableWarning isBlocked={natTraversal === 'blocked'} />
      )}
      <InviteOptions of={invites} reach={reach} first={isUsable && <LinkField link={own.link} />}>
        <div className="invite-others">
          <Button onClick={() => openDialog({ kind: 'diagnostics' })}>{t.diagnostics.title}</Button>
        </div>
      </InviteOptions>
    </>
  );
  const phones = <PhoneWay of={invites} isShown={way === 'phones'} />;
  const panels = { link, phones, address, nearby: <DiscoverableToggle /> };
  return (
    <>
      {clockWarning !== null && (
        <p className="dialog-note" role="alert">
          {clockWarning}
        </p>
      )}
      <InviteWays reach={reach} way={way} onWay={onWay} panels={panels} />
    </>
  );
}

/** The current invite as a QR code. The code is mounted even while hidden, because that starts the page server. */
function PhoneWay(props: {
  readonly of: ReturnType<typeof useInvites>;
  readonly isShown: boolean;
}) {
  const { isShown, of: invites } = props;
  const { make, own, problem } = invites;
  if (own === null) return isShown && <InviteOptions of={invites} reach="here" />;
  if (addressScopeOf(seedsIn(own.link)) === 'computer')
    return isShown && <p className="dialog-note">{t.invite.offline}</p>;
  return (
    <>
      <LanQrCode link={own.link} />
      {isShown && (
        <>
          <TermsLine invite={own} onChange={make} />
          {problem !== null && <p role="alert">{problem}</p>}
          <InviteAccessHint invite={own} />
        </>
      )}
    </>
  );
}

/** The progress or failure of creating an invite, and the collapsed options. `first` and `children` are further options. */
export function InviteOptions(props: {
  readonly of: ReturnType<typeof useInvites>;
  readonly reach: InviteReach | null;
  readonly first?: ReactNode;
  readonly children?: ReactNode;
}) {
  const { children, first, reach } = props;
  const { invites, isMaking, make, own, problem, revoke } = props.of;
  return (
    <>
      {own === null && isMaking && <InviteInProgress reach={reach} />}
      {problem !== null && <p role="alert">{problem}</p>}
      {own === null && !isMaking && (
        <Button look="primary" onClick={() => void make(defaultInviteTerms())}>
          {t.invite.renew}
        </Button>
      )}
      <details className="invites">
        <summary>{t.invite.more}</summary>
        <div className="invite-more">
          {first}
          {own !== null && own.until !== 0 && isMailLink(own.link) && (
            <p className="field-hint">{t.mailbox.invite.grace}</p>
          )}
          {invites !== null && invites.length > 0 && (
            <OpenInvites invites={invites} onRevoke={revoke} />
          )}
          {children}
        </div>
      </details>
    </>
  );
}

/** An invite that works from the invitees' location. */
function ShareableInvite(props: {
  readonly reach: InviteReach | null;
  readonly invite: InviteWithLink;
  readonly self: PeerProfile;
  readonly onChange: (terms: InviteTerms) => Promise<void>;
  readonly onCopy: () => void;
}) {
  const { invite, reach, onChange, onCopy, self } = props;
  const { link } = invite;
  const isByMail = isMailLink(link);
  const listensOnNetwork = addressScopeOf([self.host]) !== 'computer';
  const isLocal = !isByMail && addressScopeOf(seedsIn(link)) === 'computer';
  return (
    <>
      {isLocal && (
        <p className="dialog-note">{listensOnNetwork ? t.invite.offline : t.invite.local}</p>
      )}
      <TermsLine invite={invite} onChange={onChange} />
      <CopyButton invite={invite} worksRemotely={!isLocal} onCopy={onCopy} />
      {!isByMail && (
        <div className="invite-hosts">
          <p>
            <Hosts link={link} self={self.id} />
          </p>
          {reach === 'elsewhere' && <StartAtLoginToggle label={t.invite.stayOnline} />}
        </div>
      )}
    </>
  );
}

/** Names the members whose addresses are in the link: one of them must be online for it to work. Any of them can create another link. */
function Hosts({ link, self }: { readonly link: string; readonly self: PeerId }) {
  const status = useChat((state) => state.status);
  const ids = new Set(seedsIn(link).map((seed) => Number.parseInt(seed, 10)));
  const others = [...ids].filter((id) => id !== self).map((id) => nameOf(status, id));
  return others.length === 0
    ? t.invite.onlyYou(isLanOnlyLink(link))
    : t.invite.hosts(others, isLanOnlyLink(link));
}

function CopyButton(props: {
  readonly invite: InviteWithLink;
  /** The link works from another computer. */
  readonly worksRemotely: boolean;
  readonly onCopy: () => void;
}) {
  const { invite, onCopy, worksRemotely } = props;
  const { link } = invite;
  const { copyText } = useActions();
  const download = useChat(({ app }) => app.download ?? null);
  const [copied, setCopied] = useState<'no' | 'yes' | 'failed'>('no');
  useEffect(() => setCopied('no'), [link]);

  async function copy(): Promise<void> {
    onCopy();
    setCopied((await copyText({ text: invitationWith(link, download) })) ? 'yes' : 'failed');
  }

  return (
    <div className="invite-link invite-action">
      <Button
        look={worksRemotely && copied !== 'yes' ? 'primary' : 'plain'}
        onClick={() => void copy()}
      >
        {copied === 'yes' ? <Check size={16} aria-hidden /> : <Copy size={16} aria-hidden />}
        {t.invite.copy}
      </Button>
      <p className="invite-copied" role="status">
        {copied === 'yes' && (isLanOnlyLink(link) ? t.invite.copiedNear : t.invite.copied)}
        {copied === 'failed' && t.invite.notCopied}
      </p>
      <InviteAccessHint invite={invite} />
    </div>
  );
}

/** The raw link. It is long and opaque, so it is shown only among the other options. */
function LinkField({ link }: { readonly link: string }) {
  const id = useId();
  return (
    <div className="invite-link">
      <label className="field-label" htmlFor={id}>
        {t.invite.link}
      </label>
      <input
        id={id}
        className="field-input mono"
        readOnly
        value={link}
        onFocus={(event) => event.target.select()}
      />
    </div>
  );
}
