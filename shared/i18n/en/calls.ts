/** Texts about calls. */
import { grammarOf } from '../grammar.ts';

const { and } = grammarOf('en-GB');

const duration = (seconds: number): string =>
  seconds < 60 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;

export const calls = {
  calls: {
    call: 'Call',
    start: 'Call',
    named: (title: string) => `Call · ${title}`,
    first: {
      title: 'Your first call',
      address:
        'In a call your device connects to the others’ devices, so they can learn your internet address. Sound and picture are encrypted, and Lockstep stores neither.',
      experimental: 'Calls are still experimental.',
      agree: 'Continue',
    },
    incoming: 'Incoming call',
    missed: 'Missed call',
    started: (name: string) => `${name} has started a call`,
    rings: (name: string) => `${name} is calling.`,
    ongoing: (names: readonly string[]) =>
      names.length === 1 ? `${and(names)} is in a call` : `${and(names)} are talking`,
    answer: 'Answer',
    decline: 'Decline',
    join: 'Join',
    show: 'Show call',
    leave: 'Leave',
    mute: 'Mute',
    camera: 'Camera',
    screen: 'Show screen',
    whichScreen: 'Which screen do you want to show?',
    you: 'You',
    devices: {
      title: 'Devices',
      audioinput: 'Microphone',
      audiooutput: 'Speaker',
      videoinput: 'Camera',
      usual: 'Default',
    },
    asking: {
      microphone: { question: 'Call with your microphone on?', agree: 'Call' },
      camera: { question: 'Switch your camera on in this call?', agree: 'Switch on' },
      screen: { question: 'Show your screen in this call?', agree: 'Show' },
    },
    starting: 'Waiting for your microphone…',
    calling: 'Calling…',
    alone: 'Nobody else is in the call.',
    isMuted: 'You are muted.',
    showsScreen: 'The others see your screen.',
    paused: 'Your device has paused the microphone, so nobody hears you. Keep Lockstep in front.',
    silent: (names: string) => `Nothing is coming back from ${names}. One of you may be offline.`,
    states: {
      connecting: 'Connecting…',
      reconnecting: 'Reconnecting…',
      'no-path': 'No connection',
      silent: 'No connection',
      paused: 'Paused',
      muted: 'Muted',
      badLine: 'Bad line',
    },
    noPath: {
      to: (names: string) => `No connection to ${names}.`,
      local: 'Here your calls work only within one network.',
      direct:
        'Your routers seem to allow no direct one, and there is no server to relay calls. Try another network, or the same Wi-Fi.',
      relay: 'The club’s server can’t relay it either. Try another network.',
    },
    notices: {
      'microphone-changed': 'Your microphone was disconnected. The call now uses the default one.',
      'microphone-gone': 'Your microphone is disconnected, so nobody hears you. Plug one in.',
      'was-paused': 'Nobody heard you while Lockstep was in the background.',
      'camera-refused': 'Lockstep may not use the camera. Allow it in your browser or system.',
      'no-camera': 'No camera is available. Another program may be using it.',
      'no-screen': 'Your screen is not shown: that was cancelled, or not allowed.',
    },
    problems: {
      alone: 'The call has ended, because you were alone in it for 10 minutes.',
      confined: 'The call has ended, because you now use this group only within your network.',
      crashed: 'The call has ended because of an error on this computer. Call again.',
      declined: (name: string) => `${name} has declined the call.`,
      full: 'The call is full: it takes six devices.',
      lost: (name: string) => `The call has ended: the connection to ${name} was lost.`,
      'no-microphone': 'No microphone is available. Plug one in, and try again.',
      'no-path': (name: string) =>
        `The call found no way between your network and that of ${name}. Try another network, or the same Wi-Fi.`,
      'not-member': 'You can’t call here any more.',
      'other-call': 'You are in another call. Leave that one first.',
      over: 'That call is over.',
      refused:
        'Lockstep may not use the microphone. Allow it in your browser or system, and try again.',
      unanswered: (name: string) => `${name} did not answer.`,
      unsupported:
        'This page can’t make calls. That takes an address with https:// and a browser with WebRTC, or the app.',
    },
    row: {
      held: (seconds: number) => `Call · ${duration(seconds)}`,
      missed: (name: string) => `Missed call from ${name}`,
      failed: 'Call · no connection',
    },
  },
};
