/**
 * The landing page of an invite link, for visitors who may not have the app. The page is static: only the browser reads
 * the invitation in the URL fragment. Without JavaScript it explains how to paste the message.
 */
import { Downloads } from './downloads.tsx';
import { PageFrame, type PageProps } from './page-frame.tsx';
import { WindowPicture } from './window-picture.tsx';

export function InvitationPage(page: PageProps) {
  const t = page.texts.invitation;
  return (
    <PageFrame {...page} title={t.title}>
      <main className="invitation">
        <div id="invited">
          <span id="face" className="face" aria-hidden hidden />
          {/* The script fills in the names from the link. */}
          <h1 id="invited-title" data-group={t.named} data-by={t.byName} data-both={t.byNameNamed}>
            {t.title}
          </h1>
          <p className="lead">{t.words}</p>
          <p id="only-near" className="warning" hidden>
            {t.onlyNear}
          </p>
        </div>
        <div id="damaged" role="alert" hidden>
          <h1>{t.damaged}</h1>
          <p className="lead">{t.damagedWords}</p>
        </div>
        <div id="expired" role="alert" hidden>
          <h1>{t.expired}</h1>
          <p className="lead" data-words={t.expiredAsk}>
            {t.expiredWords}
          </p>
          <a href={`${page.siteRoot}app/`}>{t.restore}</a>
        </div>
        <BrowserOffer {...page} />
        <section id="on-phone" className="card" hidden>
          <h2>{t.phone}</h2>
          <p>{t.phoneWords}</p>
          <button id="send" type="button" className="button button-primary">
            {t.sendButton}
          </button>
          <p id="sent" role="status" data-done={t.sent} />
        </section>
        <ol id="steps" className="steps card">
          <li>
            <h2>{t.get}</h2>
            <Downloads {...page} />
          </li>
          <li className="with-script">
            <h2>{t.open}</h2>
            <p id="open-words" role="status" data-carried={t.carried}>
              {t.openWords}
            </p>
            <a id="open" className="button" href="lockstep://join">
              {t.openButton}
            </a>
            <p>{t.whenIn}</p>
            <details className="help">
              <summary>{t.paste}</summary>
              <p>{t.pasteWords}</p>
              <button id="copy" type="button" className="button">
                {t.copyButton}
              </button>
              <p id="copied" role="status" data-done={t.copied} data-failed={t.notCopied} />
              <p id="link" hidden />
            </details>
          </li>
          <li className="without-script">
            <h2>{t.open}</h2>
            <p>{t.byHand}</p>
          </li>
        </ol>
        <WindowPicture {...page} />
      </main>
    </PageFrame>
  );
}

/** Hidden unless the invitation names mailbox relays. */
function BrowserOffer({ siteRoot, texts }: PageProps) {
  const t = texts.invitation;
  const chatUrl = `${siteRoot}app/`;
  return (
    <form id="in-browser" className="card" data-chat={chatUrl} hidden>
      <div id="on-iphone" hidden>
        <a id="to-home-screen" className="button button-primary" href={chatUrl}>
          {t.homeScreenButton}
        </a>
        <p className="quiet">{t.onIphone}</p>
      </div>
      <label htmlFor="name">{t.name}</label>
      <div className="join-row">
        <input
          id="name"
          autoComplete="off"
          autoCapitalize="words"
          enterKeyHint="go"
          aria-describedby="name-error"
        />
        <p id="name-error" role="alert" data-missing={t.nameMissing} data-long={t.nameTooLong} />
        <button type="submit" className="button button-primary">
          {t.browserButton}
        </button>
      </div>
      <p className="quiet">{t.browserWords}</p>
      <p>
        <a id="to-restore" href={chatUrl}>
          {t.hasBackup}
        </a>
      </p>
      <details className="help">
        <summary>{t.browserMore}</summary>
        <p>{t.browserTrust}</p>
      </details>
    </form>
  );
}
