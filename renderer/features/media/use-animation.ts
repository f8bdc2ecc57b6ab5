/**
 * Pictures that move do so only while somebody points at them, and never in a window that nobody works in. So there is never
 * more than one.
 */
import { useEffect, useState } from 'react';
import { useActions, useChat } from '../../store/store-context.tsx';
import { useFocused } from '../conversation/conversation-hooks.ts';
import { isWhole, type StatedProps } from '../files/transfer.tsx';

type Shown = Pick<StatedProps, 'file' | 'message' | 'state'>;

/** Whether a picture has several frames. The app reads that from its bytes, once all of them are here. */
export function useAnimated({ file, message, state }: Shown): boolean {
  const { isAnimated } = useActions();
  const [animated, setAnimated] = useState<string | null>(null);
  const isAsked = file.media === 'picture' && isWhole(state);
  useEffect(() => {
    if (isAsked) void isAnimated({ message }).then((is) => is && setAnimated(message));
  }, [isAnimated, isAsked, message]);
  return animated === message;
}

export function useMoving(shown: Shown) {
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
