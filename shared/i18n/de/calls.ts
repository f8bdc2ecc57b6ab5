/** Texts about calls. */
import type { calls as texts } from '../en/calls.ts';
import { grammarOf } from '../grammar.ts';

const { and } = grammarOf('de');

const duration = (seconds: number): string =>
  seconds < 60 ? `${seconds} Sek.` : `${Math.round(seconds / 60)} Min.`;

export const calls = {
  calls: {
    call: 'Anruf',
    start: 'Anrufen',
    named: (title: string) => `Anruf · ${title}`,
    first: {
      title: 'Dein erster Anruf',
      address:
        'Im Anruf verbindet sich dein Gerät mit den Geräten der anderen. Sie können also deine Internetadresse erfahren. Ton und Bild sind verschlüsselt, und Lockstep speichert beides nicht.',
      experimental: 'Anrufe sind noch experimentell.',
      agree: 'Weiter',
    },
    incoming: 'Eingehender Anruf',
    missed: 'Verpasster Anruf',
    started: (name: string) => `${name} hat einen Anruf gestartet`,
    rings: (name: string) => `${name} ruft an.`,
    ongoing: (names: readonly string[]) =>
      names.length === 1 ? `${and(names)} ist in einem Anruf` : `${and(names)} telefonieren`,
    answer: 'Annehmen',
    decline: 'Ablehnen',
    join: 'Teilnehmen',
    show: 'Anruf zeigen',
    leave: 'Auflegen',
    mute: 'Stummschalten',
    camera: 'Kamera',
    screen: 'Bildschirm zeigen',
    whichScreen: 'Welchen Bildschirm möchtest du zeigen?',
    you: 'Du',
    devices: {
      title: 'Geräte',
      audioinput: 'Mikrofon',
      audiooutput: 'Lautsprecher',
      videoinput: 'Kamera',
      usual: 'Standard',
    },
    asking: {
      microphone: { question: 'Mit eingeschaltetem Mikrofon anrufen?', agree: 'Anrufen' },
      camera: { question: 'Deine Kamera in diesem Anruf einschalten?', agree: 'Einschalten' },
      screen: { question: 'Deinen Bildschirm in diesem Anruf zeigen?', agree: 'Zeigen' },
    },
    starting: 'Warte auf dein Mikrofon …',
    calling: 'Wird angerufen …',
    alone: 'Sonst ist niemand im Anruf.',
    isMuted: 'Du bist stummgeschaltet.',
    showsScreen: 'Die anderen sehen deinen Bildschirm.',
    paused:
      'Dein Gerät hat das Mikrofon angehalten, darum hört dich niemand. Lass Lockstep im Vordergrund.',
    silent: (names: string) =>
      `Von ${names} kommt nichts zurück. Vielleicht ist jemand von euch offline.`,
    states: {
      connecting: 'Verbindet …',
      reconnecting: 'Verbindet neu …',
      'no-path': 'Keine Verbindung',
      silent: 'Keine Verbindung',
      paused: 'Pausiert',
      muted: 'Stumm',
      badLine: 'Schlechte Leitung',
    },
    noPath: {
      to: (names: string) => `Keine Verbindung zu ${names}.`,
      local: 'Hier funktionieren deine Anrufe nur innerhalb eines Netzes.',
      direct:
        'Eure Router lassen offenbar keine direkte zu, und kein Server leitet Anrufe weiter. Versuche ein anderes Netz oder dasselbe WLAN.',
      relay: 'Auch der Server des Vereins kann sie nicht weiterleiten. Versuche ein anderes Netz.',
    },
    notices: {
      'microphone-changed':
        'Dein Mikrofon wurde getrennt. Der Anruf nutzt jetzt das Standardmikrofon.',
      'microphone-gone': 'Dein Mikrofon ist getrennt, darum hört dich niemand. Schließe eines an.',
      'was-paused': 'Solange Lockstep im Hintergrund war, hat dich niemand gehört.',
      'camera-refused':
        'Lockstep darf die Kamera nicht nutzen. Erlaube es im Browser oder im System.',
      'no-camera': 'Keine Kamera ist verfügbar. Vielleicht nutzt sie ein anderes Programm.',
      'no-screen': 'Dein Bildschirm wird nicht gezeigt: Das wurde abgebrochen oder nicht erlaubt.',
    },
    problems: {
      alone: 'Der Anruf ist beendet, weil du 10 Minuten allein darin warst.',
      confined: 'Der Anruf ist beendet, weil du diese Gruppe jetzt nur noch in deinem Netz nutzt.',
      crashed: 'Ein Fehler auf diesem Computer hat den Anruf beendet. Ruf noch einmal an.',
      declined: (name: string) => `${name} hat den Anruf abgelehnt.`,
      full: 'Der Anruf ist voll: Er fasst sechs Geräte.',
      lost: (name: string) => `Der Anruf ist beendet: Die Verbindung zu ${name} ist abgerissen.`,
      'no-microphone':
        'Kein Mikrofon ist verfügbar. Schließe eines an und versuche es noch einmal.',
      'no-path': (name: string) =>
        `Der Anruf hat keinen Weg zwischen deinem Netz und dem von ${name} gefunden. Versuche ein anderes Netz oder dasselbe WLAN.`,
      'not-member': 'Hier kannst du nicht mehr anrufen.',
      'other-call': 'Du bist in einem anderen Anruf. Lege dort zuerst auf.',
      over: 'Dieser Anruf ist vorbei.',
      refused:
        'Lockstep darf das Mikrofon nicht nutzen. Erlaube es im Browser oder im System und versuche es noch einmal.',
      unanswered: (name: string) => `${name} hat nicht abgenommen.`,
      unsupported:
        'Diese Seite kann nicht telefonieren. Dafür braucht es eine Adresse mit https:// und einen Browser mit WebRTC, oder die App.',
    },
    row: {
      held: (seconds: number) => `Anruf · ${duration(seconds)}`,
      missed: (name: string) => `Verpasster Anruf von ${name}`,
      failed: 'Anruf · keine Verbindung',
    },
  },
} satisfies typeof texts;
