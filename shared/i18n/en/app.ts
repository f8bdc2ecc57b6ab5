/** Texts of the app itself: its keys, menus and settings. */
import { grammarOf, sentence } from '../grammar.ts';

const { and, count, fileSize, plural } = grammarOf('en-GB');

export const app = {
  common: {
    cancel: 'Cancel',
    close: 'Close',
    copied: 'Copied',
    copy: 'Copy',
    details: 'Details',
    more: 'More',
    newGroup: 'New group',
    save: 'Save',
    search: 'Search',
    somebody: 'Somebody',
    you: 'you',
  },

  /** Key names as printed on keyboards. */
  keys: { Mod: 'Ctrl', Shift: 'Shift', Home: 'Home', End: 'End' },

  commands: {
    palette: 'Go to…',
    search: 'Search the conversation',
    'search-all': 'Search all groups',
    bookmarks: 'Saved messages',
    mentions: 'Mentions and threads',
    gallery: 'Photos and files',
    poll: 'New poll…',
    event: 'New event…',
    task: 'New task…',
    list: 'New list…',
    queue: 'Take turns…',
    topic: 'New topic…',
    topics: 'All topics…',
    import: 'Import an old chat…',
    'next-unread': 'Next unread topic or group',
    'next-group': 'Next topic or group',
    'previous-group': 'Previous topic or group',
    'new-group': 'New group…',
    invite: 'Invite people…',
    diagnostics: 'Why can’t I connect?',
    'select-messages': 'Select messages',
    forward: 'Forward the newest message…',
    mute: 'Mute or unmute this group',
    'mark-unread': 'Mark this group as unread',
    'pin-group': 'Pin or unpin this group',
    'archive-group': 'Archive this group, or take it out',
    pins: 'Pinned messages',
    'group-info': 'Group info',
    disappear: 'Disappearing messages…',
    'name-group': 'Rename this group…',
    'name-self': 'Change your name…',
    'leave-group': 'Leave this group…',
    export: 'Export the conversation…',
    devices: 'My devices…',
    backup: 'Back up everything…',
    'restore-backup': 'Restore a backup…',
    recovery: 'Make a recovery file…',
    restore: 'Restore with a recovery file…',
    settings: 'Settings…',
    'larger-text': 'Larger text',
    'smaller-text': 'Smaller text',
    'normal-text': 'Normal text size',
    shortcuts: 'Keyboard shortcuts',
    call: 'Call',
    status: 'Who leads?',
    reach: 'Where it works…',
    'safety-number': 'Safety check…',
    block: 'Block…',
    profile: 'Your profile…',
    inspector: 'Watch the protocol',
    lab: 'The lab: try the protocol',
    'open-recording': 'Open a recording…',
    'show-data': 'Show data folder',
    'report-fault': 'Report a fault…',
    licences: 'Licences',
    about: 'About Lockstep',
  },

  /** Shortcuts that belong to a part of the window rather than to a command. */
  shortcuts: {
    firstNine: 'The first nine groups',
    send: 'Send the message',
    newLine: 'New line in a message',
    offers: 'Names, emoji and commands in a message',
    editLast: 'Edit your last message, when nothing is typed',
    messages: 'From message to message, when one has the focus',
    ends: 'Beginning and end of the conversation, when it has the focus',
  },

  dates: {
    today: 'Today',
    yesterday: 'Yesterday',
    unknown: 'time unknown',
    /** In the middle of a sentence. */
    sentence: { today: 'today', yesterday: 'yesterday' },
    written: (day: string, time: string) => `written ${day}, ${time}`,
  },

  palette: {
    title: 'Go to',
    placeholder: 'Groups, topics, people and commands',
    offers: 'Offers',
    nothing: 'Nothing found.',
    commands: 'Commands',
    searchFor: (query: string) => `Search for “${query}”`,
    writeTo: 'chat of two',
    /** Further words by which a command is found. */
    keywords: {
      disappear: 'timer, expire, self-destruct',
      'group-info': 'privacy: only admins let people in',
      'safety-number': 'verify',
    },
  },

  update: {
    line: (version: string) => `Version ${version} is here`,
    title: (version: string) => `What is new in ${version}`,
    ready: 'Lockstep starts again with it, and you are back in your groups after a few seconds.',
    elsewhere: 'On this system you install it yourself. Its page has the file.',
    later: 'Later',
    restart: 'Start it now',
    open: 'Open the page',
    first: 'An update is needed first',
    needed: (who: string) =>
      `Update Lockstep: yours is too old to talk with ${who}. Nothing that you write is lost meanwhile.`,
    take: 'Update',
    /** Below a member's name. */
    mark: 'needs to update Lockstep',
    awaited: (who: string, _people: number) => `${who} must update Lockstep first.`,
  },

  settings: {
    title: 'Settings',
    pages: { general: 'General', chats: 'Chats', data: 'Devices and backup', advanced: 'Advanced' },
    appearance: 'Appearance',
    theme: 'Theme',
    themes: { system: 'Like the system', light: 'Light', dark: 'Dark' },
    textSize: 'Text size',
    language: 'Language',
    systemLanguage: 'Like the system',
    notifications: 'Notifications',
    notifyOf: 'Notify me of',
    notify: { all: 'All messages', calls: 'Mentions and replies', off: 'None' },
    ownWords: {
      label: 'Words that notify me like a mention',
      hint: 'Separate them with commas. Nobody else learns them, so they can’t ring a phone on which Lockstep is closed.',
      tooLong: (most: number) => `That is more than ${count(most)} characters, so it is not saved.`,
    },
    quietHours: {
      label: 'Quiet hours',
      hint: 'No message rings then, but calls, reminders and notices such as invitations do. If your phone gets notifications, the other members’ apps learn these hours and its time zone.',
      from: 'From',
      until: 'Until',
      empty: 'Choose two different times.',
    },
    previews: 'Show the text of the messages',
    notificationFailed:
      'This computer did not show the last notification. Allow notifications in its system settings.',
    others: 'What you see of each other',
    typingIndicators: 'Who is writing',
    readReceipts: 'How far everybody has read',
    showHint:
      'What you switch off, others don’t see of you, and you don’t see of them. It holds on all your devices.',
    shareProtocol: 'Your computer’s part in the protocol',
    shareProtocolHint:
      'Members who open “Watch the protocol” then see what your computer sends and stores. You see who is watching.',
    computer: 'This computer',
    inviteRequests: 'People can ask to join',
    inviteRequestsHint:
      'They need your address. From outside your network it works only while “Invite” is open.',
    nearby: 'Find people in the same network',
    nearbyHint:
      'Others in your network can see that you use Lockstep, but not which groups you are in.',
    spelling: 'Mark misspelled words',
    writing: 'Writing',
    linkPreviews: 'Offer previews of links that you write',
    linkPreviewsHint:
      'If you add one, that website sees your internet address. It learns nothing of the people who read your message.',
    files: {
      title: 'Photos and files',
      room: 'Space for them',
      taken: (bytes: number) =>
        `They take ${fileSize(bytes)} now. When there is no more room, Lockstep removes the ones that were used longest ago, if others still have them.`,
      full: (bytes: number) =>
        `They take ${fileSize(bytes)}, and none can go: you have sent them, or too few others who are here have them. New files wait until you fetch them.`,
    },
  },

  /** Settings for when the app stays online. */
  online: {
    title: 'Stay online',
    steps: {
      window: { name: 'While the window is open', hint: 'Closing the window ends Lockstep.' },
      background: {
        name: 'Until you quit Lockstep',
        hint: 'You also get messages while the window is closed.',
      },
      computer: {
        name: 'Start with this computer',
        hint: 'Lockstep starts by itself, and keeps running after you close the window.',
      },
      always: {
        name: 'Day and night',
        hint: 'Lockstep starts with the computer, keeps it awake while it is plugged in, and passes on your groups’ messages. A laptop has to stay open.',
      },
    },
    endsClosed: 'Lockstep starts by itself. Minimise the window: closing it ends Lockstep.',
    noTray: 'This desktop has no place for Lockstep’s icon. Minimise the window instead.',
  },

  /** A computer that is always on helps its whole group. */
  alwaysOn: {
    switch: 'Keep Lockstep running on this computer',
    offer: 'Want messages to arrive while others are away? A computer that is always on helps.',
    explain: 'How?',
    forPhones:
      'Phones in this group only get notifications while a computer is on. Lockstep can keep this one awake.',
    accept: 'Stay online day and night',
    title: 'A computer that is always on',
    body: 'Messages go from computer to computer, so somebody else has to be online for yours to go out. If one computer of the group is always on, it takes every message and hands it on later. Then you need not be online at the same time.',
    others: [
      {
        what: 'An old laptop',
        how: 'Start Lockstep on it and let it join with an invitation. Then choose “Day and night” there, in the settings. Leave it plugged in and open.',
      },
      {
        what: 'A small server',
        how: 'Does one of you have one? Lockstep runs there without a window. Its documentation says how.',
      },
    ],
  },

  export: {
    title: (group: string) => `Export ${group}`,
    as: 'As',
    forms: {
      zip: {
        name: 'Everything',
        hint: 'A ZIP file with all messages, pictures and files. Unpack it, and open index.html.',
      },
      page: { name: 'Web page', hint: 'To read in any browser. Without pictures and files.' },
      text: { name: 'Text', hint: 'For every program. Without pictures and files.' },
      json: {
        name: 'JSON',
        hint: 'With all signatures: “lockstep verify FILE” tells whether anything was changed. It also has the addresses of the members’ computers. Whoever has it can open the group’s files, hidden ones too, while file servers keep them.',
      },
    },
    steps: {
      checking: 'Checking what is here…',
      fetching: 'Getting the files that are not on this device…',
      writing: 'Writing. A long conversation takes a few minutes.',
    },
    skip: 'Don’t wait',
    missing: {
      count: (files: number) =>
        plural(files, { one: 'One file is missing.', other: `${count(files)} files are missing.` }),
      remedy:
        'Try again when somebody who has what is missing is online, and this device has room for it.',
      notOpen: 'This group is not open, so nothing can be fetched.',
      reduced: 'only a smaller copy',
      more: (files: number) => `and ${count(files)} more`,
      retry: 'Try again',
      saveAnyway: 'Save anyway',
    },
    isBusy: 'Another export is still being written. Try again when it is finished.',
    unreadable: (why: string) => `The group’s data can’t be read: ${why}`,
    savedAs: (path: string) => `Saved as ${path}`,
    showInFolder: 'Show in folder',
    save: 'Save…',
    dialog: 'Export the Conversation',
    fileName: 'Conversation',
    interrupted: 'The group was closed before everything was written. Export it again.',
    failed: (path: string, why: string) => `${path} could not be written: ${why}`,
  },

  /** Texts inside an exported conversation. */
  exported: {
    timeUnknown: 'Time unknown',
    to: <Part>(message: Part) => sentence`to ${message}`,
    inThread: <Part>(root: Part) => sentence`in the thread of ${root}`,
    edited: 'edited',
    unsigned: 'not signed by them',
    notFinal: 'not final',
    missing: 'This file is missing from the export.',
    reduced: 'This is a smaller copy. The original is missing from the export.',
    /** Part of a file name. */
    reducedName: 'smaller copy',
  },

  notifications: {
    some: (messages: number) =>
      plural(messages, { one: 'New message', other: `${messages} new messages` }),
    inGroups: (messages: number, groups: number) => `${messages} new messages in ${groups} groups`,
    /** Pushed to a member's phone; at most 64 characters. */
    waiting: 'An invited guest is here. Opening the chat lets them in.',
    /** Shown when the window is closed for the first time. */
    isAway: {
      title: 'You are away now',
      body: 'You are still in your groups. Open Lockstep again to get what you missed.',
    },
    stillRunning: {
      title: 'Lockstep keeps running',
      body: 'Your groups need computers that are on. Quit from the icon in the tray, or change this in the settings.',
    },
  },

  /** Shown when the user quits with unsent messages. */
  /** A file of state could not be written. A remedy follows each of these texts. */
  unsaved: {
    banner:
      'Lockstep can’t save your latest changes, such as new groups, settings and drafts. If you quit now, they may be lost.',
    refused: 'That could not be saved, so nothing was changed.',
    question: 'Your latest changes are not saved.',
    atStake: 'If you close Lockstep now, new groups, settings and drafts may be lost.',
    remedies: {
      full: 'The disk is full: free some space.',
      forbidden: 'Lockstep may not write to its data folder: check the folder’s permissions.',
      held: 'Another program, such as a virus scanner, seems to hold the files: wait, or close it.',
      unread: 'Lockstep couldn’t read one of its files when it started: start it again.',
      other: 'Check that the disk with Lockstep’s data is connected and has room.',
    },
    retries: 'Lockstep keeps trying.',
  },
  closing: {
    question: (messages: number, groups: readonly string[]) =>
      plural(messages, {
        one: `1 message in ${and(groups)} has not been sent yet.`,
        other: `${count(messages)} messages in ${and(groups)} have not been sent yet.`,
      }),
    body: 'For that, somebody else of the group has to be online while Lockstep runs.',
    keepRunning: 'Keep running',
    close: (messages: number) =>
      plural(messages, {
        one: 'Close anyway: it is sent next time',
        other: 'Close anyway: they are sent next time',
      }),
    /** The files are still being prepared or copied. */
    unfinished: {
      message: 'Your files have not been sent yet.',
      detail:
        'If you close Lockstep now, it goes on at its next start, or tells you which to attach again.',
    },
    /** Other members have the message, but none has its file. */
    files: {
      question: (files: number, groups: readonly string[]) =>
        plural(files, {
          one: `Nobody else has 1 of your files in ${and(groups)} yet.`,
          other: `Nobody else has ${count(files)} of your files in ${and(groups)} yet.`,
        }),
      body: 'Your files go out only while Lockstep runs on this computer.',
      close: 'Close anyway',
    },
    /** Guests are admitted, but their welcomes wait for the rate limit. */
    guests: {
      question: (guests: number) =>
        plural(guests, {
          one: 'Lockstep is still letting 1 guest in.',
          other: `Lockstep is still letting ${count(guests)} guests in.`,
        }),
      body: 'That can take a few minutes. If you close it now, they wait until a member opens Lockstep.',
    },
    /** Open invitations that no other member could admit. */
    door: {
      message: 'Nobody can join while Lockstep is closed.',
      detail: (groups: readonly string[]) =>
        `You have an open invitation link for ${and(groups)}, and nobody else is here who could let people in.`,
      keep: 'Keep it running',
      close: 'Close anyway',
    },
  },

  /** Confirmation for a link that is opened without a click. */
  opening: {
    question: 'Open this address outside of Lockstep?',
    open: 'Open',
  },

  // Native menus.
  menu: {
    file: '&File',
    edit: 'Edit',
    view: '&View',
    go: '&Go',
    window: 'Window',
    help: 'Help',
    /** Converts a command's label to title case for menus. */
    command: (words: string) =>
      words.replace(/\b[a-z](?=[a-z]{3})/g, (letter) => letter.toUpperCase()),
    open: 'Open Lockstep',
    /** The description in the autostart entry. */
    atLogin: 'Keeps you in your groups',
    quitForNow: 'Quit and Leave the Groups for Now',
    copyLink: 'Copy Link',
    noSuggestions: 'No suggestions',
    learnWord: 'Add to Dictionary',
    /** Labels of Electron's built-in menu roles. */
    roles: {
      undo: 'Undo',
      redo: 'Redo',
      cut: 'Cut',
      copy: 'Copy',
      paste: 'Paste',
      pasteAndMatchStyle: 'Paste and Match Style',
      delete: 'Delete',
      selectAll: 'Select All',
      minimize: 'Minimize',
      zoom: 'Zoom',
      front: 'Bring All to Front',
      close: 'Close',
      togglefullscreen: 'Toggle Full Screen',
      services: 'Services',
      hide: 'Hide Lockstep',
      hideOthers: 'Hide Others',
      unhide: 'Show All',
      quit: 'Quit Lockstep',
    },
  },

  /** Fatal errors at startup or at run time. */
  failures: {
    report: {
      question: 'What helps to find a fault',
      body: 'Tell those from whom you have Lockstep what you did and what you saw. “lockstep.log” says what the app did, and nothing of what you write. If the app has crashed, the folder “crashes” has a picture of that moment. Words of a conversation may stand in it, so give it only to people you trust. Nothing is sent by itself.',
      show: 'Show the files',
    },
    bug: {
      title: 'Lockstep has to close',
      body: 'Something went wrong inside Lockstep, and going on could harm your group. What you have sent is safe. Start it again to go on.',
      log: (file: string) => `The log has the details:\n${file}`,
    },
    sandbox: {
      title: 'This system gives the AppImage no sandbox',
      body: 'The sandbox keeps a harmful message away from the rest of your computer. On Ubuntu and Debian, install Lockstep’s .deb instead: it has the sandbox, and finds your groups.',
      getDeb: 'Get the .deb',
      start: 'Start without the sandbox',
      quit: 'Quit',
    },
    data: {
      title: 'Lockstep cannot use its data folder',
      newer: 'A newer Lockstep has written the settings in it.',
      update: 'Update Lockstep, or start with --data FOLDER.',
      makeWritable: 'Make it writable, or start with --data FOLDER.',
    },
  },
};
