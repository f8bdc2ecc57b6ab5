/** Lets the user drag a fully downloaded file to the desktop or into another program. */
import type { DragEvent } from 'react';
import { useActions } from '../../store/store-context.tsx';
import { isWhole, type StatedProps } from './transfer.tsx';

/** Returns props for the element that shows the file. */
export function useDragOut({ message, state }: Pick<StatedProps, 'message' | 'state'>) {
  const { dragFileOf } = useActions();
  return {
    draggable: isWhole(state),
    onDragStart: (event: DragEvent): void => {
      // The renderer cannot put a file into a drag, so the main process starts a native drag instead.
      event.preventDefault();
      if (isWhole(state)) void dragFileOf(message);
    },
  };
}
