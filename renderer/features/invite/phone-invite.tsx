/**
 * QR codes for inviting a phone. Each holds the URL of the browser peer, served by this app or by the static site, with the invite
 * in the fragment.
 */
import { useEffect, useId, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import { addressScopeOf, isDhtAddress } from '../../text/address-scope.ts';
import { isMailLink, isSiteLink, seedsIn } from '../../text/invite-link.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { QrCode } from '../../ui/qr-code.tsx';
import { isOnClubServer } from '../mailbox/use-mailbox.ts';
import { SiteField } from '../settings/site-field.tsx';
import './phone-invite.css';

/** The site's code if phones elsewhere can use it; otherwise, or on request, the one for this Wi-Fi. */
export function PhoneInvite({ link }: { readonly link: string }) {
  const [prefersLan, setPrefersLan] = useState(false);
  const hasLan = addressScopeOf(seedsIn(link).filter((seed) => !isDhtAddress(seed))) !== 'computer';
  const isClub = useChat(isOnClubServer);
  if (isSiteLink(link) && isMailLink(link) && !prefersLan)
    return (
      <>
        <PhoneCode url={link} />
        {hasLan && !isClub && (
          <Button look="link" onClick={() => setPrefersLan(true)}>
            {t.phones.inviteHere}
          </Button>
        )}
      </>
    );
  return (
    <>
      {hasLan && <LanQrCode link={link} />}
      {isMailLink(link) && !isSiteLink(link) && <NoSiteNote />}
    </>
  );
}

/** The QR code for phones on the same LAN. Mounting it starts the web server that serves the browser peer. */
function LanQrCode({ link }: { readonly link: string }) {
  const { servePage } = useActions();
  const [page, setPage] = useState<Result<string, PeerError> | null>(null);
  // `link` changes whenever this computer's address does, and the URL of the served page then changes too.
  useEffect(() => void servePage().then(setPage), [servePage, link]);
  if (page === null) return null;
  if (!page.ok) return <p className="dialog-note">{page.error.message}</p>;
  return <PhoneCode url={`${page.value}#${link}`} warning={t.phones.trust} />;
}

function NoSiteNote() {
  const [isEntering, setEntering] = useState(false);
  return (
    <div className="dialog-note phone-limit">
      <p>{t.phones.withoutSite}</p>
      <div className="invite-others">
        <Button aria-expanded={isEntering} onClick={() => setEntering(!isEntering)}>
          {t.phones.enterSite}
        </Button>
      </div>
      {isEntering && <SiteField />}
    </div>
  );
}

function PhoneCode({ url, warning }: { readonly url: string; readonly warning?: string }) {
  const large = useId();
  return (
    <section className="phone-invite" aria-label={t.phones.title}>
      <QrCode text={url} label={t.phones.code} />
      <div className="phone-invite-words">
        <h3>{t.phones.title}</h3>
        <p>{t.phones.scan}</p>
        <Button popoverTarget={large}>{t.phones.enlarge}</Button>
        {warning !== undefined && <p className="field-hint">{warning}</p>}
      </div>
      <div id={large} className="phone-invite-large" popover="auto">
        <QrCode text={url} label={t.phones.largeCode} />
      </div>
    </section>
  );
}
