/** What a window makes of a line that the terminal or another chat app would take for a command. Pure. */
import { isTerminalCommand, type TerminalCommand } from '../../../shared/terminal-commands.ts';
import type { UiCommand } from '../../../shared/ui-commands.ts';
import type { DialogState } from '../chat-state.ts';

/** The command that does in a window what the terminal's does without an argument, or that asks for the argument. */
const COUNTERPARTS: Readonly<Partial<Record<TerminalCommand, UiCommand>>> = {
  '/check': 'diagnostics',
  '/compare': 'safety-number',
  '/devices': 'devices',
  '/disappear': 'disappear',
  '/event': 'event',
  '/group': 'name-group',
  '/help': 'palette',
  '/invite': 'invite',
  '/leave': 'leave-group',
  '/list': 'list',
  '/mailbox': 'reach',
  '/name': 'name-self',
  '/peers': 'status',
  '/pins': 'pins',
  '/poll': 'poll',
  '/queue': 'queue',
  '/status': 'status',
  '/task': 'task',
  '/topic': 'topic',
};

/** The terminal's command with which a text of one line begins; null for any other text. */
export function terminalCommandIn(text: string): TerminalCommand | null {
  const [, name = ''] = /^(\S+)[^\n]*$/.exec(text.trim().toLowerCase()) ?? [];
  return isTerminalCommand(name) ? name : null;
}

/** People name these folders in sentences, as in “/tmp is full”. */
const ROOT_FOLDER =
  /^\/(?:bin|boot|data|dev|etc|home|lib|media|mnt|opt|proc|root|scratch|srv|sys|tmp|usr|var)$/;

/** The first word of a text that begins like a command of any chat app, such as `/remind`; null for any other text. */
export function commandIn(text: string): string | null {
  const [name = null] = /^\/\p{L}[\p{L}\d_-]+(?!\S)/u.exec(text.trim().toLowerCase()) ?? [];
  return name === null || ROOT_FOLDER.test(name) ? null : name;
}

/** Null unless the text is a terminal's command and nothing else, and a window has one that does the same. */
export function counterpartOf(text: string): UiCommand | null {
  const name = text.trim().toLowerCase();
  return (isTerminalCommand(name) && COUNTERPARTS[name]) || null;
}

/** `/disappear 7d` fills in the timer's dialog, which warns before it sets anything. Null for any other text. */
export function timerDialogFor(text: string): DialogState | null {
  const [, typed] = /^\/disappear +(.+)$/i.exec(text.trim()) ?? [];
  return typed === undefined ? null : { kind: 'disappear', typed };
}
