/** What several taps share. */
import type { ChatState } from '../../../../renderer/store/chat-state.ts';
import { deliveryOf } from '../../../../renderer/store/conversation/delivery.ts';
import { isText, rowAt, totalRowCount } from '../../../../renderer/store/conversation/rows.ts';
import { stripPicture } from '../../../../shared/files/strip-metadata.ts';
import { photoOf } from '../../../../shared/files/testing/photo.ts';
import type { GroupRef } from '../../../../shared/ipc/contract.ts';
import type { NewRecoveryFile } from '../../../../shared/ipc/recovery.ts';
import type { Args } from '../../../../shared/ipc/requests.ts';
import { must } from '../../../../shared/util/assert.ts';
import type { Device } from '../../club.ts';
import type { Visit } from '../visit.ts';
import type { Scene } from '../worlds.ts';

/** The text of each tap that sends a message. */
export const TEXT = 'Training is off';

export function hasTick(screen: ChatState): boolean {
  const row = rowAt(screen.conversation, totalRowCount(screen.conversation));
  if (!isText(row) || row.content.text !== TEXT) return false;
  const kind = deliveryOf(screen, row)?.kind;
  return kind === 'sent' || kind === 'delivered' || kind === 'read';
}

export function picture(): Uint8Array {
  return must(stripPicture(photoOf(1, 1)), 'it is a JPEG');
}

/** The arguments of a request about the club. */
export function inClub<const Rest extends object>(
  rest: Rest,
): (visit: Visit) => Promise<Rest & { group: GroupRef }> {
  return async (visit) => ({ group: await visit.group(), ...rest });
}

export async function importFile(visit: Visit, text: string): Promise<Args<'sendFile'>> {
  const [group, bytes] = [await visit.group(), new TextEncoder().encode(text)];
  await visit.ask('beginFileImport', { group, size: bytes.length });
  await visit.ask('appendToFileImport', { group, bytes });
  const file = { name: 'plan.txt', width: 0, height: 0, thumbnail: new Uint8Array() };
  return { ...file, group, text, replyTo: null, media: 'file' };
}

export async function joinForm(
  visit: Visit,
  inviteLink: string | null,
): Promise<Args<'joinGroup'>> {
  const { proposed } = (await visit.ask('getApp', {})).start;
  return {
    ...proposed,
    name: 'Eva',
    inviteLink: must(inviteLink, 'there is an invite'),
    seed: '',
    code: '',
  };
}

export function evaJoins(scene: Scene, inviteLink = scene.club.inviteLink): Promise<unknown> {
  return scene.visit('Eva', async (visit) =>
    visit.ask('joinGroup', await joinForm(visit, inviteLink)),
  );
}

export function foundCommittee(scene: Scene, ...names: readonly string[]): Promise<unknown> {
  return scene.visit('Ada', async (visit) => {
    const people = [];
    for (const name of names) people.push(await visit.member(name));
    await visit.ask('startGroupWith', { groupName: 'Committee', people });
  });
}

export async function withCommittee(scene: Scene): Promise<void> {
  await foundCommittee(scene, 'Ben', 'Cleo');
  await scene.settle();
}

export function saveRecoveryFile(scene: Scene, madeOn: Device): Promise<unknown> {
  return scene.visit(madeOn.name, async (visit) => {
    madeOn.owner.recoveryFile = { ...(await visit.ask('makeRecoveryFile', {})), madeOn };
    await visit.ask('finishRecoveryFile', { wasSaved: true });
  });
}

export function restoreForm(saved: NewRecoveryFile | null): { file: Uint8Array; words: string } {
  const { text, words } = must(saved, 'a file is saved');
  return { file: new TextEncoder().encode(text), words: words.join(' ') };
}
