/** Lets a file that is all here be dragged to the desktop or into another program. */
import type { DragEvent } from 'react';
import { useActions } from '../../store/store-context.tsx';
import { isWhole, type StatedProps } from './transfer.tsx';

/** Properties for the element that shows the file. */
export function useDragOut({ message, state }: Pick<StatedProps, 'message' | 'state'>) {
  const { dragFileOf } = useActions();
  return {
    draggable: isWhole(state),
    onDragStart: (event: DragEvent): void => {
      // A page can't put a file into a drag: the main process starts one in the place of this.
      event.preventDefault();
      if (isWhole(state)) void dragFileOf(message);
    },
  };
}
