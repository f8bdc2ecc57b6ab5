/** A screenshot of the app in the visitor's colour scheme. */
import type { PageProps } from './page-frame.tsx';

export function WindowPicture({ siteRoot, texts }: PageProps) {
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
          // A phone's invitation page hides it, and then need not load it.
          loading="lazy"
        />
      </picture>
    </figure>
  );
}
