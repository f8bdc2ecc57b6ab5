/** Whether elections and voter set changes have rows in the conversation. */
import { hasTypedIds } from '../../../shared/names.ts';
import { useChat } from '../../store/store-context.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';

/** These rows are on by default if the peer ids were chosen by hand (`hasTypedIds`), since such users want to watch the protocol. */
export function useShowsProtocolRows(): boolean {
  const isTouch = useIsTouch();
  return useChat(({ app: { settings }, status }) => {
    const isDefault =
      !isTouch && status !== null && status.direct === undefined && hasTypedIds(status);
    return settings.showsProtocol || (isDefault && settings.hidesElections !== true);
  });
}
