/** The actions that forward messages; a picture is forwarded with its whole album. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { PeerError } from '../../../shared/model.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import { joinsAlbum } from './albums.ts';
import type { IpcRequests } from '../requests.ts';
import type { ChatState, ForwardedMessage } from '../chat-state.ts';
import { finalRowAt, PAGE_SIZE, pageOf, placeArgsOf, withRows } from './conversation.ts';
import { forwardDialogFor, listWith, rowIndexOf } from './references.ts';
import { isText, rowAt, totalRowCount, type ShownRow, type ShownText } from './rows.ts';
import type { StateStore } from '../state-store.ts';
import type { TapJournal } from '../tap-journal.ts';

export interface ForwardingActions {
  /** Opens the forward dialog. A picture is forwarded with its whole album. */
  readonly forwardMessage: (message: ShownText) => Promise<void>;
  /** Journals all these messages of the selected group at once, and sends them in order, up to the first that is refused. */
  readonly forwardTo: (
    group: GroupRef,
    messages: readonly ForwardedMessage[],
  ) => Promise<{ readonly sentCount: number; readonly refusal: PeerError | null }>;
}

export function createForwarding(
  requests: Pick<IpcRequests, 'addLinkPreview' | 'loadRows'>,
  journal: Pick<TapJournal, 'keepInOrder'>,
  store: StateStore,
): ForwardingActions {
  return {
    async forwardMessage(message) {
      const { app, status } = store.getState();
      const shown = listWith(store.getState(), message.id);
      const isPicture = message.content.file?.media === 'picture';
      const messages = isPicture ? await albumOf(message, shown, requests) : [message];
      if (store.getState().app.selected === app.selected)
        store.setFields({ dialog: forwardDialogFor(messages, status) });
    },
    async forwardTo(group, messages) {
      const from = store.getState().app.selected;
      const answers = journal.keepInOrder(
        messages.map(({ file, text }) =>
          file === null || from === null
            ? ({ name: 'forwardText', args: { group, text } } as const)
            : ({ name: 'forwardFile', args: { from, group, message: file, text } } as const),
        ),
      );
      for (const [index, { linkPreview: preview }] of messages.entries()) {
        const sent = await answers[index];
        if (sent?.ok !== true) return { sentCount: index, refusal: sent?.error ?? null };
        // Reuse the existing preview without contacting the site again.
        if (preview !== null) void requests.addLinkPreview({ group, message: sent.value, preview });
      }
      return { sentCount: messages.length, refusal: null };
    },
  };
}

/** The pictures of a message's album in their order, also those beyond the loaded rows. */
async function albumOf(
  message: ShownText,
  shown: ChatState['conversation'],
  { loadRows }: Pick<IpcRequests, 'loadRows'>,
): Promise<readonly ShownText[]> {
  let conversation = shown;
  const start = rowIndexOf(conversation, message.id);
  if (start === null) return [message];

  async function load(rowIndex: RowIndex): Promise<ShownRow> {
    if (rowIndex <= conversation.rowCount && finalRowAt(conversation, rowIndex) === undefined) {
      const from = pageOf(rowIndex) * PAGE_SIZE + 1;
      const rows = await loadRows({ from, limit: PAGE_SIZE, ...placeArgsOf(conversation) });
      conversation = withRows({ ...conversation, viewport: rowIndex }, rows);
    }
    return rowAt(conversation, rowIndex);
  }

  const album: ShownRow[] = [message];
  for (let rowIndex = start - 1; rowIndex >= 1; rowIndex -= 1) {
    const above = await load(rowIndex);
    if (!joinsAlbum(album[0] ?? message, above)) break;
    album.unshift(above);
  }
  for (let rowIndex = start + 1; rowIndex <= totalRowCount(conversation); rowIndex += 1) {
    const below = await load(rowIndex);
    if (!joinsAlbum(below, album.at(-1) ?? message)) break;
    album.push(below);
  }
  return album.filter(isText);
}
