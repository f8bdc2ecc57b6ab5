/** All pages of the site, in both languages, as HTML. */
import { renderToStaticMarkup } from 'react-dom/server';
import { INVITATION_PAGE } from '../../../shared/invites/link.ts';
import type { SiteBuild } from '../build.ts';
import { siteEnglish } from '../i18n/en.ts';
import { siteGerman } from '../i18n/de.ts';
import { FrontPage } from './front-page.tsx';
import { InvitationPage } from './invitation-page.tsx';

const PAGES = [
  ['', FrontPage],
  [INVITATION_PAGE, InvitationPage],
] as const;

/** HTML keyed by folder: `` and `de/`, `join/` and `de/join/`. */
export function pagesOf(build: SiteBuild): ReadonlyMap<string, string> {
  const pages = new Map<string, string>();
  for (const [path, Page] of PAGES) {
    const otherLanguagePath = `de/${path}`;
    for (const [place, texts] of [
      [{ path, otherLanguagePath }, siteEnglish],
      [{ path: otherLanguagePath, otherLanguagePath: path }, siteGerman],
    ] as const) {
      const page = renderToStaticMarkup(<Page build={build} place={place} texts={texts} />);
      pages.set(place.path, `<!doctype html>${page}`);
    }
  }
  return pages;
}
