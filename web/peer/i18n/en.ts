/** The texts of the page around the chat, in a browser. */
export const english = {
  obstacles: {
    'other-tab': {
      title: 'Lockstep is open in another tab',
      text: 'It runs in one tab at a time. Your groups and messages are the same in both.',
      action: 'Use it here',
    },
    'no-storage': {
      title: 'This browser can’t store anything',
      text: 'Lockstep keeps your groups on this device. Free some space, allow this site to store data, or open the link in your usual browser. An invitation is not used up by this.',
      action: 'Try again',
    },
    'newer-data': {
      title: 'This page is out of date',
      text: 'A newer Lockstep has stored your groups. Nothing is lost: connect to the internet, close this tab and open it again.',
      action: 'Try again',
    },
    'bad-parcel': {
      title: 'Your groups have not arrived here',
      text: 'The icon was added more than an hour ago, or its address is damaged. Nothing is lost: delete this icon, open Lockstep in Safari, and add it again.',
      action: 'Start without them',
    },
    crashed: {
      title: 'Lockstep has stopped',
      text: 'What you have sent is safe. Load the page again to go on.',
      action: 'Load again',
    },
  },
  keepsLittle: 'A private or in-app tab forgets your group when you close it.',
  homeScreenFirst:
    'Safari forgets your groups after seven days without use. To keep them, tap Share, then Add to Home Screen, and go on there. If Lockstep is there already, paste the invitation into it.',
  handOver: {
    hint: 'Keep your chats on the Home Screen',
    how: 'How?',
    offer:
      'Safari forgets your groups after seven days without use. On the Home Screen they stay. Files that nobody has fetched yet don’t move along.',
    move: 'Move to Home Screen',
    later: 'Later',
    refusals: {
      'has-vote':
        'A group that you have started is kept only here. You can move once a member’s computer has connected.',
      'not-open':
        'One of your groups isn’t open yet. Try again in a moment. If it shows an error, reload the page or leave that group.',
      'too-large':
        'There is too much to take along. Try again when your waiting messages have been sent, or leave a group.',
    },
    adding: {
      title: 'Now add the icon',
      text: 'Tap Share, then Add to Home Screen, and open the new icon. Don’t send this page’s address to anybody: it contains your keys.',
      action: 'I have added it',
    },
    moved: {
      title: 'Your groups have moved',
      text: 'Open Lockstep on your Home Screen. If an invitation opens here, copy its link and paste it there.',
      action: 'They are not there',
    },
    again: {
      title: 'Delete the icon first',
      text: 'If you have added an icon, delete it now. Your groups must never be in two of them.',
      action: 'There is no icon now',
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
  update: { ready: 'A new version is ready.', take: 'Update' },
  notifications: {
    offer: 'Don’t miss a message',
    accept: 'Notify me',
    off: 'Notifications are off.',
    turnOn: 'Turn notifications on',
    joining: {
      offer: 'Know when the conversation is here',
      on: 'You get a notification as soon as the conversation is here.',
    },
    on: 'Notifications are on. While you are not looking at this page, they need a member’s computer to be on.',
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
