/** Texts of a call's panel, strip and questions. They load with the first call, and are not part of the catalogue. */

export const callPanel = {
  first: {
    title: 'Your first call',
    address:
      'In a call your device connects to the others’ devices, so they can learn your internet address. Sound and picture are encrypted, and Lockstep stores neither.',
    experimental: 'Calls are still experimental.',
    agree: 'Continue',
  },
  asking: {
    microphone: { question: 'Call with your microphone on?', agree: 'Call' },
    camera: { question: 'Switch your camera on in this call?', agree: 'Switch on' },
    screen: { question: 'Show your screen in this call?', agree: 'Show' },
  },
  problems: {
    alone: 'The call has ended, because you were alone in it for 10 minutes.',
    confined: 'The call has ended, because you now use this group only within your network.',
    crashed: 'The call has ended because of an error on this device. Call again.',
    declined: (name: string) => `${name} has declined the call.`,
    error: (name: string) => `The connection to ${name} has failed with an error.`,
    full: 'The call is full: it takes six devices.',
    lost: (name: string) => `The call has ended: the connection to ${name} was lost.`,
    'no-path': (name: string) =>
      `The call found no way between your network and that of ${name}. Try another network, or the same Wi-Fi.`,
    'not-member': 'You can’t call here any more.',
    'other-call': 'You are in another call. Leave that one first.',
    over: 'That call is over.',
    refused:
      'Lockstep may not use the microphone. Allow it in your browser or system, and try again.',
    slow: (name: string) =>
      `The call has ended, because messages between you and ${name} take too long.`,
    unanswered: (name: string) => `${name} did not answer.`,
    unsupported:
      'This page can’t make calls. That takes an address with https:// and a browser with WebRTC, or the app.',
  },
  whichScreen: 'What do you want to show?',
  fullScreen: 'Full screen',
  you: 'You',
  useMicrophone: 'Use microphone',
  devices: {
    title: 'Devices',
    audioinput: 'Microphone',
    audiooutput: 'Speaker',
    videoinput: 'Camera',
    usual: 'Default',
  },
  starting: 'Waiting for your microphone…',
  calling: 'Calling…',
  alone: 'Nobody else is in the call.',
  isMuted: 'You are muted.',
  showsScreen: 'The others see what you are showing.',
  paused: 'Your device has paused the microphone, so nobody hears you. Keep Lockstep in front.',
  silent: (names: string) => `Nothing is coming back from ${names}. One of you may be offline.`,
  error: (names: string) =>
    `The connection to ${names} has failed with an error. Updating Lockstep or the browser may help.`,
  states: {
    connecting: 'Connecting…',
    reconnecting: 'Reconnecting…',
    'no-path': 'No connection',
    silent: 'No connection',
    error: 'No connection',
    listening: 'Only listening',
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
  terminal:
    'On this Mac, that is the permission of the terminal in which you started Lockstep. You find it in System Settings, under Privacy & Security.',
  notices: {
    'microphone-changed': 'Your microphone was disconnected. The call now uses the default one.',
    'microphone-gone': 'Your microphone is disconnected, so nobody hears you. Plug one in.',
    'no-microphone': 'No microphone is available, so you can only listen. Plug one in to talk.',
    refused:
      'Lockstep may not use the microphone, so you can only listen. Allow it in your browser or system.',
    'was-paused': 'Nobody heard you while Lockstep was in the background.',
    'camera-refused': 'Lockstep may not use the camera. Allow it in your browser or system.',
    'no-camera': 'No camera is available. Another program may be using it.',
    'no-screen': 'Your screen is not shown: that was cancelled, or not allowed.',
  },
};
