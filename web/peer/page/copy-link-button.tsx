/** Copies the page's address with its invitation, for another browser or the Home Screen app. Absent without an invitation. */
import { useState } from 'react';
import { Button } from '../../../renderer/ui/button.tsx';
import { t } from '../../../shared/i18n/texts.ts';
import { pageTexts } from '../i18n/texts.ts';
import { tryCopyText } from './bridge.ts';
import { invitationInAddress } from './invitation.ts';

export function CopyLinkButton() {
  const [isCopied, setCopied] = useState<boolean | null>(null);
  if (invitationInAddress() === null) return null;
  const { copy, notCopied } = pageTexts().link;
  return (
    <Button aria-live="polite" onClick={() => void tryCopyText(location.href).then(setCopied)}>
      {isCopied === null ? copy : isCopied ? t.common.copied : notCopied}
    </Button>
  );
}
