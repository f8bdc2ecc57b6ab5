/** Picks the group to forward messages to, then switches to it so that the user sees the result. */
import { useRef } from 'react';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { ForwardedMessage } from '../../store/chat-state.ts';
import { forwardTargetsFor, type PaletteItem } from '../../store/palette-items.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { useCommand } from '../../hooks/use-command.ts';
import { useMounted } from '../../hooks/use-mounted.ts';
import { Combobox } from '../palette/combobox.tsx';
import { isDownloaded } from '../files/transfer.tsx';

export function ForwardDialog(props: {
  readonly messages: readonly ForwardedMessage[];
  readonly onClose: () => void;
}) {
  const { messages, onClose } = props;
  const { addLinkPreview, forwardFile, forwardText, getFile, selectTopic } = useActions();
  const { problem, run } = useCommand();
  const mounted = useMounted();
  /** Number of messages forwarded to each group, so that a retry resumes at the refused one. */
  const forwardedCounts = useRef(new Map<GroupRef, number>());
  const state = useChat((chat) => chat);
  const from = state.app.selected;

  function forwardTo(item: PaletteItem): void {
    if (item.kind !== 'group') return;
    const { group } = item;
    const showGroup = (): void => {
      // The user may have closed the dialog during a slow forward, and turned to something else.
      if (!mounted.current) return;
      onClose();
      // A forwarded message has no topic, so the topic that was last open there would hide it.
      void selectTopic({ group, topic: null });
    };
    void run(() => forwardAll(group), showGroup);
  }

  /** Sends sequentially to preserve the order. */
  async function forwardAll(group: GroupRef): Promise<Result<null, { readonly message: string }>> {
    const rest = messages.slice(forwardedCounts.current.get(group) ?? 0);
    // Check the files first, so that a missing one does not cause a partial forward.
    const files = rest.flatMap(({ file }) => file ?? []);
    const states = await Promise.all(files.map((message) => getFile({ message })));
    const missing = states.filter((file) => file !== null && !isDownloaded(file));
    if (missing.length > 0) return err({ message: t.forwarding.notHere(missing.length) });
    for (const { file, linkPreview, text } of rest) {
      const outcome =
        file === null || from === null
          ? await forwardText({ group, text })
          : await forwardFile({ from, message: file, to: group, text });
      if (!outcome.ok) return outcome;
      if (linkPreview !== null) {
        // Reuse the existing preview without contacting the site again.
        void addLinkPreview({ group, message: outcome.value, preview: linkPreview });
      }
      forwardedCounts.current.set(group, (forwardedCounts.current.get(group) ?? 0) + 1);
    }
    return ok(null);
  }

  return (
    <Combobox
      title={t.forwarding.title}
      placeholder={
        messages.length > 1 ? t.forwarding.several(messages.length) : t.forwarding.placeholder
      }
      sectionsFor={(query) => forwardTargetsFor(state, query)}
      onChoose={forwardTo}
      onClose={onClose}
      error={problem}
    />
  );
}
