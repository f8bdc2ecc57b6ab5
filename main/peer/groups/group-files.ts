/**
 * The files of an open group, for its window. The page hands over what this user sends, one part after the other, and gets
 * the bytes of whole files. It names no path, neither here nor there.
 */
import { FILE_BYTES_MAX } from '../../../shared/files/pieces.ts';
import type { Answer, Asked, FileAnswers } from '../../../shared/ipc/requests.ts';
import type { MessageId, NodeError, SendOutcome } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Attachment } from '../../../shared/record/attachment.ts';
import type { Intake } from '../files/import.ts';
import { piecesOf, type CompleteFile } from '../files/complete-file.ts';
import { refusalWords } from './window/error-text.ts';
import type { Node, RestingNode } from './open-group.ts';

export class GroupFiles implements FileAnswers {
  readonly #node: RestingNode;
  /** One at a time: a page that was loaded anew knows nothing of the one before. */
  #intake: Intake | null = null;

  constructor(node: RestingNode) {
    this.#node = node;
  }

  async beginFile({ size }: Asked<'beginFile'>): Promise<Result<null, NodeError>> {
    await this.dropFile();
    if (size > FILE_BYTES_MAX) return notReady(t.files.tooLarge);
    return taken(async () => {
      const { files } = await this.#node.present();
      if (!(await files.hasRoom(size))) return notReady(t.files.noRoom);
      this.#intake = await files.take();
      return this.#intake === null ? notReady(t.errors.notOpen) : ok(null);
    });
  }

  addToFile({ bytes }: Asked<'addToFile'>): Promise<Result<null, NodeError>> {
    return taken(async () => {
      const isTaken = await this.#intake?.add(bytes);
      if (isTaken === true) return ok(null);
      await this.dropFile();
      return notReady(isTaken === false ? t.files.tooLarge : t.files.notTaken);
    });
  }

  async dropFile(): Promise<null> {
    const intake = this.#intake;
    this.#intake = null;
    // What is left of it goes when the group is opened next.
    await intake?.drop().catch(() => null);
    return null;
  }

  sendFile({ re, text, topic, ...facts }: Asked<'sendFile'>): Promise<Answer<'sendFile'>> {
    return taken(async () => {
      const intake = this.#intake;
      this.#intake = null;
      if (intake === null) return notReady(t.files.notTaken);
      const { size } = intake;
      const file = { ...facts, size, digest: await intake.end() };
      const { messages: speech } = await this.#node.present();
      return inWords(await speech.sendFile(file, { text, re: re ?? undefined, topic }));
    });
  }

  async getFile({ message }: Asked<'getFile'>): Promise<Answer<'getFile'>> {
    return (await this.#files()).stateOf(message);
  }

  async fetchFile({ isOn, message }: Asked<'fetchFile'>): Promise<null> {
    (await this.#files()).want(message, isOn);
    return null;
  }

  async hearFile({ message }: Asked<'hearFile'>): Promise<null> {
    (await this.#files()).hear(message);
    return null;
  }

  async freeFile({ evenLast, message }: Asked<'freeFile'>): Promise<boolean> {
    return (await this.#files()).free(message, evenLast);
  }

  /** Asks who has the file of a message, if it has one. The window hears the answers. */
  async findHolders(message: MessageId): Promise<void> {
    (await this.#files()).findHolders(message);
  }

  /** A node that rests, or has only just started, would answer that nothing is here. */
  async #files(): Promise<Node['files']> {
    const { files } = await this.#node.present();
    await files.loaded;
    return files;
  }

  /** Sends a file that came in another group. */
  forward(facts: Attachment, file: CompleteFile, text: string): Promise<Answer<'forwardFile'>> {
    return taken(async () => {
      const { files, messages: speech } = await this.#node.present();
      if (!(await files.hasRoom(file.size))) return notReady(t.files.noRoom);
      const intake = await files.take();
      if (intake === null) return notReady(t.errors.notOpen);
      try {
        for await (const piece of piecesOf(file)) await intake.add(piece);
      } catch (error) {
        await intake.drop();
        throw error;
      }
      const copied = { ...facts, digest: await intake.end() };
      return inWords(await speech.sendFile(copied, { text, callsNobody: true }));
    });
  }

  /** Where another program finds a copy of the file of a message. */
  lend(message: MessageId, name: string): Promise<Result<string, NodeError>> {
    return taken(async () => {
      const files = await this.#files();
      const { size } = files.stateOf(message) ?? { size: 0 };
      if (!(await files.hasRoom(size))) return notReady(t.files.noRoomToOpen);
      const path = await files.lend(message, name);
      return path === null ? notReady(t.files.notHere) : ok(path);
    });
  }

  /** The file of a message; null until all of it is here. */
  whole(message: MessageId): CompleteFile | null {
    const state = this.#node.last.files.stateOf(message);
    if (state === null || state.here < state.size) return null;
    const read = async (from: number, length: number): Promise<Uint8Array> =>
      (await this.#node.present()).files.read(message, from, length);
    return { size: state.size, read };
  }
}

/** The disk may be full, or gone. */
async function taken<Value>(
  take: () => Promise<Result<Value, NodeError>>,
): Promise<Result<Value, NodeError>> {
  try {
    return await take();
  } catch (error) {
    return notReady(t.files.notCopied((error as Error).message));
  }
}

function inWords(sent: SendOutcome): SendOutcome {
  return sent.ok ? sent : err({ ...sent.error, message: refusalWords(sent.error) });
}

function notReady(message: string): Result<never, NodeError> {
  return err({ code: 'NOT_READY', message, fatal: false });
}
