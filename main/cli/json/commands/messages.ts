/** JSON commands that change or annotate an earlier message. */
import * as v from 'valibot';
import { MESSAGE_ID, type MessageId } from '../../../../shared/model.ts';
import { LIST_OPTION } from '../../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../../shared/record/record.ts';
import {
  type JsonCommand,
  type JsonCommandTable,
  recordCommand,
  queuingCommand,
} from './command.ts';
import { ILL_FORMED_TEXT, LONE_SURROGATE, onField, stringField } from './fields.ts';
import { authorOnly, type TargetCheck, withTarget } from './target-message.ts';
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
    edit: withTarget(
      'message',
      queuingCommand(
        v.object({
          message: messageField('edit'),
          text: v.pipe(
            stringField('"edit" needs a "text"'),
            v.check((text) => !LONE_SURROGATE.test(text), ILL_FORMED_TEXT),
          ),
        }),
        ({ message, text }, { peer }, onQueued) =>
          peer.messages.editMessage({ message, text }, onQueued),
      ),
      authorOnly,
    ),
    react: messageCommand(
      v.object({
        message: messageField('react'),
        emoji: stringField(BAD_REACTION),
        on: onField(BAD_REACTION),
      }),
      ({ emoji, message, on }, { peer }) => peer.messages.react({ message, emoji, isOn: on }),
    ),
    preview: previewCommand(),
    delete: withTarget(
      'message',
      queuingCommand(
        v.object({ message: messageField('delete') }),
        (deletion, { peer }, onQueued) => peer.messages.deleteMessage(deletion, onQueued),
      ),
      deletable,
    ),
    hide: messageCommand(
      v.object({ message: messageField('hide'), on: onField() }),
      ({ message, on }, { peer }) => peer.messages.hideMessage({ message, isHidden: on }),
    ),
  };
}

/** A {@link recordCommand} about the message in its `message` field. */
function messageCommand<Fields>(...command: Parameters<typeof recordCommand<Fields>>): JsonCommand {
  return withTarget('message', recordCommand(...command));
}

/** The program supplies the link preview; the headless peer fetches no web page. */
function previewCommand(): JsonCommand {
  const command = queuingCommand(
    v.pipe(
      v.object({
        message: messageField('preview'),
        address: stringField(BAD_PREVIEW),
        title: stringField(BAD_PREVIEW),
        site: v.optional(v.string(BAD_PREVIEW), ''),
      }),
      v.check(({ site, title }) => !LONE_SURROGATE.test(title + site), BAD_PREVIEW),
    ),
    ({ address, message, site, title }, { peer }, onQueued) => {
      const preview = { address, site, title, picture: new Uint8Array(0) };
      return peer.messages.addLinkPreview({ message, preview }, onQueued);
    },
  );
  return withTarget('message', command, authorOnly);
}

function messageField(cmd: string): v.GenericSchema<unknown, MessageId> {
  const error = `"${cmd}" needs the id of a "message"`;
  return v.pipe(stringField(error), v.regex(MESSAGE_ID, error));
}
