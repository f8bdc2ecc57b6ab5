/** The invite dialog: the people whom the user knows, the invitation, the address, and where they work. */
import { Check, Copy, QrCode as QrCodeIcon } from 'lucide-react';
import { useEffect, useState, type ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupPhase, PeerProfile } from '../../../shared/ipc/contract.ts';
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import type { PeerId } from '../../../shared/model.ts';
import { personsOf, personKeyOf } from '../../../shared/persons.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { nameOf } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { invitationWith, isLanOnlyLink, isMailLink, seedsIn } from '../../text/invite-link.ts';
import { isReachableFromInternet, addressScopeOf } from '../../text/address-scope.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { AddPeopleSlot, SentInvitationsSlot } from '../contacts/invitation-slots.tsx';
import { ClubServerChoices } from '../mailbox/club-server-choices.tsx';
import { StillSendingHint } from '../mailbox/still-sending.tsx';
import { canSwitchMailboxOn, isOnClubServer } from '../mailbox/use-mailbox.ts';
import { ReachLine } from '../reach/reach-line.tsx';
import { useReachCommand } from '../reach/use-reach.ts';
import { StartAtLoginToggle } from '../settings/staying-online.tsx';
import { FullGroupHint } from './full-group-hint.tsx';
import { OfflineJoinOptions } from './offline-join-options.tsx';
import { TermsLine } from './invite-terms.tsx';
import { AddressToType, JoinCodeSection, useJoinCode } from './join-code.tsx';
import { DiscoverableToggle } from './nearby.tsx';
import { LinkField } from './link-field.tsx';
import { OpenInvites } from './open-invites.tsx';
import { PhoneInvite } from './phone-invite.tsx';
import { InviteAccessHint } from './invite-access-hint.tsx';
import { defaultInviteTerms, type InviteWithLink, useInvites } from './use-invites.ts';
import { reachOf } from '../../store/reach.ts';
import './invite-dialog.css';

export function InviteDialog(props: {
  readonly phase: Extract<GroupPhase, { readonly kind: 'open' }>;
  readonly onClose: () => void;
}) {
  const { self } = props.phase;
  const { listenOnAllInterfaces, openDialog } = useActions();
  const invites = useInvites();
  const reach = useReachCommand();
  const listening = useCommand();
  const code = useJoinCode(listening.isBusy ? null : self.host);
  const isMailboxOn = useChat(({ status }) => usesMailbox(status));
  const isOnlyHere =
    useChat(({ status }) => status !== null && reachOf(status) === 'local') &&
    addressScopeOf([self.host]) === 'computer';
  const offersClubServers = useChat(canSwitchMailboxOn) && !reach.isBusy;
  const isClub = useChat(isOnClubServer);
  // Repeat the clock skew notice, because this dialog covers its banner and skew matters most for invites.
  const clockWarning = useChat(({ warning }) =>
    warning?.code === 'CLOCK' ? warning.message : null,
  );
  const { own } = invites;
  return (
    <Dialog title={t.invite.title} onClose={props.onClose}>
      <Newcomers />
      <FullGroupHint />
      {(!isOnlyHere || isMailboxOn) && <AddPeopleSlot />}
      <SentInvitationsSlot />
      {clockWarning !== null && (
        <p className="dialog-note" role="alert">
          {clockWarning}
        </p>
      )}
      {/* A link that is copied while the relays are being chosen would lack them, and one that is being replaced has other terms. */}
      {own !== null && (
        <Invitation
          of={invites}
          invite={own}
          self={self}
          isHeldBack={reach.isBusy || invites.isMaking}
        />
      )}
      {!isClub && <AddressToType />}
      <div className="invite-reach">
        {isOnlyHere ? (
          <div className="reach-line">
            <p role="status">{listening.problem ?? t.invite.local}</p>
            <Button
              aria-disabled={listening.isBusy}
              onClick={() => void listening.run(listenOnAllInterfaces)}
            >
              {t.invite.letIn}
            </Button>
          </div>
        ) : (
          <ReachLine command={reach} />
        )}
        {offersClubServers && <ClubServerChoices />}
      </div>
      <InviteOptions of={invites}>
        {isClub && <AddressToType />}
        <JoinCodeSection {...code} />
        <DiscoverableToggle />
        <div className="invite-others">
          <Button onClick={() => openDialog({ kind: 'diagnostics' })}>{t.diagnostics.title}</Button>
        </div>
      </InviteOptions>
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

/** The current invite: to copy, or as a QR code. */
function Invitation(props: {
  readonly of: ReturnType<typeof useInvites>;
  readonly invite: InviteWithLink;
  readonly self: PeerProfile;
  readonly isHeldBack: boolean;
}) {
  const { invite, isHeldBack, of: invites, self } = props;
  const { link } = invite;
  const { copyText } = useActions();
  const download = useChat(({ app }) => app.download ?? null);
  const natTraversal = useChat(({ status }) => status?.natTraversal ?? 'off');
  const [copied, setCopied] = useState<'no' | 'yes' | 'failed'>('no');
  const [showsCode, setShowsCode] = useState(false);
  useEffect(() => setCopied('no'), [link]);
  const isByMail = isMailLink(link);
  const isOnlyHere = !isByMail && addressScopeOf(seedsIn(link)) === 'computer';
  const isOffline = isOnlyHere && addressScopeOf([self.host]) !== 'computer';
  const isUnfound =
    !isByMail &&
    natTraversal !== 'off' &&
    !isReachableFromInternet(seedsIn(link), self.id, natTraversal);

  async function copy(): Promise<void> {
    if (isHeldBack) return;
    invites.markCopied();
    setCopied((await copyText({ text: invitationWith(link, download) })) ? 'yes' : 'failed');
  }

  return (
    <>
      <div className="invite-link invite-action">
        <div className="invite-buttons">
          <LinkField link={link} isHeldBack={isHeldBack} onCopy={invites.markCopied} />
          <Button
            look={!isOnlyHere && copied !== 'yes' ? 'primary' : 'plain'}
            aria-disabled={isHeldBack}
            onClick={() => void copy()}
          >
            {copied === 'yes' ? <Check size={16} aria-hidden /> : <Copy size={16} aria-hidden />}
            {t.invite.copy}
          </Button>
          {!isOnlyHere && (
            <Button aria-expanded={showsCode} onClick={() => setShowsCode(!showsCode)}>
              <QrCodeIcon size={16} aria-hidden />
              {t.invite.qrCode}
            </Button>
          )}
        </div>
        <p className="invite-copied" role="status">
          {copied === 'yes' && (isLanOnlyLink(link) ? t.invite.copiedNear : t.invite.copied)}
          {copied === 'failed' && t.invite.notCopied}
        </p>
      </div>
      {showsCode && !isOnlyHere && !isHeldBack && <PhoneInvite link={link} />}
      {isOffline && <p className="dialog-note">{t.invite.offline}</p>}
      {isUnfound && !isHeldBack && (
        <p className="dialog-note" role="status">
          {t.invite.reachability[natTraversal]}
        </p>
      )}
      <TermsLine invite={invite} onChange={invites.make} />
      <InviteAccessHint invite={invite} />
      {isByMail && <OfflineJoinOptions invite={invite} isInviteCopied={copied === 'yes'} />}
      {!isByMail && !isLanOnlyLink(link) && !isOnlyHere && (
        <p className="field-hint">
          <Hosts link={link} self={self.id} />
        </p>
      )}
      {!isByMail && natTraversal !== 'off' && !isHeldBack && (
        <StartAtLoginToggle label={t.invite.stayOnline} />
      )}
    </>
  );
}

/** The progress or failure of creating an invite, and the collapsed options. `children` are further options. */
export function InviteOptions(props: {
  readonly of: ReturnType<typeof useInvites>;
  readonly children?: ReactNode;
}) {
  const { children } = props;
  const { invites, isMaking, make, own, problem, revoke } = props.of;
  return (
    <>
      {own === null && isMaking && <ProgressLine words={t.invite.making} />}
      {problem !== null && <p role="alert">{problem}</p>}
      {own === null && !isMaking && (
        <Button look="primary" onClick={() => void make(defaultInviteTerms())}>
          {t.invite.renew}
        </Button>
      )}
      <details className="invites">
        <summary>{t.invite.more}</summary>
        <div className="invite-more">
          {own !== null && own.until !== 0 && isMailLink(own.link) && (
            <p className="field-hint">
              {own.asks === true ? t.mailbox.invite.graceAsking : t.mailbox.invite.grace}
            </p>
          )}
          {children}
          {invites !== null && invites.length > 0 && (
            <OpenInvites invites={invites} shown={own?.key} onRevoke={revoke} />
          )}
        </div>
      </details>
      <StillSendingHint />
    </>
  );
}

/** Names the members whom the link reaches from anywhere: one of them must be online for it to work. Any of them can create another link. */
function Hosts({ link, self }: { readonly link: string; readonly self: PeerId }) {
  const status = useChat((state) => state.status);
  const far = seedsIn(link).filter((seed) => addressScopeOf([seed]) === 'everywhere');
  const ids = new Set(far.map((seed) => Number.parseInt(seed, 10)));
  const others = [...ids].filter((id) => id !== self).map((id) => nameOf(status, id));
  return others.length === 0 ? t.invite.onlyYou : t.invite.hosts(others);
}
