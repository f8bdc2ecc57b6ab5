/** Texts of the lab and of the panel “Under the hood”. */
import type { inspector as texts } from '../en/inspector.ts';
import { grammarOf } from '../grammar.ts';

const { count } = grammarOf('de');

export const inspector = {
  inspector: {
    tryIt: 'Für Neugierige: das Protokoll',
    tryItHint:
      'Drei erfundene Leute chatten auf deinem Computer, und du kannst jeden Schritt sehen.',
    lab: 'Lockstep-Labor',
    tooMuch: 'Es passiert mehr, als man verfolgen kann. In zwei Sekunden geht das Bild weiter.',
    full: 'Die Aufnahme ist voll und beendet. Schließ das Fenster und öffne es neu, dann geht es weiter.',
    save: 'Speichern, was passiert ist',
    open: 'Aufnahme öffnen',
    notARecording: (file: string) =>
      `${file} ist keine Aufnahme, beschädigt oder aus einer neueren Version.`,
    recording: 'Aufnahme',
    said: {
      lastSeat: 'Wer will den letzten Platz?',
      hasSeat: (name: string, next: string) =>
        `${name} hat den Platz, danach kommt ${next}, auf allen zehn Bildschirmen`,
      lunch: 'Mittagessen um zwölf?',
      name: (name: string) => `ich bin ${name}`,
      canYouHear: 'hört ihr mich?',
      weGoOn: 'wir machen weiter',
      where: 'wo treffen wir uns?',
      there: 'am See',
      newHere: 'ich bin neu hier',
      anybody: 'ist jemand da?',
    },
    fileName: 'lockstep-aufnahme.jsonl',
  },

  protocolPanel: {
    title: 'Unter der Haube',
    watch: 'Dem Protokoll zusehen',
    showProtocol: 'Wahlen im Chat zeigen',
    showProtocolHint: 'Auch Änderungen bei den Stimmberechtigten bekommen eine Zeile.',
    quorum: 'Quorum',
    isThere: 'ist da',
    isAbsent: 'ist nicht da',
    isNeeded: 'wird gebraucht',
    isOneNeeded: 'wird mit anderen gebraucht',
    connected: (there: number, all: number, need: string) =>
      `${there} von ${all} verbunden, ${need}`,
    needed: (voters: number) => `${voters} nötig`,
    neededOr: (voters: number, fewer: number, highest: string) =>
      `${voters} nötig, oder ${fewer} mit ${highest}`,
    neededOfBoth: 'nötig ist ein Quorum der alten und der neuen Liste',
    role: 'Deine Rolle',
    roles: {
      leader: 'Leitet',
      follower: 'Folgt',
      candidate: 'Ohne Leitung',
      joining: 'Tritt bei',
    },
    provisionalLeader: 'Leitet, vorläufig',
    stopped: 'Angehalten',
    named: (name: string, id: number) => `${name} (ID ${id})`,
    unnamed: (id: number) => `Peer ${id}`,
    epoch: 'Epoche',
    ledBy: (name: string) => `Geleitet von ${name}`,
    ownId: 'Deine ID',
    lastNumber: 'Letzte endgültige Nummer',
    messagesWaiting: 'Wartende Nachrichten',
    fingerprint: 'Fingerabdruck des Verlaufs',
    fingerprintAt: (number: number) => `bei #${count(number)}`,
    fingerprintHint:
      'Steht auf zwei Bildschirmen bei derselben Nummer dasselbe, dann ist der Verlauf bis dahin gleich.',
    fingerprintBehindHole: (seq: number) =>
      `Nummer ${seq} fehlt hier. Dieser Fingerabdruck beweist deshalb nichts über den Verlauf bis zur Nummer danach.`,
    copyFingerprint: 'Fingerabdruck kopieren',
    fingerprintCopied: 'Fingerabdruck kopiert',
    connections: 'Verbindungen',
    notConnected: 'nicht verbunden',
    silent: 'still',
    isConnected: 'verbunden',
  },
} satisfies typeof texts;
