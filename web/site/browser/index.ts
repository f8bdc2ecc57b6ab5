/** The site's script: progressive enhancement only, since every page works without it. */
import '../styles.css';
import { hasJoined } from '../../../renderer/store/site-storage.ts';
import { withRestoredFragment } from '../../../shared/invites/link.ts';
import { showInvitation } from './invitation.ts';
import { prefersGerman, visitorPlatformOf } from './visitor.ts';

const { dataset, lang } = document.documentElement;
const german = document.querySelector<HTMLLinkElement>('link[hreflang=de]');
const hasChosenEnglish = new URLSearchParams(location.search).has('en');
const restored = withRestoredFragment(location.href);
if (restored !== null) location.replace(restored);
else if (lang === 'en' && german !== null && !hasChosenEnglish && prefersGerman(navigator)) {
  location.replace(german.href + location.hash);
}
dataset['script'] = 'on';
// Before the first layout, or a phone would show a computer's page for a moment, and load its picture.
const system = visitorPlatformOf(navigator);
dataset['system'] = system ?? 'unknown';

addEventListener('DOMContentLoaded', () => {
  const ownDownload = document.querySelector(`.downloads [data-system=${system}]`);
  ownDownload?.classList.add('download-fits');
  ownDownload?.parentElement?.prepend(ownDownload);
  for (const download of document.querySelectorAll('.download')) {
    // After the click, show the installation instructions.
    download.addEventListener('click', () => {
      download.parentElement?.classList.add('download-taken');
    });
  }
  if (hasJoined()) document.querySelector('#open-chat')?.removeAttribute('hidden');
  if (document.querySelector('#invited') !== null) showInvitation(system === 'phone');
});
