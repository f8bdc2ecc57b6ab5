/**
 * Warns that this browser's storage is limited, and says where the group would be safer. It is on the start screen, so that the user
 * reads it before using an invite.
 */
import type { Retention } from '../../../shared/ipc/capabilities.ts';
import { pageTexts } from '../i18n/texts.ts';
import { CopyLinkButton } from './copy-link-button.tsx';

export function StorageHint({ retention }: { readonly retention: Retention }) {
  const { homeScreenFirst, keepsLittle, link } = pageTexts();
  const keepsOnlyMembership = retention === 'membership';
  // On plain http every browser keeps only the membership, so suggesting another one would not help.
  if (keepsOnlyMembership && !isSecureContext)
    return <aside className="page-note page-footnote page-plain">{keepsLittle}</aside>;
  return (
    <aside className={`page-note page-offer ${keepsOnlyMembership ? '' : 'page-footnote'}`}>
      <p>{keepsOnlyMembership ? `${keepsLittle} ${link.usualBrowser}` : homeScreenFirst}</p>
      <CopyLinkButton />
    </aside>
  );
}
