/** The layout of all pages: the head with its content security policy, the site's name, and the language switch. */
import type { ReactNode } from 'react';
import type { SiteTexts } from '../i18n/en.ts';
import type { SiteBuild } from '../build.ts';
import { sourceRepositoryUrl } from '../release-files.ts';

export interface PageProps {
  readonly build: SiteBuild;
  /** The relative URL of the site's root. */
  readonly siteRoot: string;
  /** The same page in the other language, relative to the site's root. */
  readonly otherLanguagePath: string;
  readonly texts: SiteTexts;
}

export function PageFrame(
  props: PageProps & { readonly title: string; readonly children: ReactNode },
) {
  const { build, otherLanguagePath, siteRoot, texts, title } = props;
  const sources = sourceRepositoryUrl(build.releases);
  const isGerman = texts.language === 'de';
  const otherLanguage = isGerman ? 'en' : 'de';
  const home = isGerman ? `${siteRoot}de/` : siteRoot;
  return (
    <html lang={texts.language}>
      <head>
        <meta charSet="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta httpEquiv="Content-Security-Policy" content={build.policy} />
        <meta name="referrer" content="no-referrer" />
        <title>{`${title} · Lockstep`}</title>
        <meta name="description" content={texts.description} />
        {/* Open Graph tags for link previews in other chat apps. */}
        <meta property="og:title" content={title} />
        <meta property="og:description" content={texts.description} />
        <meta property="og:site_name" content="Lockstep" />
        {build.site !== null && <meta property="og:image" content={`${build.site}/icon.png`} />}
        <link rel="icon" href={`${siteRoot}icon.png`} />
        <link rel="alternate" hrefLang={otherLanguage} href={siteRoot + otherLanguagePath} />
        <style dangerouslySetInnerHTML={{ __html: build.style }} />
        <script dangerouslySetInnerHTML={{ __html: build.script }} />
      </head>
      <body>
        <header className="top">
          <a className="top-name" href={home}>
            <img src={`${siteRoot}icon.png`} width="32" height="32" alt="" />
            Lockstep
          </a>
          <nav className="top-links">
            <a className="only-wide" href={`${siteRoot}playground/?${texts.language}`}>
              {texts.toProtocol}
            </a>
            {sources !== null && <a href={sources}>{texts.source}</a>}
            {/* Without `?en`, the English page redirects visitors who prefer German. */}
            <a
              id="other-language"
              lang={otherLanguage}
              href={`${siteRoot}${otherLanguagePath}${isGerman ? '?en' : ''}`}
            >
              {texts.other}
            </a>
          </nav>
        </header>
        {props.children}
      </body>
    </html>
  );
}
