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
 */
import type { Texts } from './english.ts';
import { app } from './german/app.ts';
import { conversation } from './german/conversation.ts';
import { delivery } from './german/delivery.ts';
import { entry } from './german/entry.ts';
import { group } from './german/group.ts';
import { invite } from './german/invite.ts';
import { sight } from './german/sight.ts';
import { status } from './german/status.ts';
import { together } from './german/together.ts';
import { grammarOf } from './grammar.ts';

const { and, compare, count, or } = grammarOf('de');

export const german = {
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
} satisfies Texts;
