/** The texts of the page around the chat, in a browser. */
import { NOT_LOADED } from './not-loaded.ts';

export const english = {
  obstacles: {
    'other-tab': {
      title: 'Lockstep is open in another tab',
      text: 'It runs in one tab at a time. Your groups and messages are the same in both.',
      action: 'Use it here',
    },
    'storage-held': {
      title: 'Another tab still has your groups',
      text: 'Close all other tabs of Lockstep, and try again. If you find none, close the browser and open it again. Your groups and messages are safe.',
      action: 'Try again',
    },
    'late-start': {
      title: 'Lockstep is slow to start',
      text: 'It keeps trying. Check the connection, and close any other tab of Lockstep. Your groups and messages are safe.',
      action: 'Load again',
    },
    'not-loaded': { ...NOT_LOADED.en, title: NOT_LOADED.en.failed },
    'no-storage': {
      title: 'This browser can’t store anything',
      text: 'Lockstep keeps your groups on this device. Allow this site to store data, or open the link in your usual browser. Don’t clear this site’s data: that would erase your groups. An invitation is not used up by this.',
      action: 'Try again',
    },
    'disk-full': {
      title: 'This device is full',
      text: 'Your groups and messages are still here. Free some space, but don’t clear this site’s data.',
      action: 'Try again',
    },
    'newer-data': {
      title: 'This page is out of date',
      text: 'A newer Lockstep has stored your groups. Nothing is lost: connect to the internet, close this tab and open it again.',
      action: 'Try again',
    },
    'bad-parcel': {
      title: 'Your groups have not arrived here',
      text: 'The icon was added more than an hour ago, or its address is damaged. Nothing is lost: open Lockstep in Safari, and say that they are not here.',
      action: 'Start without them',
    },
    crashed: {
      title: 'Lockstep has stopped',
      text: 'What you have sent is safe. Load the page again to go on. If this device is full, make room first, but don’t clear this site’s data.',
      action: 'Load again',
    },
  },
  keepsLittle: 'A private or in-app tab forgets your group when you close it.',
  homeScreenFirst:
    'Safari forgets your groups after seven days without use. To keep them, tap Share, then Add to Home Screen, and go on there. If Lockstep is there already, paste the invitation into it.',
  betterPlace: {
    homeScreen: {
      title: (group: string) => `Put ${group || 'this chat'} on your Home Screen`,
      why: 'Only there does an iPhone tell you of new messages. Safari also forgets a chat after seven days without use.',
      steps: [
        'Tap Share. It may be in Safari’s menu.',
        'Choose Add to Home Screen.',
        'Open the new icon, and type your name.',
      ],
      copy: 'If Lockstep is there already, copy the link and paste it there.',
      stay: 'Join in Safari instead',
    },
    usualBrowser: {
      title: (group: string) => `Open ${group || 'this chat'} in your browser`,
      why: 'This page is inside another app. If you join here, your usual browser won’t have the chat, and nothing tells you of new messages.',
      steps: ['Open this app’s menu.', 'Choose to open the page in the browser.'],
      copy: 'Or copy the link, and paste it there.',
      stay: 'Join here anyway',
    },
  },
  icon: {
    hint: 'Get notified on the Home Screen',
    how: 'How?',
    why: 'Only on the Home Screen does an iPhone tell you of new messages, and keep your groups for good.',
    steps: [
      'Tap Copy my groups.',
      'Tap Share, then Add to Home Screen.',
      'Open the icon, and tap Paste. If nobody lets it in, come back here for a moment.',
    ],
    copy: 'Copy my groups',
    copied: 'Copied. Paste it nowhere else: whoever uses it first can write as you.',
    notCopied: 'That could not be copied. Try again.',
    leftOut: (groups: readonly string[]) => `These can’t come along now: ${groups.join(', ')}.`,
    paste: {
      offer: 'Have you copied an invitation, or your groups in Safari?',
      action: 'Paste',
      nothing: 'There was no link to paste. Copy it again.',
    },
  },
  retired: {
    moved: {
      title: 'Your groups have moved',
      text: 'Open Lockstep on your Home Screen. If an invitation opens here, copy its link and paste it there.',
      action: 'They are not there',
    },
    resume: {
      title: 'Use them here again',
      text: 'Go on only if no icon has these groups: they must never run in both. If you are not sure, delete the icon first.',
      action: 'No icon has them',
    },
  },
  link: {
    usualBrowser: 'It is better to open the link in your usual browser.',
    copy: 'Copy the link',
    notCopied: 'Copy it from the address bar',
  },
  install: {
    offer: 'Keep this chat on your Home Screen',
    accept: 'Add it',
    menu: 'Add to Home Screen',
    byHand: 'Open your browser’s menu, and tap “Add to Home Screen” or “Install”.',
  },
  saving: {
    ready: 'Your file is ready',
    failed: 'The file could not be saved. Try again.',
    check: {
      title: 'Is the file saved?',
      text: (name: string) =>
        `Look for “${name}” in your downloads. It counts only once you say yes.`,
      yes: 'Yes, it is there',
      no: 'No',
    },
  },
  overdue: {
    start: 'Lockstep is slow to start. Check the connection, and close any other tab of it.',
    part: 'A part of Lockstep didn’t load. Check the connection.',
  },
  update: { ready: 'This page has an update.', take: 'Update' },
  notifications: {
    offer: 'Don’t miss a message',
    accept: 'Notify me',
    off: 'Notifications are off.',
    turnOn: 'Turn notifications on',
    on: 'Notifications are on.',
    guestsWait: {
      forYou: 'Guests wait until you have Lockstep open.',
      forMember: 'Guests wait until a member has Lockstep open.',
    },
    limits: {
      'while-computer-on': 'Works only while a member’s computer is on.',
      never: 'Works in this group only while this page is open.',
    },
    needsHomeScreen: 'On an iPhone or iPad, notifications need Lockstep on the Home Screen.',
    blocked:
      'This browser blocks Lockstep’s notifications. You can allow them in its settings for this site.',
    onlyWhileOpen: 'For now this browser notifies you only while this page is open.',
  },
  longHistory: {
    title: 'This group has a long history',
    text: (entries: string, megabytes: string) =>
      `It has about ${entries} messages. Loading them takes a while, and up to ${megabytes} MB on this device.`,
    load: 'Load all',
    leave: 'Leave the group',
  },
};
