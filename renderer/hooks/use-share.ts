/** Shares a text through the Web Share API, or else copies it to the clipboard. */
import { Check, Copy, type LucideIcon, Share2 } from 'lucide-react';
import { useState } from 'react';
import { useActions } from '../store/store-context.tsx';

interface Sharing {
  /** The icon of the button. */
  readonly Icon: LucideIcon;
  /** Null until copying was tried. */
  readonly isCopied: boolean | null;
  readonly share: (data: { readonly text: string }) => Promise<void>;
}

/** A share sheet that fails falls back to the clipboard; one that the user cancels does not. */
export function useShare(canShare: boolean): Sharing {
  const { copyText } = useActions();
  const [isCopied, setCopied] = useState<boolean | null>(null);
  const share: Sharing['share'] = async (data) => {
    const copy = async (): Promise<void> => setCopied(await copyText(data));
    if (!canShare) return copy();
    return navigator.share(data).catch(async (error: unknown) => {
      const isCancelled = error instanceof DOMException && error.name === 'AbortError';
      if (!isCancelled) await copy();
    });
  };
  return { Icon: canShare ? Share2 : isCopied === true ? Check : Copy, isCopied, share };
}
