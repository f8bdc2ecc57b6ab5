/** When a direct chat is replaced before the other person has joined it, resends this device's messages in the new one. */
import { textWithSchedule } from '../../../shared/i18n/event-text.ts';
import type { MessageId, PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import { foldPending } from '../../../shared/view/fold-pending.ts';
import type { TextRow } from '../../../shared/view/search-filters.ts';
import type { OpenGroup } from '../../groups/open-group/open-group.ts';
import { runCommand } from '../../groups/peer-handle/run-command.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { DirectStore } from './direct-store.ts';

const PAGE_ROWS = 200;

/** Resolves with true once all messages have moved. A crash repeats at most one message. */
export async function moveMessages(
  from: ActiveMembership,
  to: ActiveMembership,
  store: DirectStore,
): Promise<boolean> {
  const source = from.session.openGroup;
  const target = to.session.openGroup;
  if (source === null || target === null) return false;
  const moved = (): readonly string[] => store.moved.get(from.origin) ?? [];
  await from.peer.files.loaded;
  for (;;) {
    const texts = await ownTextsIn(from, source);
    const due = texts.filter(({ id }) => !moved().includes(id));
    if (due.length === 0) return true;
    for (const text of due) {
      if (!(await resend(text, source, target)).ok) return false;
      store.moved.set(from.origin, [...moved(), text.id]);
    }
  }
}

/** This device's texts, with edits applied and deleted texts left out. Each of the user's devices moves its own. */
export async function ownTextsIn(
  { session, peer, status }: ActiveMembership,
  source: OpenGroup,
): Promise<TextRow[]> {
  // The pending messages are read first: a message that becomes final meanwhile is then found twice, and not missed.
  const { pending } = session.snapshot();
  const texts = new Map<MessageId, TextRow>();
  for (let from = 1; ; from += PAGE_ROWS) {
    const rows = await source.conversation.query({ kind: 'rows', from, limit: PAGE_ROWS });
    for (const row of rows) if (row.kind === 'text') texts.set(row.id, row);
    if (rows.length < PAGE_ROWS) break;
  }
  for (const row of foldPending(pending).rows)
    if (row.kind === 'text' && !texts.has(row.id)) texts.set(row.id, row);
  const own: TextRow[] = [];
  for (const text of texts.values()) {
    if ((await peer.history.find(text.id))?.author === status.key) own.push(text);
  }
  return own;
}

/** The copy keeps the expiry that its author saw, whatever the timer of the new chat. */
function resend(
  row: TextRow,
  source: OpenGroup,
  target: OpenGroup,
): Promise<Result<unknown, PeerError>> {
  const { expiresAt = null, file, id, list, text } = row;
  const completeFile = source.files.completeFile(id);
  if (file !== undefined && completeFile !== null)
    return target.files.forward(file, completeFile, { expiresAt, text });
  if (list !== undefined && list.event?.isCancelled !== true)
    return runCommand(target.peerHandle, ({ messages }) =>
      messages.sendList({ ...list, expiresAt, schedule: list.event, text }),
    );
  // If the user has removed the file from this disk, send only its name and caption.
  const plain =
    file === undefined ? textWithSchedule(row, 'anywhere') : `${file.name} ${text}`.trim();
  return runCommand(target.peerHandle, ({ messages }) =>
    messages.forwardText({ expiresAt, text: plain }),
  );
}
