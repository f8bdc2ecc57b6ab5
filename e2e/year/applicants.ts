/** Asking with a link that asks, and the answers. An applicant counts as a member from the first yes. */
import { selectedGroup } from '../../renderer/store/selectors.ts';
import { must } from '../../shared/util/assert.ts';
import type { App } from './app.ts';
import type { Club, Device } from './club.ts';
import { textsOf } from './screen.ts';

interface Visit {
  readonly club: Club;
  readonly device: Device;
  readonly app: App;
}

/** The window must show the request, unless another admin has answered it. */
export async function answer(visit: Visit, who: string, isAccepted: boolean): Promise<void> {
  const { app, club, device } = visit;
  const owner = must(club.people.get(who), 'the applicant has asked');
  const card = device.screen === null ? undefined : selectedGroup(device.screen.app);
  const applicant = card?.applicants?.find(({ name }) => name === who);
  if (card === undefined || applicant === undefined) {
    if (owner.standing === 'asking') club.report(`asking: ${device.name} doesn't show ${who}`);
    return;
  }
  const args = { group: card.ref, applicants: [applicant.key], isAccepted };
  if (!(await app.ask('answerApplicants', args)).ok)
    club.report(`asking: ${device.name} can't answer ${who}`);
  if (isAccepted) owner.standing = 'member';
  else if (owner.standing === 'asking') owner.standing = 'declined';
}

export async function revokeInvite({ app, club, device }: Visit): Promise<void> {
  const group = must(device.screen?.app.selected, 'the club is open');
  const invites = (await app.ask('getInvites', { group })) ?? [];
  const { key } = must(
    invites.findLast(({ asks }) => asks),
    'a link asks',
  );
  await app.ask('revokeInvite', { group, inviteKey: key });
  club.inviter = null;
}

/** An applicant whom no admin has let in sees nothing of the club, and is told why. */
export function checkKeptOut({ club, device }: Visit, approval: 'declined' | 'ended'): void {
  const { name, screen } = device;
  if (textsOf(screen).length > 0) club.report(`asking: ${name} reads the club`);
  if (screen?.phase.kind !== 'joining' || screen.phase.approval !== approval)
    club.report(`asking: ${name} is not told "${approval}"`);
}
