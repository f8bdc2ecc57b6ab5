/** For each request that changes something: the tap that cuts it, or why a kill can't leave other people without something that it promised. */
import type { NameWith, RequestName } from '../../../shared/ipc/requests.ts';
import type { TAPS } from './taps.ts';

export type Coverage =
  | { readonly kind: 'tap'; readonly tap: keyof typeof TAPS }
  | { readonly kind: 'exempt'; readonly why: string };

const cutBy = (tap: keyof typeof TAPS): Coverage => ({ kind: 'tap', tap });
const exempt = (why: string): Coverage => ({ kind: 'exempt', why });

const LOCAL = exempt('it changes only this device');
const OWN_DEVICES = exempt('only the user’s own devices learn of it');
const OWN_RINGS = exempt('it changes only what notifies the user herself');
const DRAFT = exempt('it changes a draft, which nobody gets before it is sent');
const WHILE_OPEN = exempt('it acts only while the app is open, and nothing is owed afterwards');
const PAIRING = exempt('it leads up to confirmDevice, which lets the new device in');
const FETCHES = exempt('it changes which files this device holds');

export const COVERAGE: Readonly<Record<Exclude<RequestName, NameWith<'transient'>>, Coverage>> = {
  sendText: cutBy('text'),
  sendFile: cutBy('file'),
  forwardText: cutBy('forward-text'),
  forwardFile: cutBy('forward-file'),
  sendList: cutBy('list'),
  editMessage: cutBy('edit'),
  addLinkPreview: cutBy('preview'),
  react: cutBy('react'),
  deleteMessage: cutBy('delete'),
  hideMessage: cutBy('hide'),
  pick: cutBy('pick'),
  addOption: cutBy('add-option'),
  closeList: cutBy('close-list'),
  moveEvent: cutBy('move-event'),
  cancelEvent: cutBy('cancel-event'),
  getOrCreateTopic: cutBy('topic'),
  renameTopic: cutBy('rename-topic'),
  closeTopic: cutBy('close-topic'),
  reserveForAnnouncements: cutBy('announce'),
  moveMessage: cutBy('move-message'),
  pinMessage: cutBy('pin'),
  renameGroup: cutBy('rename'),
  setGroupDescription: cutBy('describe'),
  setPicture: cutBy('group-picture'),
  restrictInfo: cutBy('restrict-info'),
  markRead: cutBy('read'),
  markUnread: cutBy('mark-as-read'),

  makeInvite: cutBy('invite'),
  revokeInvite: cutBy('revoke-invite'),
  joinGroup: cutBy('join'),
  answerApplicants: cutBy('approve'),
  queueEarlyMessage: cutBy('greet'),
  deleteEarlyMessage: cutBy('delete-greeting'),
  cancelJoin: cutBy('cancel-join'),
  startGroupWith: cutBy('found'),
  addPeople: cutBy('add'),
  withdrawInvitation: cutBy('withdraw'),
  answerGroupInvitation: cutBy('accept-group'),
  openDirectChat: cutBy('open-chat'),
  writeToPerson: cutBy('first-text'),
  answerChatInvitation: cutBy('accept-chat'),
  block: cutBy('block'),
  unblock: cutBy('unblock'),
  setProfileName: cutBy('name'),
  setNameInGroup: cutBy('name-in-group'),
  setProfilePicture: cutBy('profile-picture'),
  setAdmin: cutBy('make-admin'),
  allowBrowsers: cutBy('forbid-browsers'),
  restrictInvites: cutBy('restrict-invites'),
  setLifetime: cutBy('disappear'),
  confirmMembers: exempt('the question stays until the corrections and the answer are stored'),
  acceptMembers: exempt('the question stays until the answer is stored'),
  removeMember: cutBy('remove'),
  removePeople: cutBy('remove-everywhere'),
  lockOut: cutBy('lock-out'),
  leaveGroup: cutBy('leave'),
  giveUpLeftGroup: exempt('the user gives up what the others lack'),

  confirmDevice: cutBy('link'),
  shareGroups: cutBy('share-groups'),
  retireDevices: cutBy('retire'),
  retireSelf: cutBy('retire-self'),
  makeRecoveryFile: cutBy('make-recovery-file'),
  finishRecoveryFile: cutBy('replace-recovery-file'),
  revokeRecoveryFiles: cutBy('revoke-recovery-files'),
  restoreFromFile: cutBy('recover'),
  setUpPasskey: cutBy('set-up-passkey'),
  endPasskey: cutBy('end-passkey'),
  restoreFromPasskey: cutBy('recover-by-passkey'),
  reopenAsNewDevice: cutBy('reopen-as-new-device'),

  setReach: cutBy('anywhere'),
  allowPublicServers: cutBy('agree-to-servers'),
  setStaysOut: cutBy('stay-out'),
  setMailboxOptOut: cutBy('opt-out'),
  chooseRelays: cutBy('relays'),
  switchMailboxOff: cutBy('mailbox-off'),
  chooseFileServers: cutBy('file-servers'),
  switchFileServersOff: cutBy('file-servers-off'),
  forkGroup: cutBy('fork'),
  moveClub: cutBy('move-club'),

  selectGroup: LOCAL,
  selectTopic: LOCAL,
  reopenChat: LOCAL,
  dismissFailedJobs: LOCAL,
  dismissReachQuestion: LOCAL,
  dismissUninformed: LOCAL,
  dismissTurnedAway: LOCAL,
  dismissLostWarning: LOCAL,
  dismissRecoveryNotice: LOCAL,
  checkPasskey: LOCAL,
  markGreetingsRead: LOCAL,
  markPlayed: LOCAL,
  confirmSafetyNumber: LOCAL,
  saveBackup: LOCAL,
  startWeeklyBackups: LOCAL,
  stopWeeklyBackups: LOCAL,
  restoreBackup: LOCAL,
  exportConversation: LOCAL,
  saveFile: LOCAL,
  saveRecoveryFile: LOCAL,
  saveCalendarFile: LOCAL,

  markPartlyRead: OWN_DEVICES,
  markThreadRead: OWN_DEVICES,
  pinGroup: OWN_DEVICES,
  archiveGroup: OWN_DEVICES,
  bookmarkMessage: OWN_DEVICES,
  remindOfMessage: OWN_DEVICES,
  starTopic: OWN_DEVICES,
  renameDevice: OWN_DEVICES,

  setNotificationLevel: OWN_RINGS,
  setTopicLevel: OWN_RINGS,

  saveDraft: DRAFT,
  saveDraftTarget: DRAFT,
  returnToDraft: DRAFT,
  saveDraftFile: DRAFT,
  addToDraftFile: DRAFT,
  dropDraftFile: DRAFT,

  listenOnAllInterfaces: WHILE_OPEN,
  setNatTraversal: WHILE_OPEN,

  acceptLinking: PAIRING,

  setDownloadRequested: FETCHES,
  evictFile: FETCHES,

  startGroup: exempt('the new group has no other member'),
  saveSettings: exempt(
    'it changes what this app shows and sends from now on, and what notifies the user',
  ),
};
