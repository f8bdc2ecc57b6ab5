/** Texts about the recovery file, backups, and a copy of the data that runs beside its original. */
import { grammarOf } from '../grammar.ts';

const { and } = grammarOf('en-GB');

export const recovery = {
  backup: {
    title: 'Backup',
    about: 'A backup is one file with all your messages, files and settings, locked by six words.',
    where: 'Keep the file away from this computer, such as on a USB stick.',
    withFiles: 'Include photos and files',
    never: 'No backup was made here yet.',
    last: (day: string) => `Last backup: ${day}`,
    orRecovery:
      'Unlike a backup, a recovery file holds no messages: it brings you back into your groups, and the others send you the rest.',
    weekly: {
      offer: 'Repeat every week',
      hint: 'Into a folder that you choose, with the same words. The last three are kept.',
      goesTo: (folder: string) => `Every week a backup goes to ${folder}.`,
      stop: 'Turn off',
      failed: (reason: string) => `The weekly backup has failed. ${reason}`,
      away: (folder: string) =>
        `Your earlier backups are not in ${folder}. Is its drive plugged in? If you have moved them, set up the weekly backup again.`,
      unfinished: 'The weekly backup was not finished. Keep Lockstep open for a few minutes.',
      notRestored:
        'Weekly backups are off on this computer. You can turn them on in the settings, under “Devices and backup”.',
    },
    saving: 'Backing up…',
    saved: 'Your backup is saved',
    leftOut: (groups: readonly string[]) =>
      `The backup lacks ${and(groups)}, whose data is damaged. Keep your earlier backups.`,
    closing: {
      message: 'A backup or restore is still running.',
      detail: 'If you close Lockstep now, it has to start over.',
    },
    stop: { title: 'Stop before it is finished?', yes: 'Stop', no: 'Go on' },
    restore: {
      title: 'Restore a backup',
      explained:
        'Use only a backup of your own. If it is from another device, stop using Lockstep there.',
      keeps:
        'The groups and settings that are here stay as they are. Only a damaged group is replaced.',
      orRecovery: 'You can also choose a recovery file.',
      go: 'Restore',
      running: 'Restoring…',
      ready: 'Restart to finish',
      adds: (groups: readonly string[]) => `The next start brings back ${and(groups)}.`,
      restart: 'Restart Lockstep',
      later: 'Later',
    },
    problems: {
      'no-backup': 'This is not a backup file of Lockstep.',
      cut: 'This backup is cut off. Copy the file again, or try another one.',
      damaged: 'This backup is damaged. Try another copy of it.',
      'disk-full': 'The disk is full. Nothing was changed. Make room, and try again.',
      'too-large': 'This drive can’t hold such a large file. Choose another drive.',
      unreadable: 'The new file could not be read back. Choose another drive.',
      'inside-data': 'Choose a place outside Lockstep’s own data folder.',
      'nothing-new':
        'All groups of this backup are already here. Nothing was changed. If you have joined one anew, leave it first.',
      'nothing-intact': 'No backup was made, because the data of all groups is damaged.',
      'needs-storage':
        'This browser can’t store conversations, and a group relies on the one in this backup. Restore it in the app, or in another browser outside private mode.',
      'awaits-restart': 'Another backup was just restored. Restart Lockstep first.',
    },
    failed: (reason: string) => `That did not work. ${reason}`,
    isBusy: 'Another backup or restore is still running.',
    interrupted: 'It was interrupted. Try again.',
  },
  recovery: {
    wasMember: 'Were you in this group before?',
    comeBack: 'Restore your groups',
    soleAdmin: {
      question: 'You are the only admin. If you lose this device, the group has none.',
      add: 'Add a second admin',
      equal: 'An admin can let people in and remove them, also you. Pick somebody whom you trust.',
    },
    passkey: {
      title: 'Passkey',
      offer: 'Get back in if this phone forgets.',
      atRisk: 'This browser has not promised to keep your groups.',
      turnOn: 'Use a passkey',
      turnOff: 'Turn it off',
      states: {
        off: 'If this browser erases your groups, or you get a new phone, a passkey brings you back. Whoever can use your passkeys can then be you.',
        saving: 'Your passkey is not ready yet. Waiting for the club’s server…',
        on: 'Your passkey is on. To come back, open this address and tap “I was here before”.',
        bound:
          'Your passkey is not backed up, and stays on the device that made it. It helps if this browser forgets, but not if you lose that device.',
        unchecked: 'Check once that your passkey would also bring you back on a new phone.',
        unsynced:
          'Your passkey is not backed up yet, so it would not bring you back on a new phone. Switch on the sync of your passkeys, then check it.',
      },
      check: 'Check it',
      misses: (groups: readonly string[]) => `At present it does not open ${and(groups)}.`,
      door: 'I was here before',
      comeBack: 'Come back with your passkey',
      opens: (groups: readonly string[]) => `Your passkey opens ${and(groups)}.`,
      checking: 'Looking for your groups…',
      needsMember:
        'The club opens at once, and each other group or chat once one of its members is online.',
      question: 'Do you still have your groups on another phone or computer?',
      lostHint:
        'If not, your earlier devices are locked out, and your recovery files and other passkeys stop working.',
      lost: 'No, they are lost or erased',
      kept: 'Yes, keep them there too',
      again: 'Try again',
      problems: {
        declined: 'No passkey was used.',
        unsupported: 'The passkeys of this browser can’t do this. Use a recovery file instead.',
        noClub: 'A passkey works only on the page of your club’s server.',
        unreachable: 'The club’s server does not answer. Try again later.',
        missing:
          'This passkey opens nothing here. If you have several, try another. It may have been turned off, or you were removed or locked out. An admin can bring you back.',
        missingByCode:
          'This passkey opens nothing from another device. With iOS 18.0 to 18.3 it doesn’t work by QR code: update the iPhone, or open this address on it. If it fails there too, an admin can bring you back.',
        another:
          'That is not the passkey that was turned on here. If you no longer have that one, turn it off and make a new one.',
      },
    },
    title: 'Recovery file',
    offer: 'If you lose this device, a recovery file brings you back into your groups.',
    explained:
      'If you lose all your devices, this file and six words bring you back into your groups, with your name and your rights. The messages then come from the other members.',
    coversLater: 'It also covers groups that you join later.',
    make: 'Make a recovery file',
    makeAnother: 'Make a new one',
    replaces:
      'Earlier files, and passkeys from your other devices, stop working when you save this one.',
    wouldOpen: (groups: readonly string[]) => `It will open ${and(groups)}.`,
    opens: (day: string, groups: readonly string[]) => `The file of ${day} opens ${and(groups)}.`,
    uncovered: (groups: readonly string[]) =>
      `It can’t bring back ${and(groups)}: no other computer has a copy yet.`,
    nothingToOpen: 'A recovery file needs a group in which somebody else has a copy.',
    end: 'Make it invalid',
    others: 'A file or passkey that was not made on this device opens some of your groups.',
    unconfirmed:
      'You have made a file, and not confirmed that it is saved. If you have it, it works.',
    endOthers: 'Make that one invalid',
    words: {
      title: 'Your six words',
      explained:
        'Write them down, and keep them apart from the file. They are not shown again. Whoever has both can be you.',
      where: 'Keep the file somewhere else: on a USB stick, or in your mail.',
      noted: 'I have written down the words',
      save: 'Save the file…',
      saved: 'The file is saved, and works with these words.',
      done: 'Done',
    },
    heading:
      'This is a recovery file for Lockstep. Choose "This is another device of mine" there, then\n"I have a recovery file", and type your six words. Do not write them into this file.',
    restore: {
      door: 'I have a recovery file',
      title: 'Come back with a recovery file',
      choose: 'Choose the file…',
      words: 'Your six words',
      next: 'Open',
      andNewer: 'Groups that you have joined since then follow by themselves.',
      retires: 'My earlier devices are lost',
      retiresHint: 'They are locked out of all groups, and can read nothing new.',
      needsMember: 'Each group opens as soon as one of its members is online.',
      internet: 'To find them, Lockstep contacts the services that these groups use.',
      saidNoSince:
        'If you have chosen “Stay out” since you made the file, begin in a network that a member is in.',
      beginLocally: 'Begin in this network',
      go: 'Bring back my groups',
      isIn: 'This device is already in the groups of this file.',
      notSaved: 'This could not be saved on this device. Is its storage full?',
      refused: (groups: readonly string[]) =>
        `Your recovery file or passkey no longer opens ${and(groups)}. You may have left, or made a newer file. A member can invite you again.`,
    },
    problems: {
      'no-file': 'This is neither a backup nor a recovery file of Lockstep.',
      damaged: 'This recovery file is damaged or incomplete. Try another copy of it.',
      newer: 'A newer Lockstep has made this file. Update this one first.',
      'wrong-words':
        'These words do not open this file. Check their order, and whether they belong to another file.',
      'word-count': (count: number) => `It takes six words, and you have typed ${count}.`,
      'unknown-word': (word: string) => `“${word}” is not one of the words that Lockstep uses.`,
    },
    copy: {
      use: 'Use it as another device of mine',
    },
  },
};
