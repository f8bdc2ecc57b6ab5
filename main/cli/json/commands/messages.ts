/** JSON commands that change or annotate an earlier message. */
import * as v from 'valibot';
import { MESSAGE_ID, type MessageId } from '../../../../shared/model.ts';
import { LIST_OPTION } from '../../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../../shared/record/record.ts';
import { ok } from '../../../../shared/util/result.ts';
import type { JsonCommand, JsonCommandTable } from './command.ts';
import { ILL_FORMED_TEXT, LONE_SURROGATE, onField, stringField } from './fields.ts';
import { authorOnly, messageCommand, type TargetCheck } from './target-message.ts';
import { badCommand } from '../../../peer/command-errors.ts';

const BAD_REACTION = '"react" needs an "emoji", and "on" is true or false';
const BAD_PREVIEW = '"preview" needs an "address" and a "title", and "site" is a text';

const deletable: TargetCheck = (target, peer) =>
  (peer.messages.mayDeleteAny ? null : authorOnly(target, peer)) ??
  (recordTypeOf(target.body) === LIST_OPTION
    ? badCommand('wrong-kind', 'an option goes only with its list: people may be on it')
    : null);

export function jsonMessageCommands(): JsonCommandTable {
  return {
    edit: messageCommand(
      v.object({
        message: messageField('edit'),
        text: v.pipe(
          stringField('"edit" needs a "text"'),
          v.check((text) => !LONE_SURROGATE.test(text), ILL_FORMED_TEXT),
        ),
      }),
      ({ message, text }, messages) => messages.prepareEdit({ message, text }),
      authorOnly,
    ),
    react: messageCommand(
      v.object({
        message: messageField('react'),
        emoji: stringField(BAD_REACTION),
        on: onField(BAD_REACTION),
      }),
      ({ emoji, message, on }, messages) => ok(() => messages.react({ message, emoji, isOn: on })),
    ),
    preview: previewCommand(),
    delete: messageCommand(
      v.object({ message: messageField('delete') }),
      (deletion, messages) => messages.prepareDeletion(deletion),
      deletable,
    ),
    hide: messageCommand(
      v.object({ message: messageField('hide'), on: onField() }),
      ({ message, on }, messages) => ok(() => messages.hideMessage({ message, isHidden: on })),
    ),
  };
}

/** The program supplies the link preview; the headless peer fetches no web page. */
function previewCommand(): JsonCommand {
  return messageCommand(
    v.pipe(
      v.object({
        message: messageField('preview'),
        address: stringField(BAD_PREVIEW),
        title: stringField(BAD_PREVIEW),
        site: v.optional(v.string(BAD_PREVIEW), ''),
      }),
      v.check(({ site, title }) => !LONE_SURROGATE.test(title + site), BAD_PREVIEW),
    ),
    ({ address, message, site, title }, messages) => {
      const preview = { address, site, title, picture: new Uint8Array(0) };
      return messages.prepareLinkPreview({ message, preview });
    },
    authorOnly,
  );
}

function messageField(cmd: string): v.GenericSchema<unknown, MessageId> {
  const error = `"${cmd}" needs the id of a "message"`;
  return v.pipe(stringField(error), v.regex(MESSAGE_ID, error));
}
