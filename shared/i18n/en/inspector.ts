/** Texts of the lab and of the panel “Under the hood”. */
import { grammarOf } from '../grammar.ts';

const { count } = grammarOf('en-GB');

export const inspector = {
  inspector: {
    tryIt: 'For the curious: the protocol',
    tryItHint: 'Three made-up people chat on this computer, and you can watch every step.',
    lab: 'Lockstep lab',
    tooMuch: 'More happens than anybody can follow. The picture goes on in two seconds.',
    full: 'The recording is full and has ended. Close this window and open it again to go on.',
    save: 'Save what happened',
    open: 'Open a recording',
    notARecording: (file: string) =>
      `${file} is not a recording, it is damaged, or a newer version made it.`,
    recording: 'Recording',
    /** Sample chat messages of the lab's peers. */
    said: {
      lastSeat: 'Who wants the last seat?',
      hasSeat: (name: string, next: string) =>
        `${name} has the seat, and ${next} is next, on all ten screens`,
      lunch: 'lunch at twelve?',
      name: (name: string) => `I am ${name}`,
      canYouHear: 'can you hear me?',
      weGoOn: 'we go on',
      where: 'where do we meet?',
      there: 'at the lake',
      newHere: 'I am new here',
      anybody: 'is anybody there?',
    },
    fileName: 'lockstep-recording.jsonl',
  },

  protocolPanel: {
    title: 'Under the hood',
    watch: 'Watch the protocol',
    showProtocol: 'Show elections in the chat',
    showProtocolHint: 'Changes of the voters get a line, too.',
    quorum: 'Quorum',
    isThere: 'is there',
    isAbsent: 'is not there',
    isNeeded: 'is needed',
    isOneNeeded: 'is one of those needed',
    connected: (there: number, all: number, need: string) =>
      `${there} of ${all} connected, ${need}`,
    needed: (voters: number) => `${voters} needed`,
    neededOr: (voters: number, fewer: number, highest: string) =>
      `${voters} needed, or ${fewer} with ${highest}`,
    neededOfBoth: 'a quorum of the members before the change and after it is needed',
    role: 'Your role',
    roles: {
      leader: 'Leader',
      follower: 'Follower',
      candidate: 'Without a leader',
      joining: 'Joining',
    },
    provisionalLeader: 'Leader, provisional',
    stopped: 'Stopped',
    named: (name: string, id: number) => `${name} (id ${id})`,
    unnamed: (id: number) => `peer ${id}`,
    epoch: 'Epoch',
    ledBy: (name: string) => `Led by ${name}`,
    ownId: 'Your id',
    lastNumber: 'Last final number',
    messagesWaiting: 'Messages waiting',
    fingerprint: 'History fingerprint',
    fingerprintAt: (number: number) => `at #${count(number)}`,
    fingerprintHint:
      'The same on two screens at the same number means the same history up to there.',
    fingerprintBehindHole: (seq: number) =>
      `Number ${seq} is missing here, so this fingerprint proves nothing about the history up to the number after it.`,
    copyFingerprint: 'Copy fingerprint',
    fingerprintCopied: 'Fingerprint copied',
    connections: 'Connections',
    notConnected: 'not connected',
    silent: 'silent',
    isConnected: 'connected',
  },
};
