/** Copies this peer's address, and shows a tick until the focus leaves. */
import { Check, Copy } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { IconButton } from '../../ui/icon-button.tsx';

export function CopyAddressButton({ address }: { readonly address: string }) {
  const { copyText } = useActions();
  const [copied, setCopied] = useState<string | null>(null);
  return (
    <IconButton
      Icon={copied === address ? Check : Copy}
      size={14}
      label={copied === address ? t.status.addressCopied : t.status.copyAddress}
      onClick={() =>
        void copyText({ text: address }).then((isDone) => setCopied(isDone ? address : null))
      }
      onBlur={() => setCopied(null)}
    />
  );
}
