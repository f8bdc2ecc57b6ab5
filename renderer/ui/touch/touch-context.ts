/** Whether the UI is in touch mode: sheets, long presses, bubbles and the back gesture. */
import { createContext, use } from 'react';

export const TouchContext = createContext(false);

export function useIsTouch(): boolean {
  return use(TouchContext);
}
