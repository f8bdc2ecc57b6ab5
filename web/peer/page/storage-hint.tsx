/** On the start screen, so that it is read before an invitation is used: where the group would be kept better. */
import type { Retention } from '../../../shared/ipc/capabilities.ts';
import { pageTexts } from '../i18n/texts.ts';
import { CopyLinkButton } from './copy-link-button.tsx';

export function StorageHint({ retention }: { readonly retention: Retention }) {
  const { homeScreenFirst, keepsLittle, link } = pageTexts();
  const isLittle = retention === 'membership';
  // On plain http every browser keeps little.
  if (isLittle && !isSecureContext)
    return <aside className="page-note page-footnote page-plain">{keepsLittle}</aside>;
  return (
    <aside className={`page-note page-offer ${isLittle ? '' : 'page-footnote'}`}>
      <p>{isLittle ? `${keepsLittle} ${link.usualBrowser}` : homeScreenFirst}</p>
      <CopyLinkButton />
    </aside>
  );
}
