/** The file for each system. The browser brings the one that fits to the front, and shows what to do with it. */
import type { Build } from '../build.ts';
import { releaseFile, SYSTEMS } from '../release-files.ts';
import type { Texts } from '../texts/english.ts';

export function Downloads({ build, texts }: { readonly build: Build; readonly texts: Texts }) {
  const { releases, version } = build;
  const { files, sources } = texts.downloads;
  if (releases === null) {
    return (
      <div className="downloads-none">
        <p>{sources}</p>
        <pre>npm start</pre>
      </div>
    );
  }
  return (
    <ul className="downloads">
      {SYSTEMS.map((system) => (
        <li key={system} data-system={system}>
          <a className="download" href={releaseFile(releases, version, system)}>
            <span className="download-short">{files[system].short}</span>
            <span className="download-long">{files[system].long}</span>
          </a>
          <div className="download-note">
            <p>{files[system].note}</p>
            {(system === 'windows' || system === 'mac') && (
              <FirstStart {...texts.downloads.asks[system]} />
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

/** The question that a system asks about an app without a paid signature, and what to press. */
function FirstStart({ press, title, why }: Texts['downloads']['asks']['windows']) {
  return (
    <div className="first-start">
      <p>
        <strong>{title}</strong> {why}
      </p>
      <ol>
        {press.map(([before, button]) => (
          <li key={button}>
            {before} <kbd>{button}</kbd>
          </li>
        ))}
      </ol>
    </div>
  );
}
