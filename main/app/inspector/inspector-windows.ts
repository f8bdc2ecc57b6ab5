/**
 * The windows that visualise the protocol of real peers: one inspector per group, and one lab. Closing a window stops
 * its trace recording and, for the lab, its peers.
 */
import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { BrowserWindow, dialog, nativeTheme } from 'electron';
import { INSPECTOR_CHANNELS, type InspectorView } from '../../../shared/ipc/inspector.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { TraceEvent } from '../../../shared/trace/events.ts';
import { isRecording, serializeRecording } from '../../../shared/trace/recording.ts';
import { language, t } from '../../../shared/i18n/texts.ts';
import { decodeLabAction } from '../../../shared/ipc/lab-action.ts';
import { Lab, LAB_IDS, type StartLabProcess } from '../../lab/lab.ts';
import type { Logger } from '../../util/logger.ts';
import { askPath, writeTo } from '../files/save-dialog.ts';
import { recordTrace, type TraceSource } from './trace-recording.ts';
import { confineRenderer, pagePreferences, INSPECTOR_URL } from '../security/hardening.ts';
import type { GroupManager } from '../../groups/group-manager.ts';
import { background, focusWindow } from '../window/window.ts';

/** Maximum delivery skew between simultaneous trace events from different local processes. */
const LAB_REORDER_DELAY_MS = 150;
/** Maximum delay of the trace events of remote members, which send batches a few times a second. */
const REMOTE_REORDER_DELAY_MS = 600;

/** A window's trace source and its actions. */
interface InspectorContent extends TraceSource {
  readonly view: Pick<InspectorView, 'kind' | 'recording' | 'title'>;
  readonly act: (request: unknown) => void;
}

export interface InspectorWindowsOptions {
  readonly manager: Pick<GroupManager, 'get'>;
  readonly startProcess: StartLabProcess;
  /** The data folder of the lab's peers. */
  readonly labFolder: string;
  /** Path of the bundled preload script. */
  readonly preload: string;
  readonly icon: string | null;
  readonly logger: Logger;
}

/** Opens the inspector, lab and recording windows, and feeds each its trace events. */
export class InspectorWindows {
  readonly #options: InspectorWindowsOptions;
  readonly #windows = new Map<GroupRef | null, BrowserWindow>();

  constructor(options: InspectorWindowsOptions) {
    this.#options = options;
  }

  /** Opens the inspector on this peer's view of a group, optionally following one message. */
  inspect(group: GroupRef, messageId: MessageId | null = null): void {
    const open = this.#options.manager.get(group);
    if (open?.phase.kind !== 'open') return;
    const { id } = open.phase.self;
    const content: InspectorContent = {
      view: { kind: 'inspector', title: open.card().name, recording: null },
      watched: [id],
      reorderDelayMs: () => (open.traceSharing.isShared ? REMOTE_REORDER_DELAY_MS : 0),
      begin: (listener) => open.traceSharing.setTraceListener(listener),
      pause: () => open.traceSharing.setTraceListener(null),
      act: () => undefined,
      end: async () => open.traceSharing.setTraceListener(null),
    };
    this.#show(group, content, messageId);
  }

  /** Starts the lab, or focuses it if it is running. */
  openLab(): void {
    const { labFolder, logger, startProcess } = this.#options;
    let lab: Lab | null = null;
    this.#show(null, {
      view: { kind: 'lab', title: t.inspector.lab, recording: null },
      watched: LAB_IDS,
      reorderDelayMs: () => LAB_REORDER_DELAY_MS,
      begin: (listener) => {
        lab = new Lab(labFolder, startProcess, listener);
        lab.begin().catch((error: Error) => logger.error('lab-failed', { why: error.message }));
      },
      act: (request) => {
        const act = decodeLabAction(request);
        if (act !== null) lab?.act(act);
      },
      end: async () => lab?.end(),
    });
  }

  /** Lets the user pick a recording file, and opens it. */
  async openRecording(): Promise<void> {
    const { canceled, filePaths } = await dialog.showOpenDialog({
      title: t.inspector.open,
      filters: [{ name: t.inspector.recording, extensions: ['jsonl'] }],
      properties: ['openFile'],
    });
    const [file] = filePaths;
    if (canceled || file === undefined) return;
    const recording = await readFile(file, 'utf8').catch(() => '');
    if (!isRecording(recording)) {
      await dialog.showMessageBox({
        type: 'error',
        message: t.inspector.notARecording(basename(file)),
      });
      return;
    }
    const nothing = (): void => undefined;
    const view = { kind: 'recording', title: basename(file), recording } as const;
    const content = { view, watched: [], reorderDelayMs: () => 0, begin: nothing, act: nothing };
    this.#open({ ...content, end: () => Promise.resolve() }, null);
  }

  #show(key: GroupRef | null, content: InspectorContent, messageId: MessageId | null = null): void {
    const open = this.#windows.get(key);
    if (open !== undefined) {
      focusWindow(open);
      if (messageId !== null) open.webContents.send(INSPECTOR_CHANNELS.message, messageId);
      return;
    }
    const window = this.#open(content, messageId);
    this.#windows.set(key, window);
    window.once('closed', () => this.#windows.delete(key));
  }

  #open(content: InspectorContent, messageId: MessageId | null): BrowserWindow {
    const { icon, logger, preload } = this.#options;
    const window = new BrowserWindow({
      width: 1280,
      height: 860,
      minWidth: 900,
      minHeight: 560,
      title: content.view.title,
      backgroundColor: nativeTheme.shouldUseDarkColors ? background.dark : background.light,
      ...(icon === null ? {} : { icon }),
      webPreferences: pagePreferences(preload),
    });
    confineRenderer(window.webContents, INSPECTOR_URL, logger);
    const facts = recordTrace(content, (newEvents) => {
      if (!window.isDestroyed()) window.webContents.send(INSPECTOR_CHANNELS.facts, newEvents);
    });
    const { ipc } = window.webContents;
    ipc.handle(INSPECTOR_CHANNELS.getView, (): InspectorView => {
      // Windows has no way to pause a process.
      const canPause = process.platform !== 'win32';
      return { ...content.view, canPause, language, facts: facts.all, message: messageId };
    });
    ipc.handle(INSPECTOR_CHANNELS.act, (_event, request: unknown) => content.act(request));
    ipc.handle(INSPECTOR_CHANNELS.save, () => save(window, facts.all));
    ipc.handle(INSPECTOR_CHANNELS.open, () => this.openRecording());
    let isClosing = false;
    window.on('close', (event) => {
      event.preventDefault();
      if (isClosing) return;
      isClosing = true;
      void facts.end().finally(() => window.destroy());
    });
    // A window can be destroyed without a `close` event.
    window.once('closed', () => void facts.end());
    window.loadURL(INSPECTOR_URL).catch((error: Error) => {
      logger.error('page-not-loaded', { reason: error.message });
    });
    return window;
  }
}

/** Saves a recording to a path that the user chooses. */
async function save(window: BrowserWindow, facts: readonly TraceEvent[]): Promise<void> {
  const path = await askPath(window, {
    title: t.inspector.save,
    defaultPath: t.inspector.fileName,
    filters: [{ name: t.inspector.recording, extensions: ['jsonl'] }],
  });
  if (path === null) return;
  const saved = await writeTo(path, [serializeRecording(facts)]);
  if (!saved.ok)
    await dialog.showMessageBox(window, { type: 'error', message: saved.error.message });
}
