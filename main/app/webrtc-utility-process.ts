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
    // Deferred to keep the order: `postMessage` first runs pending microtasks, and a command that one of them posts would be sent first.
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- the receiver is a process
    post: (command) => void setImmediate(() => child.postMessage(command)),
    kill: () => void child.kill(),
  };
};
