/** Composes invite previews from the log: the description, the pins, and the founder's intro. */
import { previewTextOf } from '../../../../shared/mailbox/invite-preview.ts';
import type { Seq } from '../../../../shared/model.ts';
import type { Message } from '../../../../shared/protocol/types.ts';
import { payloadOf } from '../../../../shared/record/payload.ts';
import type { InviteState } from '../../../../shared/record/roster/roster-state.ts';
import type { Intro, InvitePreview, InvitePreviewPin } from '../../../../shared/status/mailbox.ts';
import type { GroupParts } from '../../group/parts.ts';
import { type LogScope, RecordIndex } from '../joining/record-index.ts';

/** An intro is looked for in this many of the founder's last entries. */
const INTRO_ENTRIES_MAX = 200;

export type ComposePreviewDeps = Pick<
  GroupParts,
  'detachedMessages' | 'group' | 'history' | 'status'
>;

/** When the first person other than this device's user was admitted. Both are Infinity while there is none; `seq` is also Infinity while the admission is pending. */
interface FirstAdmission {
  readonly seq: Seq;
  readonly sentAt: number;
}

/**
 * Returns the function that gives each of this device's invites its preview; null before the replica runs. Only an invite that was made
 * while the founder was alone gets the intro, so a preview never reveals an unpinned message of a conversation.
 */
export async function composePreviews(
  deps: ComposePreviewDeps,
): Promise<((invite: InviteState) => InvitePreview) | null> {
  const { detachedMessages, history, status } = deps;
  const log = history.snapshot();
  if (log === null) return null;
  const scope = {
    commit: log.commit,
    uncommitted: [...detachedMessages.all(), ...log.uncommitted],
  };
  const index = new RecordIndex(deps, scope);
  const firstAdmission = firstAdmissionOf(deps);
  const candidates = await recordsBefore(firstAdmission, deps, scope);
  const { description, pins = [] } = status.current();
  if (pins.length > 0 || candidates.length > 0) await index.load();
  const preview = { description: description?.text ?? '', pins: await pinsOf(deps, index) };
  const intro = introOf(deps, index, candidates, firstAdmission.sentAt === Infinity);
  return ({ madeAt = Infinity }) =>
    intro.texts.length > 0 && madeAt < firstAdmission.sentAt ? { ...preview, intro } : preview;
}

/** The pinned messages as they read now, the latest pin first. A file without a caption is represented by its name. */
async function pinsOf(
  { status }: ComposePreviewDeps,
  index: RecordIndex,
): Promise<readonly InvitePreviewPin[]> {
  const { members, pins = [] } = status.current();
  const found: InvitePreviewPin[] = [];
  for (const pin of pins) {
    const message = await index.find(pin.message);
    const content = message && index.currentContentOf(message);
    if (message === undefined || !content) continue;
    const author = members.find(({ key }) => key === message.author)?.name ?? '';
    found.push({
      author,
      text: previewTextOf(content) || (content.file?.name ?? ''),
    });
  }
  return found;
}

function firstAdmissionOf({ group }: ComposePreviewDeps): FirstAdmission {
  const self = group.personOf(group.self);
  const others = [...group.roster.admittedDevices.values()].filter(({ person }) => person !== self);
  // The founder has no admission record, which counts as 0. So on any other member's device both values are 0, and there is no intro.
  return {
    seq: Math.min(...others.map(({ seq, record }) => (record === null ? 0 : (seq ?? Infinity)))),
    sentAt: Math.min(...others.map(({ record }) => record?.sentAt ?? 0)),
  };
}

/** The user's newest messages from before the first admission. None in a direct chat, whose first texts travel in its invitation. */
async function recordsBefore(
  firstAdmission: FirstAdmission,
  { group, history }: ComposePreviewDeps,
  { commit, uncommitted }: LogScope,
): Promise<readonly Message[]> {
  if (group.roster.direct !== null) return [];
  const count = Math.min(commit, firstAdmission.seq - 1);
  const from = Math.max(1, count - INTRO_ENTRIES_MAX + 1);
  const entries = await history.entries(from, count - from + 1);
  // Only the log's order proves that a message is older than the admission.
  const pending = firstAdmission.sentAt === Infinity ? uncommitted : [];
  return [...entries.filter(({ kind }) => kind === 'message'), ...pending].filter(
    (message) =>
      group.personOf(message.author) === group.personOf(group.self) &&
      message.sentAt < firstAdmission.sentAt &&
      payloadOf(message.body).kind === 'text' &&
      history.hasValidSignature(message),
  );
}

function introOf(
  { group, status }: ComposePreviewDeps,
  index: RecordIndex,
  messages: readonly Message[],
  isAlone: boolean,
): Intro {
  const { commit, members } = status.current();
  const { colour = 0, name = '' } = members.find(({ key }) => key === group.self) ?? {};
  const shown = messages.flatMap((message) => {
    const content = index.currentContentOf(message);
    return content === null
      ? []
      : { ...content, text: previewTextOf(content), sentAt: message.sentAt };
  });
  const isPlain = shown.every(({ file, list }) => file === undefined && list === undefined);
  return {
    name,
    colour,
    texts: shown.filter(({ text }) => text !== '').map(({ sentAt, text }) => ({ sentAt, text })),
    isWhole: isAlone && isPlain && commit <= INTRO_ENTRIES_MAX,
  };
}
