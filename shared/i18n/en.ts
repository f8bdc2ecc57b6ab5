/**
 * The English message catalogue. An entry is a string, or a function of its parameters. The files in en/ define the
 * keys, and those in de/ have the same ones. Log entries, log files and the command line are always English and are not
 * in the catalogue.
 */
import { app } from './en/app.ts';
import { archive } from './en/archive.ts';
import { calls } from './en/calls.ts';
import { conversation } from './en/conversation.ts';
import { delivery } from './en/delivery.ts';
import { devices } from './en/devices.ts';
import { direct } from './en/direct.ts';
import { events } from './en/events.ts';
import { fileServerErrors } from './en/file-server-errors.ts';
import { formatting } from './en/formatting.ts';
import { groupInfo } from './en/group-info.ts';
import { group } from './en/group.ts';
import { inspector } from './en/inspector.ts';
import { invite } from './en/invite.ts';
import { jobs } from './en/jobs.ts';
import { listsAndTopics } from './en/lists-and-topics.ts';
import { mailbox } from './en/mailbox.ts';
import { onboarding } from './en/onboarding.ts';
import { overview } from './en/overview.ts';
import { people } from './en/people.ts';
import { reach } from './en/reach.ts';
import { recovery } from './en/recovery.ts';
import { status } from './en/status.ts';
import { touch } from './en/touch.ts';
import { grammarOf } from './grammar.ts';

const { and, compare, count, or } = grammarOf('en-GB');

export const english = {
  count,
  and,
  or,
  compare,
  ...app,
  ...archive,
  ...onboarding,
  ...group,
  ...invite,
  ...inspector,
  ...status,
  ...calls,
  ...conversation,
  ...delivery,
  ...devices,
  ...direct,
  ...events,
  ...people,
  ...jobs,
  ...reach,
  ...recovery,
  ...formatting,
  ...groupInfo,
  ...fileServerErrors,
  ...mailbox,
  ...overview,
  ...listsAndTopics,
  ...touch,
};

/** The shape of a message catalogue. */
export type Texts = typeof english;
