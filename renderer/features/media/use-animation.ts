/** Animated pictures play only while hovered in a focused window, so at most one plays at a time. */
import { useEffect, useState } from 'react';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isDownloaded, type AttachmentStateProps } from '../files/transfer.tsx';
import { useFocused } from '../../hooks/use-focused.ts';

type Shown = Pick<AttachmentStateProps, 'file' | 'messageId' | 'state'>;

/** Whether a picture is animated. This is read from the file once it is fully downloaded. */
export function useAnimated({ file, messageId, state }: Shown): boolean {
  const { isAnimated } = useActions();
  const [animated, setAnimated] = useState<string | null>(null);
  const canBeChecked = file.media === 'picture' && isDownloaded(state);
  useEffect(() => {
    if (canBeChecked)
      void isAnimated({ message: messageId }).then((answer) => answer && setAnimated(messageId));
  }, [isAnimated, canBeChecked, messageId]);
  return animated === messageId;
}

export function useHoverPlayback(shown: Shown) {
  const [isPointed, setPointed] = useState(false);
  const isAnimated = useAnimated(shown);
  const isFocused = useFocused();
  const isCovered = useChat(({ dialog }) => dialog !== null);
  return {
    isAnimated,
    isMoving: isPointed && isFocused && !isCovered && isAnimated,
    onPointerEnter: () => setPointed(true),
    onPointerLeave: () => setPointed(false),
  };
}
