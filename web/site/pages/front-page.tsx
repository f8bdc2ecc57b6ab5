/** The landing page, which introduces Lockstep. */
import { Lock, type LucideIcon, MessageCircle, MonitorCheck, UserRound } from 'lucide-react';
import { START_GROUP_FRAGMENT } from '../../../shared/invites/site.ts';
import { Downloads } from './downloads.tsx';
import { PageFrame, type PageProps } from './page-frame.tsx';
import { WindowPicture } from './window-picture.tsx';

/** In the order of the reasons. */
const ICONS: readonly LucideIcon[] = [Lock, MonitorCheck, MessageCircle, UserRound];

export function FrontPage(page: PageProps) {
  const { build, siteRoot, texts } = page;
  const { curious, friends, reasons, steps, title, toPlayground, words } = texts.front;
  return (
    <PageFrame {...page} title={title}>
      <main>
        <section className="hero">
          <h1>{title}</h1>
          {/* The script shows it in a browser that has joined a group. */}
          <a id="open-chat" className="button button-primary" href={`${siteRoot}app/`} hidden>
            {texts.invitation.browserAgain}
          </a>
          <p className="lead">{words}</p>
          <p className="only-phone">{texts.downloads.phone}</p>
          <Downloads {...page} />
          {build.startsGroups && (
            <p>
              <a className="button" href={`${siteRoot}app/${START_GROUP_FRAGMENT}`}>
                {texts.front.inBrowser}
              </a>
            </p>
          )}
          {build.releases !== null && (
            <p className="about">
              {texts.downloads.free} {build.version}.{' '}
              <a href={build.releases}>{texts.downloads.all}</a>
            </p>
          )}
        </section>
        <WindowPicture {...page} />
        <ul className="reasons">
          {reasons.map(([reason, why], index) => {
            const Icon = ICONS[index] ?? Lock;
            return (
              <li key={reason}>
                <Icon size={24} aria-hidden />
                <h2>{reason}</h2>
                <p>{why}</p>
              </li>
            );
          })}
        </ul>
        <section className="friends">
          <h2>{friends}</h2>
          <ol className="steps steps-beside">
            {steps.map(([step, how]) => (
              <li key={step}>
                <h3>{step}</h3>
                <p>{how}</p>
              </li>
            ))}
          </ol>
        </section>
        <section className="curious">
          <h2>{texts.playground}</h2>
          <p>{curious}</p>
          <a className="button" href={`${siteRoot}playground/?${texts.language}`}>
            {toPlayground}
          </a>
        </section>
      </main>
    </PageFrame>
  );
}
