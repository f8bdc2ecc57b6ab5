/** The user's commands for the group info and their own name and picture. Each resolves once its record is durable, or with an error. */
import { stripPicture } from '../../../shared/files/strip-metadata.ts';
import type { GroupInfo } from '../../../shared/group-info/group-info.ts';
import { pictureTypeOf } from '../../../shared/group-info/picture-format.ts';
import { type MessageId, type PeerError, type SendOutcome } from '../../../shared/model.ts';
import {
  DESCRIPTION_LENGTH_MAX,
  PICTURE_BYTES_MAX,
  PICTURE_PIXELS_MAX,
  PINS_MAX,
} from '../../../shared/record/group-info-limits.ts';
import {
  type InfoChange,
  type PictureFile,
  descriptionProblem,
} from '../../../shared/record/group-info.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import {
  ADMIN_GROUP_INFO,
  DESCRIPTION,
  GROUP_INFO,
  GROUP_NAME,
  MEMBER_NAME,
  MEMBER_PICTURE,
} from '../../../shared/record/record-types.ts';
import { expiryOf } from '../../../shared/record/record.ts';
import type { TapId, Tapped } from '../../../shared/taps.ts';
import { recordOf } from '../record/encoded-record.ts';
import { type Result, err, ok } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { CLOSED_BEFORE_STORED, badCommand, onlyAdminsCan } from '../command-errors.ts';
import { memberNameError, nameError } from '../peer-options.ts';
import type { ServiceParts } from '../services/parts.ts';

export interface InfoCommandsDeps extends Pick<
  ServiceParts,
  'files' | 'group' | 'guard' | 'history' | 'metadata' | 'outbox'
> {
  readonly cascadingDeletion: { readonly deleteSilently: (id: MessageId) => Promise<void> };
  readonly info: GroupInfo;
}

const ADMINS_ONLY = badCommand(
  'info-restricted',
  'in this group only admins can pin, and change its description and picture',
);
const DESCRIPTION_TOO_LONG = badCommand(
  'text-too-long',
  `a description has at most ${DESCRIPTION_LENGTH_MAX} characters`,
);
export const BAD_PICTURE = `a picture is a JPEG, PNG or WebP file of at most ${PICTURE_BYTES_MAX / 1024} KiB and ${PICTURE_PIXELS_MAX} × ${PICTURE_PIXELS_MAX} pixels`;

type PictureChoice = { readonly bytes: Uint8Array | null; readonly of: 'self' | 'group' };

export class InfoCommands {
  readonly #deps: InfoCommandsDeps;
  /**
   * The end of the command queue. Commands run one at a time, because each checks the state that the previous one has left, and
   * may delete a picture file.
   */
  #lastCommand: Promise<unknown> = Promise.resolve();

  constructor(deps: InfoCommandsDeps) {
    this.#deps = deps;
  }

  async renameGroup({ name, tap }: { readonly name: string } & Tapped): Promise<SendOutcome> {
    const problem = nameError(name);
    if (problem !== null) return badCommand(problem.reason, problem.message);
    return this.#deps.outbox.send(GROUP_NAME, { name }, tap);
  }

  /** Renames the user, in the group and for later starts. Resolves with the record's `durable` event, as the JSON interface needs. */
  async renameSelf({ name }: { readonly name: string }): Promise<SendOutcome> {
    const problem = memberNameError(name);
    if (problem !== null) return badCommand(problem.reason, problem.message);
    // Persisted first: after a crash in between, the next start announces the name.
    void this.#deps.metadata.update({ name });
    return this.#deps.outbox.send(MEMBER_NAME, { name });
  }

  pinMessage({
    isOn,
    message,
    tap,
  }: { isOn: boolean; message: MessageId } & Tapped): Promise<SendOutcome> {
    return this.#enqueueCommand(async () => {
      const { history, info } = this.#deps;
      const pins = info.pinsAt(wallNow());
      const isPinned = pins.some((pin) => pin.message === message);
      if (!isOn)
        return isPinned
          ? this.#change({ verb: 'unpin', message }, tap)
          : badCommand('no-change', 'that message is not pinned');
      if (isPinned) return badCommand('no-change', 'that message is pinned already');
      if (pins.length >= PINS_MAX)
        return badCommand('too-many-pins', `a group has at most ${PINS_MAX} pins`);
      const found = await history.find(message);
      if (found === null)
        return badCommand('unknown-message', 'this peer has no message with that id');
      const { kind } = payloadOf(found.body);
      const author = this.#deps.group.personOf(found.author);
      if (kind === 'erased' || info.isGone(message, author))
        return badCommand('message-deleted', 'that message is deleted or hidden');
      if (kind !== 'text')
        return badCommand('wrong-kind', 'only a text, a file or a list can be pinned');
      const expiresAt = expiryOf(found.body);
      return this.#change(
        { verb: 'pin', message, author, ...(expiresAt !== null && { expiresAt }) },
        tap,
      );
    });
  }

  /** An empty text removes the description. Resolves with the id of the record that has the text. */
  async setGroupDescription(given: { readonly text: string } & Tapped): Promise<SendOutcome> {
    const text = given.text.replaceAll(/\r\n?/g, '\n').trim();
    const problem = descriptionProblem(text);
    if (problem === 'too-long') return DESCRIPTION_TOO_LONG;
    if (problem !== null)
      return badCommand(
        'invalid-argument',
        'the description has control characters, or is not well-formed Unicode',
      );
    return this.#enqueueCommand(async () => {
      const { cascadingDeletion, group, guard, info } = this.#deps;
      const replaced = info.descriptionRecord;
      const sent = await (text === ''
        ? this.#change({ verb: 'describe', text }, given.tap)
        : this.#describe(text, given.tap));
      // The user's own text goes at once. Another member's goes once the replacement is final (description-eraser.ts).
      if (sent.ok && replaced?.by === group.selfPerson)
        guard(() => cascadingDeletion.deleteSilently(replaced.id));
      return sent;
    });
  }

  async #describe(text: string, tap?: TapId): Promise<SendOutcome> {
    const { group, info, outbox } = this.#deps;
    const asAdmin = info.isRestricted;
    if (asAdmin && !group.isAdmin) return ADMINS_ONLY;
    const type = asAdmin ? ADMIN_GROUP_INFO : GROUP_INFO;
    const followUps = (description: MessageId) => [recordOf(type, { verb: 'adopt', description })];
    const record = recordOf(DESCRIPTION, { asAdmin, text });
    return new Promise((settle) => outbox.enqueue(record, { followUps, settle, tap }));
  }

  /** Restricts changes of the group info to admins, or allows them to every member again. Only admins may call it. */
  async restrictInfo({ isOn, tap }: { readonly isOn: boolean } & Tapped): Promise<SendOutcome> {
    if (!this.#deps.group.isAdmin) return onlyAdminsCan('say who may pin');
    return this.#enqueueCommand(() => this.#change({ verb: 'restrict', isOn }, tap));
  }

  /** Strips the picture's metadata, and replaces the user's or the group's picture with it. Null removes the picture. */
  setPicture({ bytes, of }: PictureChoice): Promise<SendOutcome> {
    return this.#enqueueCommand(async () => {
      const stored = bytes === null ? ok(null) : await this.#storePicture(bytes);
      if (!stored.ok) return stored;
      const picture = stored.value;
      const sent = await (of === 'group'
        ? this.#change({ verb: 'picture', picture })
        : this.#deps.outbox.send(MEMBER_PICTURE, { picture }));
      if (!sent.ok && picture !== null) await this.#deps.files.dropUnsent(picture.digest);
      return sent;
    });
  }

  async #storePicture(original: Uint8Array): Promise<Result<PictureFile, PeerError>> {
    const bytes = stripPicture(original);
    if (bytes === null || pictureTypeOf(bytes) === null)
      return badCommand(
        (bytes ?? original).length > PICTURE_BYTES_MAX ? 'too-large' : 'invalid-argument',
        BAD_PICTURE,
      );
    try {
      const fileImport = await this.#deps.files.startImport();
      if (fileImport === null) return err(CLOSED_BEFORE_STORED);
      await fileImport.add(bytes).catch(async (error: unknown) => {
        await fileImport.drop();
        throw error;
      });
      return ok({ size: bytes.length, digest: await fileImport.end() });
    } catch (error) {
      return badCommand(
        'write-failed',
        `this computer’s disk takes no copy of the picture: ${String(error)}`,
      );
    }
  }

  async #change(change: InfoChange, tap?: TapId): Promise<SendOutcome> {
    const { group, info } = this.#deps;
    const needsAdmin = info.isRestricted || change.verb === 'restrict';
    if (needsAdmin && !group.isAdmin) return ADMINS_ONLY;
    return this.#deps.outbox.send(needsAdmin ? ADMIN_GROUP_INFO : GROUP_INFO, change, tap);
  }

  #enqueueCommand(command: () => Promise<SendOutcome>): Promise<SendOutcome> {
    const outcome = this.#lastCommand.then(command);
    this.#lastCommand = outcome.catch(() => undefined);
    return outcome;
  }
}
