/** Picks the group to forward messages to, then switches to it so that the user sees the result. */
import { useRef, useState } from 'react';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ForwardedMessage } from '../../store/chat-state.ts';
import { forwardTargetsFor, type PaletteItem } from '../../store/palette-items.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Combobox } from '../palette/combobox.tsx';
import { isDownloaded } from '../files/transfer.tsx';

export function ForwardDialog(props: {
  readonly messages: readonly ForwardedMessage[];
  readonly onClose: () => void;
}) {
  const { messages, onClose } = props;
  const { addLinkPreview, forwardFile, forwardText, getFile, selectGroup } = useActions();
  const [error, setError] = useState<string | null>(null);
  const isBusy = useRef(false);
  /** Number of messages forwarded to each group, so that a retry resumes at the refused one. */
  const forwardedCounts = useRef(new Map<GroupRef, number>());
  const state = useChat((chat) => chat);
  const from = state.app.selected;

  async function forwardTo(item: PaletteItem): Promise<void> {
    if (item.kind !== 'group' || isBusy.current) return;
    isBusy.current = true;
    const { group } = item;
    const before = forwardedCounts.current.get(group) ?? 0;
    const refusal = await forwardAll(messages.slice(before), group);
    isBusy.current = false;
    setError(refusal);
    if (refusal !== null) return;
    onClose();
    void selectGroup({ group });
  }

  /** Sends sequentially to preserve the order. Returns an error text, or null if all were sent. */
  async function forwardAll(
    rest: readonly ForwardedMessage[],
    group: GroupRef,
  ): Promise<string | null> {
    // Check the files first, so that a missing one does not cause a partial forward.
    const files = rest.flatMap(({ file }) => file ?? []);
    const states = await Promise.all(files.map((message) => getFile({ message })));
    const missing = states.filter((file) => file !== null && !isDownloaded(file));
    if (missing.length > 0) return t.forwarding.notHere(missing.length);
    for (const { file, linkPreview, text } of rest) {
      const outcome =
        file === null || from === null
          ? await forwardText({ group, text })
          : await forwardFile({ from, message: file, to: group, text });
      if (!outcome.ok) return outcome.error.message;
      if (linkPreview !== null) {
        // Reuse the existing preview without contacting the site again.
        void addLinkPreview({ group, message: outcome.value, preview: linkPreview });
      }
      forwardedCounts.current.set(group, (forwardedCounts.current.get(group) ?? 0) + 1);
    }
    return null;
  }

  return (
    <Combobox
      title={t.forwarding.title}
      placeholder={
        messages.length > 1 ? t.forwarding.several(messages.length) : t.forwarding.placeholder
      }
      sectionsFor={(query) => forwardTargetsFor(state, query)}
      onChoose={(item) => void forwardTo(item)}
      onClose={onClose}
      error={error}
    />
  );
}
