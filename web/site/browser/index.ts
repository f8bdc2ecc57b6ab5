/** What the pages do in a browser. Each of them says everything important without it. */
import '../styles.css';
import { showInvitation } from './invitation.ts';
import { prefersGerman, systemOf } from './visitor.ts';

const { dataset, lang } = document.documentElement;
const german = document.querySelector<HTMLLinkElement>('link[hreflang=de]');
// Somebody who has chosen English comes with a question in the address.
if (lang === 'en' && german !== null && location.search === '' && prefersGerman(navigator)) {
  location.replace(german.href + location.hash);
}
dataset['script'] = 'on';

addEventListener('DOMContentLoaded', () => {
  const system = systemOf(navigator);
  dataset['system'] = system ?? 'unknown';
  const fitting = document.querySelector(`.downloads [data-system=${system}]`);
  fitting?.classList.add('download-fits');
  fitting?.parentElement?.prepend(fitting);
  for (const download of document.querySelectorAll('.download')) {
    // From now on the pages say what to do with the file.
    download.addEventListener('click', () => {
      download.parentElement?.classList.add('download-taken');
    });
  }
  if (document.querySelector('#invited') !== null) showInvitation(system === 'phone');
});
