/** Decides whether the touch UI hides technical terms. */
import { useChat } from '../../store/store-context.tsx';
import { useIsTouch } from './touch-context.ts';

/** Whether message numbers and technical terms stay hidden: in touch mode, unless the user has asked for the details. */
export function useHidesProtocolDetails(): boolean {
  const showsDetails = useChat(({ app }) => app.settings.showsProtocol);
  return useIsTouch() && !showsDetails;
}
