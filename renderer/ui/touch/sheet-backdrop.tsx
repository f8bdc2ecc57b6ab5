/**
 * In touch mode a menu or popover is a bottom sheet (styles/touch/sheets.css). This goes before the popup, inside its
 * positioner, and closes it on a tap outside or on the back gesture.
 */
import { useBackGesture } from './back-stack.ts';
import { useIsTouch } from './touch-context.ts';

export function SheetBackdrop({ onClose }: { readonly onClose: () => void }) {
  useBackGesture(true, onClose);
  return useIsTouch() && <div className="sheet-backdrop" aria-hidden onClick={onClose} />;
}
