/** Texts of a call's panel, strip and questions. They load with the first call, and are not part of the catalogue. */
import type { callPanel as texts } from '../en/call-panel.ts';

export const callPanel = {
  first: {
    title: 'Dein erster Anruf',
    address:
      'Im Anruf verbindet sich dein Gerät mit den Geräten der anderen. Sie können also deine Internetadresse erfahren. Ton und Bild sind verschlüsselt, und Lockstep speichert beides nicht.',
    experimental: 'Anrufe sind noch experimentell.',
    agree: 'Weiter',
  },
  asking: {
    microphone: { question: 'Mit eingeschaltetem Mikrofon anrufen?', agree: 'Anrufen' },
    camera: { question: 'Deine Kamera in diesem Anruf einschalten?', agree: 'Einschalten' },
    screen: { question: 'Deinen Bildschirm in diesem Anruf zeigen?', agree: 'Zeigen' },
  },
  problems: {
    alone: 'Der Anruf ist beendet, weil du 10 Minuten allein darin warst.',
    confined: 'Der Anruf ist beendet, weil du diese Gruppe jetzt nur noch in deinem Netz nutzt.',
    crashed: 'Ein Fehler auf diesem Gerät hat den Anruf beendet. Ruf noch einmal an.',
    declined: (name: string) => `${name} hat den Anruf abgelehnt.`,
    error: (name: string) => `Die Verbindung zu ${name} ist an einem Fehler gescheitert.`,
    full: 'Der Anruf ist voll: Er fasst sechs Geräte.',
    lost: (name: string) => `Der Anruf ist beendet: Die Verbindung zu ${name} ist abgerissen.`,
    'no-path': (name: string) =>
      `Der Anruf hat keinen Weg zwischen deinem Netz und dem von ${name} gefunden. Versuche ein anderes Netz oder dasselbe WLAN.`,
    'not-member': 'Hier kannst du nicht mehr anrufen.',
    'other-call': 'Du bist in einem anderen Anruf. Lege dort zuerst auf.',
    over: 'Dieser Anruf ist vorbei.',
    refused:
      'Lockstep darf das Mikrofon nicht nutzen. Erlaube es im Browser oder im System und versuche es noch einmal.',
    slow: (name: string) =>
      `Der Anruf ist beendet, weil Nachrichten zwischen dir und ${name} zu lange brauchen.`,
    unanswered: (name: string) => `${name} hat nicht abgenommen.`,
    unsupported:
      'Diese Seite kann nicht telefonieren. Dafür braucht es eine Adresse mit https:// und einen Browser mit WebRTC, oder die App.',
  },
  whichScreen: 'Was möchtest du zeigen?',
  fullScreen: 'Vollbild',
  you: 'Du',
  useMicrophone: 'Mikrofon nutzen',
  devices: {
    title: 'Geräte',
    audioinput: 'Mikrofon',
    audiooutput: 'Lautsprecher',
    videoinput: 'Kamera',
    usual: 'Standard',
  },
  starting: 'Warte auf dein Mikrofon …',
  calling: 'Wird angerufen …',
  alone: 'Sonst ist niemand im Anruf.',
  isMuted: 'Du bist stummgeschaltet.',
  showsScreen: 'Die anderen sehen, was du zeigst.',
  paused:
    'Dein Gerät hat das Mikrofon angehalten, darum hört dich niemand. Lass Lockstep im Vordergrund.',
  silent: (names: string) =>
    `Von ${names} kommt nichts zurück. Vielleicht ist jemand von euch offline.`,
  error: (names: string) =>
    `Die Verbindung zu ${names} ist an einem Fehler gescheitert. Vielleicht hilft ein Update von Lockstep oder des Browsers.`,
  states: {
    connecting: 'Verbindet …',
    reconnecting: 'Verbindet neu …',
    'no-path': 'Keine Verbindung',
    silent: 'Keine Verbindung',
    error: 'Keine Verbindung',
    listening: 'Hört nur zu',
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
  terminal:
    'Auf diesem Mac gilt dafür die Erlaubnis des Terminals, in dem du Lockstep gestartet hast. Du findest sie in den Systemeinstellungen unter „Datenschutz & Sicherheit“.',
  notices: {
    'microphone-changed':
      'Dein Mikrofon wurde getrennt. Der Anruf nutzt jetzt das Standardmikrofon.',
    'microphone-gone': 'Dein Mikrofon ist getrennt, darum hört dich niemand. Schließe eines an.',
    'no-microphone':
      'Kein Mikrofon ist verfügbar, darum kannst du nur zuhören. Schließe eines an, um zu sprechen.',
    refused:
      'Lockstep darf das Mikrofon nicht nutzen, darum kannst du nur zuhören. Erlaube es im Browser oder im System.',
    'was-paused': 'Solange Lockstep im Hintergrund war, hat dich niemand gehört.',
    'camera-refused':
      'Lockstep darf die Kamera nicht nutzen. Erlaube es im Browser oder im System.',
    'no-camera': 'Keine Kamera ist verfügbar. Vielleicht nutzt sie ein anderes Programm.',
    'no-screen': 'Dein Bildschirm wird nicht gezeigt: Das wurde abgebrochen oder nicht erlaubt.',
  },
} satisfies typeof texts;
