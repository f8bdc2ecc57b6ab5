/** Texts about people across groups: the profile, adding, and coming back after a lost device. */
import { grammarOf } from '../grammar.ts';

const { and, count, or, plural } = grammarOf('en-GB');

const persons = (n: number): string => plural(n, { one: '1 person', other: `${count(n)} people` });

export const people = {
  profile: {
    title: 'Your profile',
    about: 'Your name and picture, for all groups',
    onePicture: 'A new picture is for all your groups.',
    otherNames: 'Where you have another name',
    use: (name: string) => `Use “${name}”`,
    useIn: (name: string, group: string) => `Use “${name}” in ${group}`,
    onlyInGroup: 'Only in this group',
    onlyInChat: 'Only in this chat',
    otherwiseAll: 'Otherwise your profile gets this name.',
  },
  contacts: {
    invites: (name: string) => `${name} invites you to a group.`,
    notAddable: 'One of these people can’t be added any more. Nobody was invited.',
    noHeir: 'The new device is no longer in this group, or belongs to the same person.',
    refusedIn: (groups: readonly string[]) => `That was not possible in ${and(groups)}.`,
    title: 'People from your groups',
    as: (group: string, name: string) => `${group} (as ${name})`,
    nobodyYet: 'Nobody else is in your groups yet.',
    tickOrWrite: 'Tick people to invite, or write to one',
    more: (n: number) => `Show more (${count(n)})`,
    typeOn: (n: number) => `${count(n)} more. Type more of the name.`,
    startWith: (n: number) => `Start and invite ${persons(n)}`,
    add: (n: number) => (n === 0 ? 'Tick people to invite' : `Invite ${persons(n)}`),
    obstacles: {
      unreachable: 'Can’t be reached this way. Send a link instead.',
      'no-browsers': 'Uses a browser, which this group doesn’t allow.',
      lost: 'This device may be lost.',
    },
    sent: {
      title: 'Invited by you',
      notJoined: 'Has not joined yet',
      returnsAs: (name: string) => `Not yet back as ${name}`,
      takeBack: (name: string) => `Take back the invitation to ${name}`,
    },
    received: {
      title: (sender: string, group: string) => `${sender} invites you to “${group}”`,
      body: (sender: string, shared: string, group: string, name: string) =>
        `You are both in ${shared}. The name “${group}” comes from ${sender}, and is not checked. If you accept, the members see you as ${name}, with your picture.`,
      successor: (sender: string, shared: string) =>
        `${sender} says that a lost device reads ${shared}. Accepting closes it for you; its messages stay.`,
      unnamed: 'Group without a name',
      back: {
        title: (sender: string, name: string) => `${sender} says that you are ${name}`,
        body: (groups: readonly string[], sender: string, shared: string) =>
          `Get back name and seats in ${and(groups)}. ${sender} is an admin of ${shared}.`,
        yes: 'Yes, that’s me',
        no: 'No, it’s not',
      },
    },
    standing: {
      as: (group: string, name: string) => `${group}, as ${name}`,
      otherAdmins: (name: string, admins: readonly string[]) =>
        `You can’t remove ${name} here. Ask ${or(admins)}.`,
      onlyAdmin: (name: string) => `Nobody can remove ${name}, the admin here.`,
      further: (name: string) => `${name} may be in further groups that this app can’t see.`,
      removeFrom: 'Remove from',
      noneTicked: 'Tick at least one group.',
    },
    lost: {
      open: 'Lost their device?',
      title: (name: string) => `Has ${name} lost a device?`,
      effect: (name: string) =>
        `${name}’s devices get nothing new in the ticked groups and in chats of two, and the link that ${name} came with stops working, for good.`,
      isNamesake: (name: string) => `Yes, this is ${name}…`,
      lockedOut: 'Devices locked out',
      /** Until a relay or another member has the record. */
      lockingOut: 'Lock-out not sent yet',
      removing: 'Removal not sent yet',
      unsentRow: (name: string) => `Not sent yet: ${name} still gets the others’ messages`,
      warning: (by: string, name: string, group: string) =>
        `${by} says that ${name} has lost a device, which still reads in ${group}.`,
      ownWarning: (name: string, group: string) =>
        `You have locked out a device of ${name}, which still reads in ${group}.`,
      review: 'Lock out…',
      onlyWord: (by: string, name: string) => `This is only ${by}’s word. Ask ${name} to be sure.`,
      groups: 'Groups',
      readsOn: 'The lost device goes on reading.',
      readsNoMore: 'The lost device is already locked out here.',
      uncertain: (name: string) =>
        `This member is probably ${name}, but may be a thief, or have got ${name}’s invitation.`,
      told: 'The admins are told, and decide.',
      voteNeeded: (name: string) =>
        `The order of messages depends on ${name}’s device. You agree that the group goes on without it.`,
      invited: (name: string, people: readonly string[]) =>
        `Check whom ${name} has invited: ${and(people)}.`,
      appointed: (name: string, people: readonly string[]) =>
        `Check whom ${name} has made admin: ${and(people)}.`,
      lockOut: {
        outlook: (name: string) => `${name} stays a member, and can come back with a new link.`,
        confirm: 'Lock out',
      },
      comeBack: {
        open: 'Is back as…',
        who: (name: string) => `Who is ${name} now?`,
        pick: (name: string) => `Pick who is ${name} with a new device. Ask in person to be sure.`,
        from: (group: string) => `From ${group}, will be invited`,
        becomes: (newcomer: string, name: string) => `${newcomer} takes the place of ${name}`,
        outlook: (name: string) =>
          `${name} gets name and seats back by accepting, when your app next hears of it.`,
        passRights: (groups: readonly string[]) => `Also give back admin rights in ${and(groups)}`,
        confirm: 'Confirm',
      },
      onlyAdmin: {
        body: (name: string) =>
          `${name} is the only admin, so no member can remove ${name}. The lost device goes on reading.`,
        helps: 'What helps',
        recovery: (name: string) =>
          `${name} comes back with a recovery file or another linked device, and locks out the lost one.`,
        operator: (name: string) =>
          `If the group’s server is an admin, whoever runs it appoints another one with “lockstep admin”, or removes ${name} with “lockstep remove”.`,
        newGroup: (name: string) =>
          `You start a new group with everybody but ${name}. The old messages stay here.`,
        start: 'New group with the same people',
        farewell: (group: string) =>
          `A lost device can still read this group, so we go on in a new one: “${group}”. You have my invitation. Please write nothing more here.`,
      },
    },
  },
};
