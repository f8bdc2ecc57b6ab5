/** Decides what `--quiet` prints. It is an allow list of events, and no record of any type gets past it to a formatter. */
import type { HeadlessInterface, ShownEvent } from './user-interface.ts';

/** A command on the standard input still gets its answer. */
export function asServiceLog(terminal: HeadlessInterface): HeadlessInterface {
  return {
    show(event) {
      const loggable = loggablePartOf(event);
      if (loggable !== null) terminal.show(loggable);
    },
    showFinal: () => undefined,
    showInviteRequest(event) {
      if (['asking', 'ask-lost', 'applied'].includes(event.kind)) terminal.showInviteRequest(event);
    },
    showError: (error) => terminal.showError(error),
    showSaved: () => terminal.showSaved(),
    handleLine: (line, isText) => terminal.handleLine(line, isText),
    backlog: () => terminal.backlog?.() ?? null,
    finish: async () => terminal.finish?.(),
  };
}

function loggablePartOf(event: ShownEvent): ShownEvent | null {
  switch (event.kind) {
    case 'ready':
      // The terminal prints the history up to `commit`.
      return { ...event, commit: 0 };
    case 'status':
      // Without the members' names, the terminal calls them by their ids.
      return { ...event, status: { ...event.status, members: [] } };
    case 'error':
    case 'file':
    case 'fork-announced':
    case 'progress':
      return event;
    case 'durable':
    case 'mail-deliveries':
    case 'pending':
      return null;
  }
}
