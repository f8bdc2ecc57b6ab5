/**
 * The preload script, the only bridge between renderer and main process. `window.lockstep` has one function per request,
 * one to subscribe to events, and the storage of taps; it has no logic. It must never expose Electron's event object, `ipcRenderer`, or a
 * way to choose a channel.
 */
import { contextBridge, ipcRenderer } from 'electron';
import type { RendererEvent } from '../shared/ipc/contract.ts';
import { EVENTS, REQUEST_NAMES } from '../shared/ipc/requests.ts';
import {
  INSPECTOR_CHANNELS,
  type InspectorBridge,
  type InspectorView,
} from '../shared/ipc/inspector.ts';
import type { MessageId } from '../shared/model.ts';
import { TAP_CHANNELS, type TapStorage } from '../shared/taps.ts';
import type { TraceEvent } from '../shared/trace/events.ts';

/** Implements `LockstepBridge`. The main process validates the arguments. */
const bridge = {
  ...Object.fromEntries(
    REQUEST_NAMES.map((name) => [name, (args: unknown) => ipcRenderer.invoke(name, args)]),
  ),
  subscribe: (listener: (event: RendererEvent) => void) => {
    // Electron's event object is not passed on: its `sender` would expose all of ipcRenderer.
    const forward = (_event: unknown, event: RendererEvent): void => listener(event);
    ipcRenderer.on(EVENTS, forward);
    return () => void ipcRenderer.removeListener(EVENTS, forward);
  },
  tapStorage: {
    read: () => ipcRenderer.sendSync(TAP_CHANNELS.read) as string,
    write: (text) => ipcRenderer.send(TAP_CHANNELS.write, text),
    flush: () => void ipcRenderer.sendSync(TAP_CHANNELS.flush),
  } satisfies TapStorage,
};

const inspectorBridge: InspectorBridge = {
  getView: () => ipcRenderer.invoke(INSPECTOR_CHANNELS.getView) as Promise<InspectorView>,
  act: (act) => ipcRenderer.invoke(INSPECTOR_CHANNELS.act, act) as Promise<void>,
  save: () => ipcRenderer.invoke(INSPECTOR_CHANNELS.save) as Promise<void>,
  open: () => ipcRenderer.invoke(INSPECTOR_CHANNELS.open) as Promise<void>,
  onTraceEvents: (listener) => {
    ipcRenderer.on(INSPECTOR_CHANNELS.facts, (_event, facts: readonly TraceEvent[]) =>
      listener(facts),
    );
  },
  onMessage: (listener) => {
    ipcRenderer.on(INSPECTOR_CHANNELS.message, (_event, messageId: MessageId) =>
      listener(messageId),
    );
  },
};

// Each page gets only its own bridge.
if (location.pathname === '/inspector.html')
  contextBridge.exposeInMainWorld('lockstepInspector', inspectorBridge);
else contextBridge.exposeInMainWorld('lockstep', bridge);
