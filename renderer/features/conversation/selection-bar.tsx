/** Actions for the selected messages. Replaces the composer in selection mode. */
import { Copy, Forward, type LucideIcon, Trash2, X } from 'lucide-react';
import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { platformChordOf } from '../../hooks/use-shortcuts.ts';
import { forwardDialogFor, isDeletable } from '../../store/conversation/references.ts';
import { selectedMessages } from '../../store/conversation/selection.ts';
import { transcriptOf } from '../../store/conversation/transcript.ts';
import { otherGroups } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useBackGesture } from '../../ui/touch/back-stack.ts';
import { DeletionDialog } from '../message/deletion-dialog.tsx';
import './selection-bar.css';
import { useToday } from '../../hooks/use-today.ts';

export function SelectionBar() {
  const { copyText, endSelection, openDialog } = useActions();
  useBackGesture(true, endSelection);
  const [isDeleting, setDeleting] = useState(false);
  const state = useChat((chat) => chat);
  const { status } = state;
  const today = useToday();
  const chosen = selectedMessages(state);
  const isEmpty = chosen.length === 0;
  const canDelete = chosen.some((message) => isDeletable(status, message));

  async function copy(): Promise<void> {
    if (isEmpty) return;
    if (await copyText({ text: transcriptOf(chosen, status, today) })) endSelection();
  }

  useInitialCheckboxFocus();
  // Escape leaves selection mode and the copy shortcut copies the selection, unless another element handles the key.
  useListener(window, 'keydown', (event) => {
    const { key, target } = event;
    if (event.defaultPrevented || !isInConversation(target)) return;
    const isCopy = platformChordOf(event) === 'Mod+C';
    if (key !== 'Escape' && !isCopy) return;
    event.preventDefault();
    if (isCopy) void copy();
    else endSelection();
  });

  return (
    <section className="choice" aria-label={t.selection.title}>
      <div className="selection-bar">
        <IconButton
          Icon={X}
          label={t.common.cancel}
          title={t.composer.cancelHint}
          onClick={endSelection}
        />
        <p role="status">{t.selection.chosen(chosen.length)}</p>
        <ActionButton
          Icon={Copy}
          label={t.common.copy}
          isEnabled={!isEmpty}
          onClick={() => void copy()}
        />
        {otherGroups(state).length > 0 && (
          <ActionButton
            Icon={Forward}
            label={t.message.forward}
            isEnabled={!isEmpty}
            onClick={() => openDialog(forwardDialogFor(chosen, status))}
          />
        )}
        <ActionButton
          Icon={Trash2}
          label={t.message.delete}
          isEnabled={canDelete}
          hint={isEmpty || canDelete ? undefined : t.selection.onlyOwn}
          onClick={() => setDeleting(true)}
        />
      </div>
      {isDeleting && canDelete && (
        <DeletionDialog
          messages={chosen}
          onDelete={endSelection}
          onClose={() => setDeleting(false)}
        />
      )}
    </section>
  );
}

function ActionButton(props: {
  readonly label: string;
  /** Why the action is disabled, if that is not obvious. */
  readonly hint?: string | undefined;
  readonly isEnabled: boolean;
  readonly onClick: () => void;
  /** The icon, shown without the label in a narrow window. */
  readonly Icon: LucideIcon;
}) {
  const { hint, Icon, isEnabled, onClick, label } = props;
  return (
    <Button title={hint ?? label} disabled={!isEnabled} onClick={onClick}>
      <Icon size={16} aria-hidden />
      <span>{label}</span>
    </Button>
  );
}

/** Focuses the checkbox of the selected message, or else of the last visible one. */
function useInitialCheckboxFocus(): void {
  useEffect(() => {
    const boxes = [...document.querySelectorAll<HTMLInputElement>('.selection-checkbox')];
    const bottom = document.querySelector('.list')?.getBoundingClientRect().bottom ?? 0;
    const isOnScreen = (box: HTMLElement): boolean => box.getBoundingClientRect().bottom <= bottom;
    const first = boxes.find(({ checked }) => checked) ?? boxes.findLast(isOnScreen);
    first?.focus({ preventScroll: true });
  }, []);
}

/** Overlays and the search panel handle their own keys. */
function isInConversation(target: EventTarget | null): boolean {
  if (!(target instanceof Element)) return false;
  if (target.closest('dialog, [role="menu"], [role="dialog"]') !== null) return false;
  return target === document.body || target.closest('main') !== null;
}
