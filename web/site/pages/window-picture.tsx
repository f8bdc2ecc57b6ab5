/** A screenshot of the app in the visitor's colour scheme. */
import { type PageProps, relativeSiteRoot } from './page-frame.tsx';

export function WindowPicture({ place, texts }: Omit<PageProps, 'build'>) {
  const siteRoot = relativeSiteRoot(place);
  return (
    <figure className="window">
      <figcaption>{texts.front.example}</figcaption>
      <picture>
        <source media="(prefers-color-scheme: dark)" srcSet={`${siteRoot}pictures/dark.webp`} />
        <img
          src={`${siteRoot}pictures/light.webp`}
          alt={texts.front.picture}
          width="1440"
          height="900"
        />
      </picture>
    </figure>
  );
}
