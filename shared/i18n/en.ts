/**
 * Every text that people read in the app, in English. A text is a string, or a function of what it speaks of. These
 * files say which texts there are, and those in german/ have the same ones. What peers write into the log, logs and the
 * command line speak English always, and have no place here.
 */
import { app } from './en/app.ts';
import { conversation } from './en/conversation.ts';
import { delivery } from './en/delivery.ts';
import { entry } from './en/onboarding.ts';
import { group } from './en/group.ts';
import { invite } from './en/invite.ts';
import { sight } from './en/inspector.ts';
import { status } from './en/status.ts';
import { together } from './en/lists-and-topics.ts';
import { grammarOf } from './grammar.ts';

const { and, compare, count, or } = grammarOf('en-GB');

export const english = {
  count,
  and,
  or,
  compare,
  ...app,
  ...entry,
  ...group,
  ...invite,
  ...sight,
  ...status,
  ...conversation,
  ...delivery,
  ...together,
};

/** The texts of the app in some language. */
export type Texts = typeof english;
