/** The action that forwards a message; a picture is forwarded with its whole album. */
import type { RowIndex } from '../../../shared/view/row.ts';
import { joinsAlbum } from './albums.ts';
import type { IpcRequests } from '../requests.ts';
import type { ChatState } from '../chat-state.ts';
import { finalRowAt, PAGE_SIZE, pageOf, topicFilterOf, withRows } from './conversation.ts';
import { forwardDialogFor, rowIndexOf } from './references.ts';
import { isText, rowAt, totalRowCount, type ShownRow, type ShownText } from './rows.ts';
import type { StateStore } from '../state-store.ts';

export function createForwarding(
  requests: Pick<IpcRequests, 'loadRows'>,
  store: StateStore,
): (message: ShownText) => Promise<void> {
  return async (message) => {
    const { app, conversation, status } = store.getState();
    const isPicture = message.content.file?.media === 'picture';
    const messages = isPicture ? await albumOf(message, conversation, requests) : [message];
    if (store.getState().app.selected === app.selected)
      store.setFields({ dialog: forwardDialogFor(messages, status) });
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
      const rows = await loadRows({ from, limit: PAGE_SIZE, ...topicFilterOf(conversation) });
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
