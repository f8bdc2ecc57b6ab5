/** Texts about the user's own devices. */
import { grammarOf } from '../grammar.ts';

const { and, count, plural } = grammarOf('en-GB');

export const devices = {
  devices: {
    title: 'My devices',
    open: 'My devices and recovery…',
    about: 'Be the same person on your phone and on other computers, with all your groups.',
    kinds: { computer: 'Computer', phone: 'Phone', browser: 'Browser' },
    unnamed: 'Unknown device',
    self: 'This device',
    linkedOn: (day: string) => `linked ${day}`,
    inGroups: (groups: number) =>
      plural(groups, { one: 'in 1 group', other: `in ${count(groups)} groups` }),
    onlyIn: (groups: readonly string[]) => `in ${and(groups)}`,
    awaited: (groups: number) =>
      plural(groups, { one: '1 group to come', other: `${count(groups)} groups to come` }),
    name: 'Name of this device',
    nameHint: 'Only your own devices see it.',
    rename: 'Rename',
    addPhone: 'Use on my phone',
    linkPhone: 'Link another phone',
    linkComputer: 'Link another computer',
    needsGroup: 'Start or join a group first. Then you can link other devices.',
    needsComputer: 'To link another device, use Lockstep on your computer.',
    leftOut: {
      'no-browsers': (group: string) => `“${group}” does not allow phones and browsers.`,
      'no-mailbox': (group: string) =>
        `“${group}” reaches your phone only once its mailbox is switched on.`,
      'not-open': (group: string) => `“${group}” is not open here, and follows once it is.`,
    },
    withheld: (groups: readonly string[]) => `Only on this device: ${and(groups)}.`,
    leavesAll: 'Your other devices leave it, too.',
    offer: {
      preparing: 'Making a link…',
      media: { wifi: 'In this Wi-Fi', site: 'Anywhere' },
      scan: {
        wifi: 'Point your phone’s camera at this code. The phone must be in the same Wi-Fi, and reaches your groups only while Lockstep runs here.',
        site: 'Point your phone’s camera at this code, and open the address that it shows.',
      },
      trust: 'Use a Wi-Fi that you trust: whoever tampers with it could read and write as you.',
      trustSite: (host: string) =>
        `Whoever runs ${host} could read and write as you, in all your groups.`,
      code: 'QR code for your phone',
      paste:
        'Install Lockstep on the other computer, choose “This is another device of mine”, and paste this link.',
      link: 'Link for your other device',
      copy: 'Copy the link',
      terms: (time: string) =>
        `The link is for one device of your own, until ${time}. Nothing is shared until you confirm here.`,
      allowNotifications:
        'Allow notifications there now, so that it can ring for messages and guests.',
      question: 'Is this your device?',
      compare: (name: string) =>
        `“${name}” wants to become one of your devices. It could read all your groups and write in your name. Say yes only if you have it in front of you, and it shows this number:`,
      yes: 'Yes, it is mine',
      no: 'No',
      sending: (name: string) => `Handing your groups to “${name}”…`,
      replaces: (name: string) =>
        `“${name}” is offline. If that was this same browser before its data were erased, retire it.`,
      linked: (name: string) => `“${name}” is now one of your devices.`,
      done: 'Done',
      again: 'Make a new link',
      noNetwork: 'There is no network here. Connect to the Wi-Fi that your phone is in.',
      expired: 'The ten minutes are over. Nothing was shared.',
      unconfirmed:
        'The other device has not said that it got your groups. If it lacks them, retire it and link it again.',
      cancelled: 'The other device has stopped. Nothing was shared.',
      usedTwice: 'A second device has used this link, so it was ended. Nothing was shared.',
    },
    request: {
      door: 'This is another device of mine',
      where:
        'On the device that has your groups, open Settings, then “My devices”, and choose the button for a phone or for a computer.',
      link: 'Link from your other device',
      next: 'Continue',
      notInvitation: 'This is not an invitation. It is a link between two devices of one person.',
      isInvitation: 'This is an invitation to a group, not a link from your other device.',
      damaged: 'This link is not complete. Copy it again on your other device.',
      alreadyLinked:
        'This device is already linked with others. Make the link here, and open it on the new device.',
      isOffering: 'This device is showing a link itself. Open that link on your other device.',
      question: 'Did you make this link yourself, on another device?',
      warning:
        'It is not an invitation. It makes this device and the other one the same person: each can read the groups that you join, and write in your name. If somebody sent it to you, say no.',
      internet: 'To find the other device, Lockstep contacts the servers that the link names.',
      yes: 'Yes, both are mine',
      no: 'No',
      waitingTitle: 'Linking this device',
      connecting: 'Looking for your other device…',
      silent:
        'Your other device does not answer. Lockstep must be open there, and usually in the same network.',
      confirm: 'Confirm on your other device. It shows the same number:',
      refused: 'Your other device said no. Nothing was shared.',
      expired: 'This link has ended or was used. Make a new one on your other device.',
      notSaved: 'The link could not be saved here. Make room on this device, and link it again.',
      shareTitle: 'Share the groups of this device?',
      share: (groups: readonly string[]) =>
        `This device is linked. It was already in ${and(groups)}. Should your other devices get these, with their whole history?`,
      shareHint:
        'Where both devices are members, the later of the two members leaves, and its device joins again as you.',
      shareYes: 'Share them',
      shareNo: 'Keep them here',
    },
    retire: {
      button: 'Retire…',
      label: (name: string) => `Retire ${name}`,
      title: (name: string) => `Retire “${name}”?`,
      body: 'It is shut out of all your groups, and gets nothing new. What is stored on it stays there. A recovery file that it has made or used stops working.',
      invites: (invites: number) =>
        plural(invites, {
          one: 'Its open invitation ends.',
          other: `Its ${count(invites)} open invitations end.`,
        }),
      suspects: 'It may have linked these devices. Retire them too, unless they are yours:',
      keep: 'Keep it',
      confirm: 'Retire',
      failed: (groups: readonly string[]) =>
        `It is not out of ${and(groups)} yet. Lockstep keeps trying; an admin there can also retire it.`,
    },
    move: {
      button: 'Retire this device…',
      title: 'Retire this device?',
      body: 'It leaves each group as soon as another of your devices has everything, and deletes its own copy. You stay in your groups. Files that only this device has are lost, so open those that you need on the other one first.',
      confirm: 'Retire this device',
      waiting: (groups: readonly string[]) =>
        `This device is retiring. Keep it on until another of your devices has caught up with ${and(groups)}, and your newest files there are downloaded.`,
      stop: 'Stay after all',
    },
  },
};
