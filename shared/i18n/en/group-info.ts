/** Texts about pins, the group's description, and pictures of members and groups. */
import { grammarOf } from '../grammar.ts';

const { and } = grammarOf('en-GB');

export const groupInfo = {
  groupInfo: {
    title: 'Group info',
    settings: 'Description and settings',
    events: 'Coming events',
    description: 'Description',
    descriptionHint: 'Stays above the conversation for everybody, also for those who join later.',
    addDescription: 'Add a description',
    editDescription: 'Edit description',
    remaining: (left: number) => (left < 0 ? `Too long by ${-left}` : `Room for ${left} more`),
    writtenBy: (who: string, when: string) => `Written by ${who} · ${when}`,
    everybodyMay: 'Every member can pin messages, and change the description and the picture.',
    adminsOnly: 'Only admins can pin messages, and change the description and the picture.',
    restrict: 'Only admins may do that',
    olderApps: (names: readonly string[]) =>
      `${and(names)} can’t see pins, descriptions or pictures until Lockstep is updated there.`,
    firstRelease:
      'Somebody here has the very first Lockstep. Ask them to update, or try again when most of the group is online.',
    rows: {
      pin: (who: string) => `${who} pinned a message`,
      unpin: (who: string) => `${who} unpinned a message`,
      describe: (who: string) => `${who} changed the description`,
      removeDescription: (who: string) => `${who} removed the description`,
      picture: (who: string) => `${who} changed the group’s picture`,
      removePicture: (who: string) => `${who} removed the group’s picture`,
      restrict: (who: string) => `${who} left pins, description and picture to the admins`,
      open: (who: string) => `${who} opened pins, description and picture to everybody`,
    },
  },
  pins: {
    title: 'Pinned messages',
    pin: 'Pin for everybody',
    unpin: 'Unpin',
    show: 'Show',
    pinned: 'Pinned',
    by: (who: string) => `Pinned by ${who}`,
    position: (at: number, count: number) => `${at} of ${count}`,
    none: 'Nothing is pinned. Choose “Pin for everybody” in the menu of a message to keep it in sight.',
    tooMany: (most: number) => `A group can have ${most} pins. Unpin a message first.`,
  },
  pictures: {
    add: 'Add a picture',
    change: 'Change picture',
    remove: 'Remove picture',
    changeName: 'Change name',
    crop: 'Crop the picture',
    area: 'Part of the picture',
    hint: 'Drag the picture to move it.',
    keys: 'Arrow keys move it, + and − zoom.',
    zoom: 'Zoom',
    privacy: 'Only this part is shared, without place, time or camera.',
    reading: 'Opening the picture…',
    unreadable: 'This file can’t be opened as a picture. Try a JPEG or a PNG.',
  },
};
