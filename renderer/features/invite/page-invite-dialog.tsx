/**
 * The invite dialog of a browser. A browser accepts no connections, so there is no location to choose: the invitation
 * is this page's own address with the invite in its fragment.
 */
import { Check, Copy, Share2 } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { isLanOnlyLink } from '../../text/invite-link.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { QrCode } from '../../ui/qr-code.tsx';
import { Newcomers } from './invite-dialog.tsx';
import { InviteInProgress } from './invite-reach.tsx';
import { TermsLine } from './invite-terms.tsx';
import { OpenInvites } from './open-invites.tsx';
import { defaultInviteTerms, useInvites } from './use-invites.ts';
import './page-invite-dialog.css';

export function PageInviteDialog({ onClose }: { readonly onClose: () => void }) {
  const { invites, isMaking, keep, make, own, problem, takeBack } = useInvites(null);
  return (
    <Dialog title={t.invite.title} onClose={onClose}>
      <Newcomers />
      {own !== null && <Invitation key={own.link} link={own.link} onShare={keep} />}
      {own === null && isMaking && <InviteInProgress friends={null} />}
      {problem !== null && <p role="alert">{problem}</p>}
      {own === null && !isMaking && (
        <button
          type="button"
          className="button button-primary"
          onClick={() => void make(defaultInviteTerms(null))}
        >
          {t.invite.renew}
        </button>
      )}
      <details className="invites">
        <summary>{t.invite.more}</summary>
        <div className="invite-more">
          {own !== null && <TermsLine invite={own} onChange={make} />}
          {invites !== null && invites.length > 0 && (
            <OpenInvites invites={invites} onTakeBack={takeBack} />
          )}
        </div>
      </details>
    </Dialog>
  );
}

function Invitation({ link, onShare }: { readonly link: string; readonly onShare: () => void }) {
  const { copyText } = useActions();
  const [isCopied, setCopied] = useState<boolean | null>(null);
  const url = `${location.origin}${location.pathname}#${link}`;
  // Plain http has no share sheet.
  const canShare = 'share' in navigator;
  const Icon = canShare ? Share2 : isCopied === true ? Check : Copy;

  async function passOn(): Promise<void> {
    onShare();
    const copy = async () => setCopied(await copyText({ text: url }));
    if (!canShare) return copy();
    return navigator.share({ url }).catch(async (error: unknown) => {
      const isCancelled = error instanceof DOMException && error.name === 'AbortError';
      if (!isCancelled) await copy();
    });
  }

  return (
    <div className="page-invite">
      <QrCode text={url} label={t.phones.code} />
      <p>{isLanOnlyLink(link) ? t.browser.invite.near : t.browser.invite.anywhere}</p>
      <button type="button" className="button button-primary" onClick={() => void passOn()}>
        <Icon size={16} aria-hidden />
        {canShare ? t.browser.invite.share : t.invite.copy}
      </button>
      <p className="field-hint" role="status">
        {isCopied === null
          ? t.invite.trust
          : isCopied
            ? t.words.copied
            : t.browser.invite.notCopied}
      </p>
    </div>
  );
}
