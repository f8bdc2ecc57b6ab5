/** The QR code that opens the page of this app in a phone's browser, with the invite in the URL's fragment. */
import { useEffect, useId, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/result.ts';
import { reachOf } from '../../text/reach.ts';
import { seedsIn } from '../../text/invite-link.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { QrCode } from '../../ui/qr-code.tsx';
import './phone-invite.css';

export function PhoneInvite({ link }: { readonly link: string }) {
  const listens = useChat((state) => state.app.capabilities.listens);
  return listens && reachOf(seedsIn(link)) !== 'computer' ? <PageCode link={link} /> : null;
}

/** Mounting this component starts the page server. */
function PageCode({ link }: { readonly link: string }) {
  const { servePage } = useActions();
  const large = useId();
  const [page, setPage] = useState<Result<string, PeerError> | null>(null);
  // The link changes with this computer's address, and so does the page's.
  useEffect(() => void servePage().then(setPage), [servePage, link]);
  if (page === null) return null;
  if (!page.ok) return <p className="dialog-note">{page.error.message}</p>;
  const url = `${page.value}#${link}`;
  return (
    <section className="phone-invite" aria-label={t.phones.title}>
      <QrCode text={url} label={t.phones.code} />
      <div className="phone-invite-words">
        <h3>{t.phones.title}</h3>
        <p>{t.phones.scan}</p>
        <button type="button" className="button" popoverTarget={large}>
          {t.phones.enlarge}
        </button>
      </div>
      <p className="field-hint">{t.phones.trust}</p>
      <div id={large} className="phone-invite-large" popover="auto">
        <QrCode text={url} label={t.phones.largeCode} />
      </div>
    </section>
  );
}
