/** Lets the user drag a fully downloaded file to the desktop or into another program. */
import type { DragEvent } from 'react';
import { useActions } from '../../store/store-context.tsx';
import { isDownloaded, type AttachmentStateProps } from './transfer.tsx';

/** Returns props for the element that shows the file. */
export function useDragOut({ message, state }: Pick<AttachmentStateProps, 'message' | 'state'>) {
  const { dragFileOf } = useActions();
  return {
    draggable: isDownloaded(state),
    onDragStart: (event: DragEvent): void => {
      // The renderer cannot put a file into a drag, so the main process starts a native drag instead.
      event.preventDefault();
      if (isDownloaded(state)) void dragFileOf(message);
    },
  };
}
