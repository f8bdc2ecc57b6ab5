/** The site's English texts. The browser fills in `{by}`, `{group}` and `{count}`, since only it sees the invitation. */
export const siteEnglish = {
  language: 'en',
  /** The label of the link to this page in the other language: that language's name for itself. */
  other: 'Deutsch',

  description:
    'A group chat for your phone or computer, without an account and without a company in between.',
  playground: 'See how it works',
  source: 'Source code',
  toProtocol: 'For the curious: the protocol',

  front: {
    title: 'A chat that belongs to your group',
    words:
      'Messages, photos and files travel encrypted from device to device. No account, no company in between.',
    inBrowser: 'Start a group in this browser',
    example: 'An example, with made-up people',
    picture:
      'The window of Lockstep: friends plan a weekend at a lake, with a photo and everybody who is here',
    reasons: [
      [
        'Nobody reads along',
        'Only your group can open what you send. A public network, HyperDHT, just helps your computers find each other.',
      ],
      ['Everybody has all of it', 'Each computer keeps the whole conversation, in the same order.'],
      ['You can always write', 'Also while others are away, or while the internet is down.'],
      ['Nobody asks who you are', 'No phone number and no email address. Any name will do.'],
    ],
    friends: 'How the others get in',
    steps: [
      ['Start a group', 'Give it a name. It is there at once.'],
      ['Press “Invite”', 'Copy the invitation, and send it by email or in another chat.'],
      ['They open it', 'The invitation shows them the way, step by step.'],
    ],
    curious:
      'No server keeps the messages in order: the computers agree on it. In the playground you switch one off, and watch the others go on.',
    toPlayground: 'Open the playground',
  },

  downloads: {
    files: {
      windows: {
        short: 'Windows',
        long: 'Download for Windows',
        note: 'Open the downloaded file, and follow its steps.',
      },
      mac: {
        short: 'macOS',
        long: 'Download for Mac',
        note: 'Open the downloaded file, and drag Lockstep into Applications.',
      },
      debian: {
        short: 'Ubuntu, Debian, Mint',
        long: 'Download for Ubuntu, Debian and Mint',
        note: 'Open the downloaded file and install it.',
      },
      linux: {
        short: 'Other Linux',
        long: 'Download for Linux',
        note: 'Allow the downloaded file to run, in its properties. Then open it.',
      },
    },
    /** Each step has a sketch of a dialog: its title, the button to press, and the one beside it. `{press}` names the first. */
    asks: {
      windows: {
        title: 'Windows may warn you at first.',
        why: 'It does that for new apps without a paid certificate. It does not mean that a virus was found.',
        steps: [
          {
            dialog: 'Windows protected your PC',
            press: 'More info',
            other: 'Don’t run',
            words: 'In the warning, press {press}.',
          },
          {
            dialog: 'Windows protected your PC',
            press: 'Run anyway',
            other: 'Don’t run',
            words: 'Then press {press}.',
          },
        ],
      },
      mac: {
        title: 'Your Mac blocks the first start.',
        why: 'It does that for apps without a paid certificate. It does not mean that a virus was found.',
        steps: [
          {
            dialog: '“Lockstep” Not Opened',
            press: 'Done',
            other: 'Move to Trash',
            words: 'Press {press}, not “Move to Trash”.',
          },
          {
            dialog: 'Privacy & Security',
            press: 'Open Anyway',
            other: '',
            words: 'In System Settings, open Privacy & Security. Scroll down to {press}.',
          },
          {
            dialog: 'Open “Lockstep”?',
            press: 'Open Anyway',
            other: 'Done',
            words: 'Press {press} again, and enter your Mac’s password.',
          },
        ],
      },
    },
    unsure: 'Unsure? Ask {by}.',
    whichMacs:
      'For Macs with an Apple chip (M1 or later) and macOS 14 or later. On other Macs, use Lockstep in the browser.',
    smartAppControl:
      'No such button? Then Smart App Control blocks the app. Use Lockstep in the browser instead.',
    free: 'Free and open source. Version',
    all: 'All files',
    sources:
      'There is nothing to download here yet. If you have the sources and Node.js, type this in their folder:',
    phone: 'On a phone there is nothing to install. Tap an invitation to join.',
  },

  notFound: {
    title: 'This page doesn’t exist',
    words: 'If you were invited, ask for the link once more.',
  },
  invitation: {
    title: 'You are invited to a group',
    named: 'You are invited to “{group}”',
    byName: '{by} invites you to a group',
    byNameNamed: '{by} invites you to “{group}”',
    words:
      'Lockstep is a private group chat for your phone or computer: free, with no account and no phone number.',
    onlyNear:
      'This invitation works only on the same Wi-Fi or network as the person who sent it. If you are somewhere else, ask for a new one.',
    get: 'Get Lockstep',
    open: 'Open your invitation',
    openWords: 'Press this when Lockstep is installed.',
    carried: 'When Lockstep starts, it finds your invitation by itself. Or press this button.',
    whenIn: 'If nobody from the group is online, Lockstep waits, and tells you when you are in.',
    openButton: 'Open in Lockstep',
    paste: 'Nothing happens?',
    pasteWords: 'Copy the invitation, start Lockstep, and paste it there.',
    copyButton: 'Copy invitation',
    copied: 'Copied. Now paste it in Lockstep.',
    notCopied: 'This browser does not copy. Select this text, and copy it yourself:',
    byHand: 'Copy the whole message with your invitation, start Lockstep, and paste it there.',
    damaged: 'A part of this invitation is missing',
    damagedWords:
      'It was cut on its way to you. Ask the person who sent it to send you the whole link once more.',
    expired: 'This invitation has run out',
    restore: 'Were you in this group before? Open or restore your groups',
    hasBackup: 'I have a backup of this group',
    expiredAsk: 'Ask {by} for a new one.',
    expiredWords: 'Ask the person who sent it for a new one.',
    name: 'Your name',
    nameMissing: 'Type the name that the others will see.',
    nameTooLong: 'This name is too long. Choose a shorter one.',
    browserButton: 'Join in this browser',
    browserAgain: 'Open the chat',
    browserWords: 'Nothing to install, and your messages travel encrypted.',
    homeScreenButton: 'Join on your Home Screen',
    onIphone: 'Only there does an iPhone tell you of new messages. Or join here in Safari:',
    browserMore: 'As with any web chat, you trust this site',
    browserTrust:
      'Your messages are kept in this browser, not on this site. As with WhatsApp Web and every other chat in a browser, the site provides the program, so you rely on the people who run it: only by changing the program could they read along or write in your name.',
    phone: 'Now to your computer',
    phoneWords:
      'This invitation needs the app on a computer. Send it to yourself, and open it there.',
    sendButton: 'Send this link to myself',
    sent: 'Copied. Paste it into an email to yourself.',
  },
};

export type SiteTexts = typeof siteEnglish;
