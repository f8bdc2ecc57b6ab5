/** Texts about where a group works, and why a member is alone. */
import type { reach as texts } from '../en/reach.ts';
import { grammarOf } from '../grammar.ts';

const { and, or, plural } = grammarOf('de');

const anAdmin = (admins: readonly string[]): string => or(admins) || 'einen Admin';

export const reach = {
  reach: {
    title: 'Wo die Gruppe funktioniert',
    menu: 'Wo sie funktioniert …',
    works: 'Funktioniert',
    short: {
      local: 'In diesem Netz',
      anywhere: 'Von überall',
      unanswered: 'Wartet auf dein Ja',
      out: 'Ohne dich',
    },
    change: 'Ändern, wo die Gruppe funktioniert',
    standing: {
      local: 'Funktioniert nur in diesem Netz.',
      anywhere: 'Funktioniert von überall.',
      together: 'Funktioniert zwischen Netzen nur, solange ihr gleichzeitig online seid.',
      unanswered: 'Bis du zustimmst, erreichst du nur Leute in deinem Netz.',
      out: 'Du machst nicht mit und erreichst nur Leute in deinem Netz.',
    },
    reveals:
      'Öffentliche Server und Mitglieder sehen deine Internetadresse, aber kein Server sieht deine Nachrichten.',
    wouldReveal:
      'Bisher geht sie nur in diesem Netz. Von überall sehen Mitglieder und öffentliche Server eure Internetadressen, und Nachrichten warten dort verschlüsselt.',
    yesReveals:
      'Damit sie von überall funktioniert, sehen Mitglieder und öffentliche Server eure Internetadressen. Nachrichten warten dort verschlüsselt.',
    question: 'Soll diese Gruppe auch von zu Hause funktionieren?',
    yes: 'Von überall nutzen',
    notNow: 'Jetzt nicht',
    no: 'Nur in diesem Netz nutzen',
    noHint: 'Wer gerade weg ist, erfährt es bei der Rückkehr.',
    askAdmin: (admins) => `Bitte ${anAdmin(admins)}, das zu ändern.`,
    preparing: 'Server werden gesucht …',
    lacksMailbox:
      'Noch antwortet kein Server für die Post, darum müsst ihr gleichzeitig online sein. Lockstep versucht es weiter.',
    consent: {
      question:
        'Darf Lockstep öffentliche Server nutzen, die deine Internetadresse sehen, aber nicht deine Nachrichten, damit du diese und deine anderen Gruppen von überall erreichst?',
      yes: 'Öffentliche Server nutzen',
    },
    stayOut: 'Nicht mitmachen',
    stayOutHint:
      'Deine Geräte nutzen dann keine Server für diese Gruppe und für deine Chats mit ihren Mitgliedern.',
    stayOutInBrowser: 'Dieser Browser erreicht dann vielleicht niemanden mehr.',
    advanced: 'Erweitert',
    row: {
      anywhere: (who) => `${who} lässt diese Gruppe von überall funktionieren.`,
      local: (who) => `${who} lässt diese Gruppe nur noch in einem Netz funktionieren.`,
    },
    uninformed: {
      who: (names) =>
        `${and(names)} ${plural(names.length, { one: 'weiß', other: 'wissen' })} vielleicht noch nicht, dass die Gruppe von überall funktioniert, oder ${plural(names.length, { one: 'hat', other: 'haben' })} nicht zugestimmt.`,
      copy: 'Link dafür kopieren',
      copied: 'Kopiert. Schick ihn per Mail oder in einem anderen Chat.',
      toSend: (group) =>
        `${group === '' ? 'Unsere Gruppe' : `„${group}“`} funktioniert jetzt von überall. Füge das in Lockstep ein, und du bist wieder dabei:`,
    },
    alone: {
      'no-network': 'Dieser Computer ist in keinem Netz. Deine Nachrichten warten hier.',
      'other-network': (admins) =>
        `Die anderen waren zuletzt in einem anderen Netz, und diese Gruppe funktioniert nur in einem. Geh zurück, oder bitte ${anAdmin(admins)} um einen Link, der von überall gilt.`,
      otherNetworkForAdmin:
        'Die anderen waren zuletzt in einem anderen Netz, und diese Gruppe funktioniert nur in einem. Geh zurück, oder nutze sie von überall und schick ihnen einen Link.',
      local: (who) =>
        `Die anderen sind offline oder in einem anderen Netz. Deine Nachrichten gehen raus, sobald ${who || 'jemand'} hier ist.`,
      unanswered: 'Du erreichst nur Leute in diesem Netz, bis du öffentlichen Servern zustimmst.',
      'stays-out':
        'Du erreichst nur Leute in diesem Netz, weil du keine öffentlichen Server nutzt.',
      'no-relay': 'Kein Internet, oder dieses Netz sperrt Lockstep. Deine Nachrichten warten hier.',
      'no-ipv4':
        'Dieses Netz hat nur IPv6, und Lockstep braucht IPv4, um Leute anderswo zu erreichen. Deine Nachrichten warten hier.',
      'no-ipv4-by-mail':
        'Dieses Netz hat nur IPv6, deshalb siehst du nicht, wer anderswo online ist. Deine Nachrichten gehen über den Briefkasten.',
      returning: 'Du bist wieder dabei, sobald ein Mitglied Lockstep öffnet.',
    },
  },
} satisfies typeof texts;
