/** The terminal's commands for pins, the description, pictures and the timer, and the lines that it prints for their records. */
import { personOf } from '../../../shared/persons.ts';
import type { InfoChange } from '../../../shared/record/group-info.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { type Payload, payloadOf, type PayloadOfKind } from '../../../shared/record/payload.ts';
import { displayNamesOf } from '../../../shared/names.ts';
import { type Lines, parseTarget, report, type SlashCommandTable, usageError } from './command.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { setPictureFrom } from '../files.ts';
import { shellPath } from './shell-path.ts';
import { printable } from './status-lines.ts';
import { grammarOf } from '../../../shared/i18n/grammar.ts';
import { parseLifetime } from '../../../shared/i18n/typed-lifetime.ts';

export const GROUP_INFO_HELP = `  /pin #SEQ          keeps that message in sight for everybody; /unpin ends that
  /pins              the group's description and its pinned messages
  /description [TEXT]  describes the group, or removes the description
  /picture [PATH]    sets or removes your picture; /group-picture does that for the group
  /restrict-info on|off  whether only admins may pin, and change description and group picture
  /disappear [7d|off]  lets new messages disappear after that time (s, m, h, d, w, y), or tells the timer
`;

export const GROUP_INFO_COMMANDS: SlashCommandTable = {
  '/pins': listPins,
  '/pin': pin,
  '/unpin': pin,
  '/description': (peer, text) => report(peer.info.setGroupDescription({ text })),
  '/picture': (peer, path) =>
    report(setPictureFrom(peer, 'self', path === '' ? null : shellPath(path))),
  '/group-picture': (peer, path) =>
    report(setPictureFrom(peer, 'group', path === '' ? null : shellPath(path))),
  '/disappear': disappear,
  '/restrict-info': (peer, argument) =>
    argument === 'on' || argument === 'off'
      ? report(peer.info.restrictInfo({ isOn: argument === 'on' }))
      : usageError('/restrict-info takes on or off'),
};

function disappear(peer: Peer, argument: string): Lines | Promise<Lines> {
  if (argument === '') {
    const { lifetime } = peer.status();
    return lifetime === undefined
      ? ['-- new messages stay']
      : [`-- new messages disappear after ${grammarOf('en-GB').duration(lifetime)}`];
  }
  const seconds = parseLifetime(argument);
  return seconds === null
    ? usageError('/disappear takes off, or a time from 5s to 100y, such as 30m, 12h, 7d or 4w')
    : report(peer.expiries.setLifetime({ seconds }));
}

async function pin(peer: Peer, argument: string, name: string): Promise<Lines> {
  const [entry, rest] = await parseTarget(peer, argument);
  if (entry === null || rest !== '') return usageError(`${name} takes the number of a message`);
  return report(peer.info.pinMessage({ message: entry.id, isOn: name === '/pin' }));
}

async function listPins(peer: Peer): Promise<Lines> {
  const { description, members, pins = [] } = peer.status();
  const nameOf = (who: PersonKey): string =>
    printable(displayNamesOf(members).get(who) ?? 'somebody');
  const lines = pins.map(async ({ by, message }) => {
    const found = await peer.history.find(message);
    const number = found !== null && 'seq' in found ? `#${String(found.seq)} ` : '';
    const payload = found && payloadOf(found.body);
    const originalText =
      payload?.kind === 'text' ? payload.text || (payload.file?.name ?? '') : '(not here yet)';
    const text = (await lastEditOf(peer, message)) ?? originalText;
    return `-- ${number}pinned by ${nameOf(by)}: ${printable(text)}`;
  });
  return [
    ...(description
      ? [`-- described by ${nameOf(description.by)}: ${printable(description.text)}`]
      : []),
    ...(pins.length === 0 ? ['-- nothing is pinned'] : await Promise.all(lines)),
  ];
}

/** The text of a message's last edit, final or pending; null if it has none. */
async function lastEditOf(peer: Peer, messageId: MessageId): Promise<string | null> {
  const { history } = peer;
  const author = (await history.find(messageId))?.author;
  if (author === undefined) return null;
  const editIn = (payload: Payload): string | null =>
    payload.kind === 'edit' && payload.message === messageId ? payload.text : null;
  let text: string | null = null;
  for await (const entries of history.all({ additionsBy: author }, Infinity)) {
    for (const entry of entries) {
      const edit = editIn(payloadOf(entry.body));
      if (edit !== null && history.hasValidSignature(entry)) text = edit;
    }
  }
  const person = personOf(author, peer.status().members);
  for (const pending of history.pending())
    if (pending.author === person) text = editIn(pending.payload) ?? text;
  return text;
}

/** Describes a record. The terminal prints this after the author's name. */
export function describeInfoRecord(
  payload: PayloadOfKind<'description' | 'group-info'>,
  numberOf: (messageId: MessageId) => string,
): string {
  const change: InfoChange =
    payload.kind === 'description' ? { verb: 'describe', text: payload.text } : payload.change;
  switch (change.verb) {
    case 'pin':
      return ` pinned ${numberOf(change.message)}`;
    case 'unpin':
      return ` unpinned ${numberOf(change.message)}`;
    case 'adopt':
      return ` made ${numberOf(change.description)} the description`;
    case 'describe':
      return change.text === ''
        ? ' removed the description'
        : ` described the group: ${printable(change.text)}`;
    case 'picture':
      return ` ${change.picture === null ? 'removed' : 'changed'} the group’s picture`;
    case 'restrict':
      return ` left pins, description and picture to ${change.isOn ? 'admins' : 'all members'}`;
  }
}
