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
  const { forwardTo, getFile, selectTopic, showWarning } = useActions();
  const { problem, run } = useCommand();
  const mounted = useMounted();
  /** Number of messages forwarded to each group, so that a retry resumes at the refused one. */
  const forwardedCounts = useRef(new Map<GroupRef, number>());
  const state = useChat((chat) => chat);

  function choose(item: PaletteItem): void {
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

  async function forwardAll(group: GroupRef): Promise<Result<null, { readonly message: string }>> {
    const earlierCount = forwardedCounts.current.get(group) ?? 0;
    const rest = messages.slice(earlierCount);
    if (rest.some(({ expiresAt = Infinity }) => expiresAt <= Date.now()))
      return err({ message: t.forwarding.expired });
    // Check the files first, so that a missing one does not cause a partial forward.
    const files = rest.flatMap(({ file }) => file ?? []);
    const states = await Promise.all(files.map((message) => getFile({ message })));
    const missing = states.filter((file) => file !== null && !isDownloaded(file));
    if (missing.length > 0) return err({ message: t.forwarding.notHere(missing.length) });
    const { refusal, sentCount } = await forwardTo(group, rest);
    forwardedCounts.current.set(group, earlierCount + sentCount);
    if (refusal === null) return ok(null);
    if (!mounted.current) showWarning(refusal.message);
    return err(refusal);
  }

  return (
    <Combobox
      title={t.forwarding.title}
      placeholder={
        messages.length > 1 ? t.forwarding.several(messages.length) : t.forwarding.placeholder
      }
      sectionsFor={(query) => forwardTargetsFor(state, query)}
      onChoose={choose}
      onClose={onClose}
      error={problem}
    />
  );
}
