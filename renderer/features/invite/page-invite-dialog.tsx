/**
 * The invite dialog of the browser peer. A browser accepts no inbound connections, so it has no address to type. It
 * shares the URL of the site's invitation page, or of this page, with the invite in the fragment.
 */
import { use } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useShare } from '../../hooks/use-share.ts';
import { useChat } from '../../store/store-context.tsx';
import { invitationWith, isLanOnlyLink, isMailLink, isSiteLink } from '../../text/invite-link.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ProgressLine } from '../../ui/progress-line.tsx';
import { QrCode } from '../../ui/qr-code.tsx';
import { AddPeopleSlot, SentInvitationsSlot } from '../contacts/invitation-slots.tsx';
import {
  canSwitchMailboxOn,
  explainMailbox,
  hasServerMember,
  useMailboxCommand,
} from '../mailbox/use-mailbox.ts';
import { FullGroupHint } from './full-group-hint.tsx';
import { HostInviteHint } from './host-invite-hint.ts';
import { InviteOptions, Newcomers } from './invite-dialog.tsx';
import { TermsLine } from './invite-terms.tsx';
import { InviteAccessHint } from './invite-access-hint.tsx';
import { LinkField } from './link-field.tsx';
import { type InviteWithLink, useInvites } from './use-invites.ts';
import './page-invite-dialog.css';

export function PageInviteDialog({ onClose }: { readonly onClose: () => void }) {
  const needsMailbox = useChat(canSwitchMailboxOn);
  return (
    <Dialog title={t.invite.title} onClose={onClose}>
      <Newcomers />
      <FullGroupHint />
      {!needsMailbox && <AddPeopleSlot />}
      <SentInvitationsSlot />
      {needsMailbox ? <MailboxFirst /> : <Invitations />}
    </Dialog>
  );
}

/** A browser peer on the static site is reachable only through the mailbox, so creating the first invite switches the mailbox on. */
function MailboxFirst() {
  const { isBusy, problem, switchOn } = useMailboxCommand();
  const explained = useChat(explainMailbox);
  if (isBusy) return <ProgressLine words={t.invite.making} />;
  return (
    <div className="page-invite">
      <p>{explained}</p>
      {problem !== null && <p role="alert">{problem}</p>}
      <Button look="primary" onClick={switchOn}>
        {t.invite.create}
      </Button>
    </div>
  );
}

function Invitations() {
  const invites = useInvites();
  const { isMaking, markCopied, make, own } = invites;
  const hasServer = useChat(hasServerMember);
  const hint = use(HostInviteHint);
  return (
    <>
      {own !== null && (
        <div className="page-invite">
          {isLanOnlyLink(own.link) && <p>{t.browser.invite.near}</p>}
          <ShareButton key={own.link} invite={own} isHeldBack={isMaking} onShare={markCopied} />
          <TermsLine invite={own} onChange={make} />
          {isMailLink(own.link) && (!hasServer || own.asks === true) && hint}
          {/* Expanded for a LAN-only link, whose guests are near enough to scan the QR code. */}
          <details className="invites" open={isLanOnlyLink(own.link)}>
            <summary>{t.phones.showCode}</summary>
            <QrCode text={urlOf(own.link)} label={t.phones.code} />
          </details>
        </div>
      )}
      <InviteOptions of={invites} />
    </>
  );
}

/** The URL to share. On the static site the invite link already is the URL of the invitation page. */
function urlOf(link: string): string {
  return isSiteLink(link) ? link : `${location.origin}${location.pathname}#${link}`;
}

function ShareButton({
  invite,
  isHeldBack,
  onShare,
}: {
  readonly invite: InviteWithLink;
  /** A link with other terms is about to replace this one. */
  readonly isHeldBack: boolean;
  readonly onShare: () => void;
}) {
  const { link } = invite;
  // The Web Share API is unavailable on plain http.
  const canShare = 'share' in navigator;
  const { Icon, isCopied, share } = useShare(canShare);
  const outcome = isCopied ? t.common.copied : t.browser.invite.notCopied;

  async function passOn(): Promise<void> {
    if (isHeldBack) return;
    onShare();
    await share({ text: invitationWith(urlOf(link), null, true) });
  }

  return (
    <div className="invite-link">
      <LinkField link={urlOf(link)} isHeldBack={isHeldBack} onCopy={onShare} />
      <Button look="primary" aria-disabled={isHeldBack} onClick={() => void passOn()}>
        <Icon size={16} aria-hidden />
        {canShare ? t.browser.invite.share : t.invite.copy}
      </Button>
      <InviteAccessHint invite={invite} outcome={isCopied === null ? null : outcome} />
    </div>
  );
}
