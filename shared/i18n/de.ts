/**
 * Every text of the app in German. It says “du”, in short sentences, and has one word for each idea:
 *
 * | English | German | | English | German |
 * | --- | --- | --- | --- | --- |
 * | group | Gruppe | | message | Nachricht |
 * | member | Mitglied | | conversation | Unterhaltung |
 * | start a group | gründen | | history | Verlauf |
 * | join, leave | beitreten, verlassen | | number | Nummer |
 * | invitation | Einladung | | final | endgültig |
 * | here, away | da, weg | | reply, edit, delete, hide | antworten, bearbeiten, löschen, ausblenden |
 * | leads, leader | leitet, Leitung | | voter | Stimmberechtigte |
 * | follows | folgt | | quorum, epoch, peer | Quorum, Epoche, Peer |
 * | mailbox | Briefkasten | | left for, delivered | hinterlegt, zugestellt |
 */
import { app } from './de/app.ts';
import { archive } from './de/archive.ts';
import { calls } from './de/calls.ts';
import { conversation } from './de/conversation.ts';
import { delivery } from './de/delivery.ts';
import { devices } from './de/devices.ts';
import { direct } from './de/direct.ts';
import { events } from './de/events.ts';
import { fileServerErrors } from './de/file-server-errors.ts';
import { formatting } from './de/formatting.ts';
import { groupInfo } from './de/group-info.ts';
import { group } from './de/group.ts';
import { inspector } from './de/inspector.ts';
import { invite } from './de/invite.ts';
import { jobs } from './de/jobs.ts';
import { listsAndTopics } from './de/lists-and-topics.ts';
import { mailbox } from './de/mailbox.ts';
import { onboarding } from './de/onboarding.ts';
import { overview } from './de/overview.ts';
import { people } from './de/people.ts';
import { reach } from './de/reach.ts';
import { recovery } from './de/recovery.ts';
import { status } from './de/status.ts';
import { touch } from './de/touch.ts';
import type { Texts } from './en.ts';
import { grammarOf } from './grammar.ts';

const { and, compare, count, or } = grammarOf('de');

export const german = {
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
} satisfies Texts;
