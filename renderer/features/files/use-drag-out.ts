/** Lets the user drag a fully downloaded file to the desktop or into another program. */
import type { DragEvent } from 'react';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useActions } from '../../store/store-context.tsx';
import { type AttachmentStateProps, isDownloaded } from './transfer.tsx';

/** Returns props for the element that shows the file. */
export function useDragOut({
  messageId,
  state,
}: Pick<AttachmentStateProps, 'messageId' | 'state'>) {
  const { dragFileOf } = useActions();
  const isDraggable = useCapabilities().opensFiles && isDownloaded(state);
  return {
    draggable: isDraggable,
    onDragStart: (event: DragEvent): void => {
      // The renderer cannot put a file into a drag, so the main process starts a native drag instead.
      event.preventDefault();
      if (isDraggable) void dragFileOf(messageId);
    },
  };
}
