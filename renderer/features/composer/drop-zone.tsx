/**
 * Handles drops and pasted files anywhere in the window. The target is the conversation, its thread, or the group list
 * entry under the pointer. While a dialog is open, it is that dialog's file input; a dialog without one takes no files.
 */
import { Ban, Upload } from 'lucide-react';
import { type RefObject, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { isFormField } from '../../hooks/input-method.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { type Place, placeIn } from '../../store/composer/place.ts';
import { removerName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { droppedFilesIn, isImageUrlOnly, pastedFilesIn } from '../../store/files/dropped-files.ts';
import { insertAtCursor } from '../../ui/text-area.tsx';
import { useTopDialog } from '../../ui/top-dialog.ts';
import { composerFieldFor, isForThread } from './input-target.ts';
import './drop-zone.css';

interface DragPosition {
  /** The group list entry under the pointer; null elsewhere. */
  readonly listedGroup: GroupRef | null;
}

export function DropZone() {
  const [drag, setDrag] = useState<DragPosition | null>(null);
  const group = useChat(({ app }) => drag?.listedGroup ?? app.selected);
  const rejection = useChat((state) => rejectionIn(state, group));
  const title = useChat(
    ({ app, destination }) =>
      app.groups.find(({ ref }) => ref === group)?.name ?? destination?.person?.name ?? '',
  );
  const conversation = useChat(
    useShallow((state) => (group === null ? personPlaceIn(state) : placeIn(state, group))),
  );
  const thread = useChat((state) => (group === state.app.selected ? state.threadRoot : null));
  const placeAt = (target: EventTarget | null): Place | null =>
    conversation !== null && thread !== null && isForThread(target)
      ? { ...conversation, thread }
      : conversation;
  const acceptsFiles = rejection === null;
  const { attachFiles, endSelection, showWarning, selectGroup } = useActions();
  const isOwnDrag = useOwnDrag();
  const dialog = useTopDialog();
  useListener(window, 'dragover', (event) => {
    const transfer = event.dataTransfer;
    if (transfer === null || isOwnDrag.current) return;
    const hasFiles = transfer.types.includes('Files');
    if (!hasFiles && isFormField(event.target)) return;
    event.preventDefault();
    const isAccepted = dialog === null ? acceptsFiles : hasFiles && fileInputIn(dialog) !== null;
    transfer.dropEffect = isAccepted ? 'copy' : 'none';
    if (hasFiles && dialog === null) setDrag({ listedGroup: groupAt(event.target) });
  });
  // `relatedTarget` is null once the pointer has left the window.
  useListener(window, 'dragleave', (event) => {
    if (event.relatedTarget === null) setDrag(null);
  });
  useListener(window, 'drop', (event) => {
    const transfer = event.dataTransfer;
    setDrag(null);
    if (transfer === null || isOwnDrag.current) return;
    if (dialog !== null) {
      if (transfer.types.includes('Files') || !isFormField(event.target)) event.preventDefault();
      chooseIn(dialog, droppedFilesIn(transfer).files);
      return;
    }
    if (isImageUrlOnly(transfer)) showWarning(t.files.onlyAddress);
    if (!transfer.types.includes('Files')) {
      if (!isFormField(event.target)) insertDroppedText(event, transfer.getData('text/plain'));
      return;
    }
    event.preventDefault();
    const place = placeAt(event.target);
    if (place === null || !acceptsFiles) return;
    const { files, hasFolder } = droppedFilesIn(transfer);
    if (hasFolder) showWarning(t.files.noFolders);
    else if (files.length === 0) showWarning(t.files.noFile);
    // Attachments appear above the composer, which is hidden in selection mode.
    endSelection();
    attachFiles(place, files);
    if (groupAt(event.target) !== null) void selectGroup({ group });
  });
  // Files are attached to the draft even if they are pasted into the search.
  useListener(window, 'paste', (event) => {
    const clipboard = event.clipboardData;
    if (clipboard === null || event.defaultPrevented) return;
    const { files, hasFolder } = pastedFilesIn(clipboard);
    if (dialog !== null) return chooseIn(dialog, files);
    const place = placeAt(event.target);
    if (place === null || (files.length === 0 && !hasFolder)) return;
    event.preventDefault();
    if (rejection !== null) return showWarning(rejection);
    if (hasFolder) showWarning(t.files.noFolders);
    attachFiles(place, files);
  });

  if (drag === null) return null;
  const Icon = acceptsFiles ? Upload : Ban;
  return (
    <div className="drop-zone" data-refused={!acceptsFiles}>
      <Icon size={32} aria-hidden />
      <p>{rejection ?? t.files.dropFor(sanitizeLine(title))}</p>
    </div>
  );
}

/** The chat of two on screen, while it is being made. */
function personPlaceIn({ destination }: ChatState): Place | null {
  return destination?.person === undefined ? null : destination;
}

/** Why a group cannot accept files now; null if it can. */
function rejectionIn(
  { app, destination, phase, status }: ChatState,
  ref: GroupRef | null,
): string | null {
  if (ref === null && destination?.person !== undefined) return null;
  const group = app.groups.find((card) => card.ref === ref);
  if (group === undefined) return t.files.noGroup;
  const isShown = ref === app.selected;
  if (isShown && removerName(status) !== null) return t.files.closed;
  const state = isShown && destination === null ? phase.kind : group.phase;
  if (state === 'open') return null;
  return state === 'ended' ? t.files.closed : t.files.notOpenYet;
}

/** Whether the current drag started in this window. Such drags keep the browser's default behaviour. */
function useOwnDrag(): RefObject<boolean> {
  const isOwnDrag = useRef(false);
  const trackDrag = ({ type }: Event): void => {
    isOwnDrag.current = type === 'dragstart';
  };
  useListener(window, 'dragstart', trackDrag);
  useListener(window, 'dragend', trackDrag);
  // The main process runs file drags, so they fire no `dragend` here. Treat the drag as over when the button is
  // released or the window loses the focus.
  useListener(window, 'pointermove', (event) => event.buttons === 0 && trackDrag(event));
  useListener(window, 'blur', trackDrag);
  return isOwnDrag;
}

function fileInputIn(dialog: HTMLElement): HTMLInputElement | null {
  return dialog.querySelector('input[type="file"]');
}

/** Hands the first file to the dialog, as if it was chosen in the system's file picker. */
function chooseIn(dialog: HTMLElement, [file]: readonly File[]): void {
  const input = fileInputIn(dialog);
  if (input === null || file === undefined) return;
  const chosen = new DataTransfer();
  chosen.items.add(file);
  input.files = chosen.files;
  input.dispatchEvent(new Event('change', { bubbles: true }));
}

/** Inserts dropped text into the composer, wherever it was dropped. */
function insertDroppedText(event: DragEvent, text: string): void {
  event.preventDefault();
  if (text !== '') insertAtCursor(composerFieldFor(event.target), text);
}

function groupAt(target: EventTarget | null): GroupRef | null {
  const line = target instanceof Element ? target.closest<HTMLElement>('[data-ref]') : null;
  return line?.dataset['ref'] ?? null;
}
