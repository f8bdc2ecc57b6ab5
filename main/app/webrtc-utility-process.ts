/** Starts the process for WebRTC. The packaged app cannot run as plain Node, so this is an Electron utility process. */
import { utilityProcess } from 'electron';
import type { StartWebRtcProcess } from '../platform/webrtc/webrtc-runner.ts';

export const startWebRtcUtility: StartWebRtcProcess = (program, args, { onEvent, onExit }) => {
  const child = utilityProcess.fork(program, [...args], {
    stdio: 'ignore',
    serviceName: 'Lockstep WebRTC',
  });
  child.on('message', onEvent).once('exit', onExit);
  return {
    // `postMessage` runs pending microtasks before it sends, so a command from one of them would overtake this one.
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- the receiver is a process
    post: (command) => void setImmediate(() => child.postMessage(command)),
    kill: () => void child.kill(),
  };
};
