/** What the renderer's host can do. A control whose capability is absent is not rendered. */
import type { Capabilities } from '../../shared/ipc/capabilities.ts';
import { useChat } from '../store/store-context.tsx';

export function useCapabilities(): Capabilities {
  return useChat((state) => state.app.capabilities);
}

/** Browsers allow copying a picture only in a secure context, so not on plain http. */
export function useCanCopyPictures(): boolean {
  return useCapabilities().host === 'desktop' || window.isSecureContext;
}
