/** German texts of the playground and the inspector. The terminology follows shared/i18n/de.ts. */
import {
  type TracedEntry,
  type TracedEntryContent,
  type FrameContent,
  CONTROL_RECORD_SYMBOLS,
  type ConnectionCondition,
} from '../../shared/trace/events.ts';
import type { ElectionReason, LeaderLoss } from '../../shared/trace/election-cause.ts';
import type { PeerActivity } from '../../shared/trace/peer-snapshot.ts';
import { isEpochOpener } from '../../shared/trace/timeline.ts';
import {
  type NarrativeContent,
  type NumberedMessage,
  type ContactLoss,
  candidatesOf,
} from '../../shared/trace/narrative.ts';
import { grammarOf } from '../../shared/i18n/grammar.ts';
import { groupContactLosses } from './contact-losses.ts';
import { programGerman } from './program-de.ts';
import type { NameOf } from './program-parts.ts';
import { reconnectedIn } from './split-change.ts';
import type { TeachingTexts } from './en.ts';

const { and } = grammarOf('de');
const signs: ReadonlyMap<string, string> = new Map([
  [CONTROL_RECORD_SYMBOLS.invite, 'eine Einladung'],
  [CONTROL_RECORD_SYMBOLS.revocation, 'eine zurückgenommene Einladung'],
  [CONTROL_RECORD_SYMBOLS.admission, 'eine Aufnahme'],
  [CONTROL_RECORD_SYMBOLS.removal, 'einen Ausschluss'],
  [CONTROL_RECORD_SYMBOLS.features, 'eine Notiz für die Apps'],
]);
/** A message's text for lists; the symbol of a control record is replaced by its description. */
const inList = (text: string): string => signs.get(text) ?? text;
const quote = (text: string): string => signs.get(text) ?? `„${text}“`;
/** 0,25 */
const decimal = (value: number, digits: number): string => value.toFixed(digits).replace('.', ',');

function people(ids: readonly number[], nameOf: NameOf): string {
  return and(ids.toSorted((a, b) => a - b).map(nameOf));
}

function messages(which: readonly NumberedMessage[]): string {
  return and(which.map(({ seq, text }) => `#${seq} ${quote(text)}`));
}

function numbers(which: readonly NumberedMessage[]): string {
  return and(which.map(({ seq }) => `#${seq}`));
}

/** Chooses singular or plural. */
function forms(count: number, one: string, several: string): string {
  return count === 1 ? one : several;
}

/** Explains why these voters are a quorum. Exactly half of them is enough if it includes the voter with the highest id. */
function quorum(there: number, voters: number): string {
  const why = there * 2 === voters ? 'die Hälfte mit der höchsten Nummer' : 'mehr als die Hälfte';
  return `${there} von ${voters} sind ${why}, also ein Quorum`;
}

/** The short label on a frame's arrow. */
function frameLabel(content: FrameContent, nameOf: NameOf): string {
  switch (content.kind) {
    case 'foreign':
      return content.type || programGerman.untyped;
    case 'heartbeat':
      return 'ich bin da';
    case 'election':
      return 'darf ich leiten?';
    case 'answer':
      return 'nein, ich';
    case 'support':
      return 'ja, gern';
    case 'refuse':
      return `nein, ${nameOf(content.leader)} leitet`;
    case 'prepare':
      return 'versprichst du es?';
    case 'promise':
      return 'versprochen';
    case 'reject':
      return content.leader === null
        ? 'nein, schon vergeben'
        : `nein, ${nameOf(content.leader)} leitet`;
    case 'coordinator':
      return content.established ? 'ich leite' : 'ich leite vorläufig';
    case 'submit':
      return `${content.messages.map(({ text }) => quote(text)).join(', ')}, bitte eine Nummer`;
    case 'offer':
      return content.count === 1
        ? 'ich habe eine Nachricht'
        : `ich habe ${content.count} Nachrichten`;
    case 'want':
      return 'schick sie mir';
    case 'accept':
      if (isEpochOpener(content)) return `ich leite (#${content.cells[0]?.seq})`;
      return content.cells.length === 0
        ? `#${content.final} endgültig`
        : content.cells.map((cell) => cellLabel(cell, nameOf)).join(', ');
    case 'ack':
      return `#${content.seq} gespeichert`;
    case 'behind':
      return `mein Log endet bei #${content.last}`;
    case 'tentative':
      return content.messages
        .map(({ text }, index) => `Platz ${content.from + index}: ${quote(text)}`)
        .join(', ');
    case 'fetch':
      return `was kam nach #${content.after}?`;
    case 'entries':
      return content.cells.length === 0
        ? 'nichts Neues'
        : content.cells.map((cell) => cellLabel(cell, nameOf)).join(', ');
    case 'join':
      return 'darf ich mitstimmen?';
    case 'join-refused':
      return 'die Nummer ist vergeben';
    case 'leave':
      return 'ich gehe';
    case 'addresses':
      return 'wo die anderen sind';
  }
}

function cellLabel({ seq, epoch, content }: TracedEntry, nameOf: NameOf): string {
  const text = cellContent(content, nameOf(epoch[1]));
  return `#${seq} ${content.kind === 'message' ? quote(text) : text}`;
}

function cellContent(content: TracedEntryContent, leader: string): string {
  switch (content.kind) {
    case 'message':
      return inList(content.message.text);
    case 'leader':
      return `${leader} leitet`;
    case 'voters':
      return 'wer wählt';
  }
}

/** A beginner's explanation of a frame. */
function frameMeaning(content: FrameContent, from: string, to: string): string {
  switch (content.kind) {
    case 'foreign':
      return content.body;
    case 'heartbeat':
      return `Ein Lebenszeichen. Hört ${to} eine Weile keines, gilt ${from} dort als weg.`;
    case 'election':
      return `${from} möchte leiten und fragt erst einmal. Noch muss niemand etwas versprechen.`;
    case 'answer':
      return `${from} hat eine höhere Nummer als ${to} und will deshalb selbst leiten. Das ist der „Bully“, der Stärkere, nach dem das Verfahren heißt.`;
    case 'support':
      return `${from} würde ${to} folgen und sagt, wie weit das eigene Log reicht.`;
    case 'refuse':
      return `${from} hört jemanden, der leitet. Dem soll auch ${to} folgen.`;
    case 'prepare':
      return `Genug haben Ja gesagt. Jetzt bittet ${from} um ein Versprechen, das gilt.`;
    case 'promise':
      return `${from} hat das Versprechen auf der Platte und hört ab jetzt auf niemanden mehr, der früher geleitet hat.`;
    case 'reject':
      return `${from} hat jemand anderem etwas versprochen und hält es.`;
    case 'coordinator':
      return content.established
        ? `Ein Quorum hat versprochen, ${from} zu folgen. Das erfährt jetzt auch ${to}.`
        : `${from} hört kein Quorum. Eine Reihenfolge gibt es trotzdem, aber nichts davon wird endgültig.`;
    case 'submit':
      return `Nummern vergibt nur, wer leitet. Deshalb schickt ${from} die Nachricht dorthin.`;
    case 'offer':
      return `${from} hat Nachrichten, die noch keine Nummer haben.`;
    case 'want':
      return `${from} fehlt eine Nachricht, die ${to} hat.`;
    case 'accept':
      if (isEpochOpener(content)) {
        return `Ein Quorum hat versprochen, ${from} zu folgen. Auch das bekommt eine Nummer. So steht in jedem Log, wer wann geleitet hat.`;
      }
      return content.cells.length === 0
        ? `Ein Quorum hat alles bis #${content.final} gespeichert. Das ändert sich nie mehr.`
        : `${from} hat die nächste Nummer vergeben. ${to} speichert die Nachricht an derselben Stelle.`;
    case 'ack':
      return `${from} hat es auf der Platte. ${to} zählt mit: Es braucht ein Quorum.`;
    case 'behind':
      return `Was von ${to} kam, passt bei ${from} noch nicht. ${from} sagt, wo das eigene Log endet.`;
    case 'tentative':
      return 'Ein vorläufiger Platz. Die endgültige Nummer kommt, wenn wieder ein Quorum da ist.';
    case 'fetch':
      return `${from} hat etwas verpasst und fragt ${to} danach.`;
    case 'entries':
      return `${from} reicht nach, was ${to} verpasst hat.`;
    case 'join':
      return `${from} möchte auf die Liste derer, die abstimmen.`;
    case 'join-refused':
      return `Die Nummer von ${to} hat schon jemand anderes.`;
    case 'leave':
      return `${from} verabschiedet sich, damit niemand wartet.`;
    case 'addresses':
      return `${to} erfährt von ${from}, wo die anderen zu finden sind.`;
  }
}

function tell(item: NarrativeContent, nameOf: NameOf): string {
  const name = 'peer' in item ? nameOf(item.peer) : '';
  switch (item.kind) {
    case 'wrote':
      return `${name} schreibt ${quote(item.text)}.`;
    case 'numbered':
      return `${name} leitet und vergibt die nächste Nummer: ${messages(item.messages)}.`;
    case 'final': {
      const { holders, voters } = item;
      if (holders.length === 0) {
        return `Ein Quorum hat ${messages(item.messages)} gespeichert: endgültig.`;
      }
      const have = forms(holders.length, 'hat', 'haben');
      return `${people(holders, nameOf)} ${have} ${numbers(item.messages)} gespeichert. ${quorum(holders.length, voters)}: endgültig.`;
    }
    case 'placed':
      return item.seq === null
        ? `${quote(item.text)} bekommt von ${name} vorläufig Platz ${item.place} unter den wartenden Nachrichten.`
        : `Ohne Quorum wird #${item.seq} nicht endgültig. Deshalb bekommt ${quote(item.text)} von ${name} vorläufig Platz ${item.place} unter den wartenden Nachrichten.`;
    case 'ended': {
      const { how, unsaved } = item;
      if (how !== 'crashed') return `${name} geht.`;
      if (unsaved.length === 0) return `${name} stürzt ab.`;
      return `${name} stürzt ab. ${and(unsaved.map(quote))} war noch nicht auf der Platte und galt deshalb nie als gesendet. Das ist weg.`;
    }
    case 'joined':
      return `${name} kommt mit leerem Log in die Gruppe.`;
    case 'voters-changed':
      return `Eine neue Liste ist endgültig. Jetzt stimmen ab: ${people(item.voters, nameOf)}.`;
    case 'began':
      return `${name} startet wieder, mit allem, was auf der Platte ist.`;
    case 'froze':
      return `${name} friert ein, hört nichts und sagt nichts.`;
    case 'thawed':
      return `${name} macht weiter, als wäre nichts gewesen.`;
    case 'split':
      return tellSplit(item, nameOf);
    case 'treated':
      return tellTreatment(item, nameOf);
    case 'handled':
      return programGerman.tellTurn(item.turn, nameOf);
    case 'failed':
      return `${programGerman.failed(item.failure.rule)}.`;
    case 'noted':
      return item.text;
    case 'silence':
      return tellSilence(item.silences, nameOf);
    case 'followed':
    case 'unheard':
    case 'detoured':
    case 'held-back':
      return tellFollower(item, nameOf);
    case 'withdrew':
      return `${name} nimmt ${messages(item.messages)} zurück. Endgültig war das nie. Es wartet auf eine neue Nummer.`;
    case 'caught-up':
      return `${name} bekommt von ${nameOf(item.from)}, was gefehlt hat: ${messages(item.messages)}.`;
    case 'lost': {
      const says = quote(frameLabel(item.content, nameOf));
      return `Du nimmst eine Nachricht weg: ${says} von ${nameOf(item.from)} kommt bei ${nameOf(item.to)} nie an.`;
    }
    case 'stood': {
      const { asked, first, others } = candidatesOf(item.bids);
      const asks = `${nameOf(first)} fragt ${people(asked, nameOf)}: Darf ich leiten?`;
      if (others.length === 0) return asks;
      return `${asks} ${people(others, nameOf)} ${forms(others.length, 'fragt', 'fragen')} dasselbe.`;
    }
    case 'outranked':
      return `${nameOf(item.by)} hat die höhere Nummer und sagt zu ${people([...new Set(item.others)], nameOf)}: Nein, ich.`;
    case 'refused': {
      const { by, leader } = item;
      if (by.length === 1 && by[0] === leader) {
        return `${nameOf(leader)} sagt zu ${name}: Ich leite schon.`;
      }
      return `${people(by, nameOf)} ${forms(by.length, 'sagt', 'sagen')} zu ${name}, dass ${nameOf(leader)} schon leitet.`;
    }
    case 'prepared': {
      const { supporters } = item;
      if (supporters.length === 0) return `${name} bittet um Versprechen.`;
      const would = forms(supporters.length, 'würde', 'würden');
      return `${people(supporters, nameOf)} ${would} ${name} folgen. Jetzt bittet ${name} um Versprechen.`;
    }
    case 'led':
      return tellLeader(item, nameOf);
    case 'led-for-now': {
      const { hears, voters, wasLeader } = item;
      const heard = hears === 1 ? 'sonst niemanden' : `nur ${hears} von ${voters}`;
      const why =
        hears * 2 > voters ? `Kein Quorum folgt ${name}.` : `${name} hört ${heard}: kein Quorum.`;
      return `${why} ${wasLeader ? 'Jetzt wird nichts mehr endgültig.' : `${name} leitet vorläufig, und nichts wird endgültig.`}`;
    }
  }
}

function tellFollower(
  item: Extract<NarrativeContent, { kind: 'followed' | 'unheard' | 'detoured' | 'held-back' }>,
  nameOf: NameOf,
): string {
  const name = nameOf(item.peer);
  switch (item.kind) {
    case 'followed':
      return item.established
        ? `${nameOf(item.leader)} leitet, ${name} folgt.`
        : `${name} folgt vorläufig ${nameOf(item.leader)}: Es gibt kein Quorum.`;
    case 'unheard':
      return `${name} liest, was inzwischen angekommen ist: Die anderen hatten ${name} aufgegeben. Bis sie wieder etwas hören, ist ${name} allein.`;
    case 'detoured': {
      const leader = nameOf(item.leader);
      return `${name} hört ${leader} nicht, erfährt aber, dass andere ${leader} noch folgen. Also folgt ${name} auch, über einen von ihnen. Solange ein Quorum ${leader} folgt, muss niemand anderes leiten.`;
    }
    case 'held-back': {
      const often = item.breaks === 1 ? 'gerade erst' : `schon ${item.breaks}-mal`;
      return `${name} hat eine höhere Nummer als ${nameOf(item.leader)}, hat aber ${often} den Kontakt zur Gruppe verloren. Deshalb wartet ${name} mit dem Übernehmen, jedes Mal länger: Jeder Wechsel hält die Gruppe auf.`;
    }
  }
}

function tellSplit(item: Extract<NarrativeContent, { kind: 'split' }>, nameOf: NameOf): string {
  if (item.sides.length < 2) return 'Das Netz ist wieder ganz.';
  const sides = item.sides.map((side) => people(side, nameOf)).join(' | ');
  if (item.before.length < 2) return `Das Netz zerfällt: ${sides}.`;
  const still = `Das Netz bleibt geteilt, jetzt in ${sides}.`;
  const change = reconnectedIn(item);
  if (change === null) return still;
  return `${people(change.back, nameOf)} ${forms(change.back.length, 'ist', 'sind')} wieder auf der Seite von ${people(change.stayed, nameOf)}. ${still}`;
}

function tellTreatment(
  item: Extract<NarrativeContent, { kind: 'treated' }>,
  nameOf: NameOf,
): string {
  const { from, how, isBoth, to } = item;
  const one = treated[how](nameOf(from), nameOf(to));
  if (!isBoth) return one;
  const link = `Die Verbindung zwischen ${people([from, to], nameOf)}`;
  if (how === 'cut') return `${link} ist gekappt.`;
  if (how === 'whole') return `${link} ist repariert.`;
  return `${one} ${treated[how](nameOf(to), nameOf(from))}`;
}

function electionReason(reason: ElectionReason, winner: string, nameOf: NameOf): string {
  switch (reason.kind) {
    case 'started':
      return `${winner} ist seit dem Start niemandem gefolgt.`;
    case 'woke':
      return `${winner} war eingefroren und hat seitdem niemanden gefunden, der leitet.`;
    case 'alone':
      return `${winner} erreicht kein Quorum.`;
    case 'back':
      return `Jetzt erreicht ${winner} wieder ein Quorum.`;
    case 'takeover': {
      const higher = `${winner} hat eine höhere Nummer als ${nameOf(reason.leader)}`;
      return reason.hasWaited
        ? `${higher}, musste nach dem Ausfall warten und übernimmt dann.`
        : `${higher} und übernimmt.`;
    }
    case 'outbid':
      return `${winner} hatte geleitet, erfährt aber, dass inzwischen jemand versprochen hat, einem anderen zu folgen.`;
    default:
      break;
  }
  const peer = nameOf(reason.peer);
  const role = reason.isCandidate ? `${peer} sollte gerade leiten` : `${peer} hat geleitet`;
  switch (reason.kind) {
    case 'stopped':
      return `${role}.`;
    case 'unreachable':
      return `${role} und war nicht zu erreichen.`;
    case 'no-quorum': {
      const { reached } = reason;
      const whom =
        reached.length === 0
          ? 'niemanden mehr, der abstimmt'
          : `nur noch ${people(reached, nameOf)}`;
      return `${role} und erreicht ${whom}: kein Quorum.`;
    }
    case 'given-up':
      return `${role}, wurde aber aufgegeben.`;
  }
}

function leaderLoss(loss: LeaderLoss, name: string, nameOf: NameOf): string {
  const leader = nameOf(loss.leader);
  switch (loss.kind) {
    case 'closed':
      return `${name} hat ${leader} aufgegeben, als die Verbindung zuging.`;
    case 'timer':
      return `${name} hat ${leader} nach ${decimal(loss.silentMs / 1_000, 2)} s Stille aufgegeben.`;
    case 'frame':
      return `${name} hat nach einer Nachricht von ${nameOf(loss.from)} nicht mehr auf ${leader} gezählt.`;
  }
}

function tellLeader(
  { peer, isAgain, promisedBy, voters }: Extract<NarrativeContent, { kind: 'led' }>,
  nameOf: NameOf,
): string {
  const name = nameOf(peer);
  if (isAgain) return `${name} hört wieder ein Quorum und leitet weiter.`;
  if (promisedBy.length === 0 && voters === 2)
    return `${name} braucht kein Versprechen: ${quorum(1, 2)}. ${name} leitet.`;
  if (promisedBy.length === 0) {
    return `${name} ist allein schon ein Quorum derer, die abstimmen: ${name} leitet.`;
  }
  const have = forms(promisedBy.length, 'hat', 'haben');
  return `${people(promisedBy, nameOf)} ${have} versprochen, ${name} zu folgen. Mit ${name} zusammen: ${quorum(promisedBy.length + 1, voters)}. ${name} leitet.`;
}

/** Peers that lost contact with the same peers share a sentence. */
function tellSilence(silences: readonly ContactLoss[], nameOf: NameOf): string {
  const isEnded = silences.every((silence) => silence.isEnded);
  const sentences = groupContactLosses(silences).map(({ who, about }) => {
    const watchers = people(who, nameOf);
    const gone = people(about, nameOf);
    return isEnded
      ? `${watchers} ${forms(who.length, 'merkt', 'merken')}, dass ${gone} weg ${forms(about.length, 'ist', 'sind')}: Die Verbindung ist zu.`
      : `${watchers} ${forms(who.length, 'hört', 'hören')} nichts mehr von ${gone}.`;
  });
  return sentences.join(' ');
}

const treated: Readonly<Record<ConnectionCondition, (from: string, to: string) => string>> = {
  whole: (from, to) => `Der Weg von ${from} zu ${to} ist wieder in Ordnung.`,
  slow: (from, to) => `Von ${from} zu ${to} dauert ab jetzt alles länger.`,
  lossy: (from, to) =>
    `Auf dem Weg von ${from} zu ${to} geht ab jetzt manches verloren. Es wird noch einmal geschickt und kommt deshalb später an.`,
  cut: (from, to) =>
    `Der Weg von ${from} zu ${to} ist unterbrochen: ${to} hört nichts von ${from}.`,
};

const doing: Readonly<Record<PeerActivity, string>> = {
  leads: 'leitet',
  'leads-for-now': 'leitet vorläufig',
  follows: 'folgt',
  seeks: 'sucht, wer leitet',
  frozen: 'ist eingefroren',
  gone: 'ist weg',
};

export const teachingGerman: TeachingTexts = {
  title: 'Lockstep-Spielplatz',
  names: ['Ada', 'Ben', 'Cleo', 'Dina', 'Emil', 'Fay', 'Gus', 'Hana', 'Ivo'],
  said: {
    lunch: 'Essen?',
    yes: 'um zwölf',
    still: 'bis gleich',
    hello: 'hallo',
    tea: 'Tee?',
    coffee: 'Kaffee?',
    enough: 'zu zweit',
    anybody: 'noch wer?',
    two: 'wir zwei',
    three: 'wir drei',
  },
  phrases: ['hallo', 'Brot nötig?', 'ja, bitte', 'bis später', 'es regnet', 'und Käse?'],
  lessons: {
    bully: {
      title: 'Die höchste Nummer leitet',
      text: 'Ada, Ben und Cleo chatten ohne Server. Einer ihrer Computer leitet: Er nummeriert die Nachrichten, damit alle dieselbe Reihenfolge sehen. Es leitet die höchste Nummer, und das ist Cleo mit der 3. Was passiert, wenn der Computer von Cleo abstürzt?',
      tries: ['Cleo abstürzen lassen', 'Ada schreibt'],
      question: 'Auch Ada könnte leiten. Warum wird es Ben?',
      answer:
        'Ben hat die höhere Nummer und antwortet auf „Darf ich leiten?“ mit „Nein, ich.“ Der Stärkere setzt sich durch, deshalb heißt diese Wahl „Bully“. Und Nummer 5? Sie sagt, dass jetzt Ben leitet: Schau in die Logs.',
    },
    back: {
      title: 'Die höchste Nummer kommt zurück',
      text: 'Der Computer von Cleo ist abgestürzt, und Ben leitet. Inzwischen hat jemand „hallo“ geschrieben. Jetzt startet der Computer von Cleo wieder.',
      tries: ['Cleo wieder starten'],
      question: 'Leitet Cleo sofort?',
      answer:
        'Nein. Erst holt sich Cleo, was gefehlt hat. Nur wer alles hat, darf leiten, sonst gingen Nachrichten verloren. Dann übernimmt Cleo, denn 3 ist wieder die höchste Nummer.',
    },
    sequencer: {
      title: 'Nur einer vergibt die Nummern',
      text: 'Zwei schreiben im selben Moment. Alle müssen die beiden Nachrichten in derselben Reihenfolge sehen. Deshalb nummeriert niemand selbst: Alle schicken ihre Nachrichten zu Cleo, und Cleo vergibt die Nummern.',
      tries: ['Ada und Ben schreiben gleichzeitig'],
      question: 'Wer entscheidet, welche Nachricht zuerst kommt?',
      answer:
        'Cleo, je nachdem, was dort zuerst ankommt. Welche zuerst geschrieben wurde, ist egal. Wichtig ist, dass alle dieselbe Reihenfolge haben. Wer die Nummern vergibt, heißt „Sequencer“.',
    },
    quorum: {
      title: 'Endgültig durch mehr als die Hälfte',
      text: 'Eine Nachricht ist endgültig, sobald genug Computer sie gespeichert haben: Dann behält sie ihre Nummer für immer. Genug ist mehr als die Hälfte, hier zwei von drei. Das heißt Quorum. Der Computer von Ada ist aus.',
      tries: ['Ben schreibt', 'Ben stürzt ab, dann schreibt Cleo'],
      question:
        'Die Nachricht von Ben wird auch ohne Ada endgültig. Und die von Cleo, wenn sonst niemand da ist?',
      answer:
        'Nein. Einer von dreien ist kein Quorum. Cleo zeigt die Nachricht und behält sie, aber endgültig ist sie nicht. Starte Ben oder Ada wieder und schau zu. Warum mehr als die Hälfte? Zwei Quoren haben immer einen Computer gemeinsam. So erfährt jeder, der später leitet, von allen endgültigen Nachrichten.',
    },
    loss: {
      title: 'Eine Nachricht geht verloren',
      text: 'In Netzen geht manches verloren. Lass Ada schreiben: Cleo gibt der Nachricht die Nummer 3 und schickt sie an alle. Geh dann in der Zeit zurück, und lass die Kopie für Ben verschwinden.',
      tries: ['Ada schreibt', 'Kopie für Ben verlieren'],
      question: 'Ben hat die Nummer 3 nicht bekommen. Ist sie trotzdem endgültig geworden?',
      answer:
        'Ja. Ada und Cleo haben sie, und zwei von drei sind ein Quorum. Beim nächsten Wort von Cleo merkt Ben, dass etwas fehlt, fragt danach und bekommt es. Auch jede andere Nachricht kannst du verlieren: Drück darauf, solange sie unterwegs ist.',
    },
    split: {
      title: 'Das Netz zerfällt',
      text: 'Jetzt sind es fünf. Jemand schneidet ein Kabel durch: Ada und Ben hören Cleo, Dina und Emil nicht mehr. Jede Seite denkt, die anderen sind weg, und redet weiter.',
      tries: ['Kabel durchschneiden', 'Ada schreibt, und Dina schreibt'],
      question: 'Beide Nachrichten bekommen einen Platz. Welche ist endgültig?',
      answer:
        'Die von Dina: Drei von fünf sind ein Quorum. Ada und Ben sind nur zwei. Sie sehen ihre Nachrichten, aber in einer Reihenfolge, die sich noch ändern kann. So gibt es nie zwei endgültige.',
    },
    reunion: {
      title: 'Das Wiedersehen',
      text: 'Das Kabel ist noch durchgeschnitten, und beide Seiten haben etwas geschrieben. Nur die größere konnte ihre Nachricht endgültig machen. Jetzt repariert jemand das Kabel.',
      tries: ['Kabel reparieren'],
      question: 'Was wird aus den Nachrichten der kleineren Seite?',
      answer:
        'Sie bekommen die nächsten Nummern, hinter allem, was schon endgültig war. Nichts geht verloren, nichts steht doppelt da, und alle fünf sehen wieder dasselbe.',
    },
    'half-cut': {
      title: 'Halb abgeschnitten',
      text: 'Ein Netz kann auch an einer einzigen Stelle reißen. Emil leitet. Kapp erst nur die Verbindung zwischen Ada und Emil. Kapp dann zwei weitere, sodass Emil nur noch Dina erreicht.',
      tries: ['Von Ada zu Emil kappen', 'Auch von Ben und Cleo kappen'],
      question: 'Warum bleibt Emil zuerst und wird später abgelöst?',
      answer:
        'Fehlt eine Verbindung, erreicht Emil noch ein Quorum, und Ada folgt über jemand anderen. Fehlen drei, sind Emil und Dina nur zwei von fünf, und nichts könnte endgültig werden. Dina erreicht alle und übernimmt. Reparier die Verbindungen, und Emil leitet wieder.',
    },
    textbook: {
      title: 'Ohne Quorum',
      text: 'Bully aus dem Lehrbuch kennt kein Quorum: Wer keine höhere Nummer hört, leitet und vergibt sofort endgültige Nummern. Hier trifft ihn derselbe Riss im Netz wie Lockstep.',
      tries: ['Kabel durchschneiden', 'Ada schreibt, und Dina schreibt', 'Kabel reparieren'],
      question: 'In beiden leiten zwei. Warum hat nur das Lehrbuch zwei endgültige Reihenfolgen?',
      answer:
        'Im Lehrbuch vergeben Ben und Emil je eine endgültige Nummer 1, und keine Reparatur nimmt das zurück. Bei Lockstep hat Ben kein Quorum und leitet nur vorläufig. Deshalb bekommt die Nachricht von Ada ihre endgültige Nummer erst nach der Reparatur.',
    },
  },

  program: programGerman,
  people,
  frameLabel,
  frameMeaning,
  cellContent,
  inList,
  epoch: ([number, leader], nameOf) =>
    number === 0 ? 'Von der Gründung' : `Epoche ${number}, geleitet von ${nameOf(leader)}`,
  inEpoch: (number) => `e${number}`,
  tell,
  doing: (what, leader) =>
    what === 'follows' && leader !== null ? `folgt ${leader}` : doing[what],
  seconds: (ms) => `${decimal(ms / 1_000, 2)} s`,
  quiet: (ms, withSignsOfLife) =>
    `${decimal(ms / 1_000, 1)} s ${withSignsOfLife ? 'Stille' : 'nur mit Lebenszeichen'}`,

  marks: {
    wrote: quote,
    numbered: numbers,
    final: (which) => `${numbers(which)} endgültig`,
    ended: 'stürzt ab',
    left: 'geht',
    joined: 'kommt dazu',
    began: 'startet',
    froze: 'friert ein',
    thawed: 'macht weiter',
    led: 'leitet',
    ledForNow: 'leitet vorläufig',
    heldBack: 'wartet ab',
    cut: (other) => `✂ ${other}`,
    mended: (other) => `↔ ${other}`,
    withdrew: (which) => `nimmt ${numbers(which)} zurück`,
  },

  tour: 'Tour',
  free: {
    title: 'Freies Spiel',
    text: 'Mach mit den Computern, was du willst, und schau, was die anderen daraus machen.',
    onPhone:
      'Drück auf eine Person, mach etwas mit ihrem Computer und schau, was die anderen daraus machen.',
    peers: 'Leute',
    join: 'Jemand kommt dazu',
    anew: 'Neue Gruppe',
    riddles: 'Rätsel',
    riddleList: [
      'Bring zwei dazu, gleichzeitig zu leiten. Was kann einer von beiden nicht?',
      'Lass alle bis auf einen abstürzen. Wie viele müssen zurückkommen, bis eine Nachricht endgültig ist?',
      'Trenne jemanden ab, lass ihn schreiben und dann abstürzen. Ist die Nachricht verloren?',
      'Bring zwei dazu, an derselben endgültigen Nummer verschiedene Nachrichten zu zeigen. Wenn du es schaffst, speichere den Ablauf und melde ihn: Das wäre ein Fehler.',
    ],
  },
  step: (number, all) => `Schritt ${number} von ${all}`,
  back: 'Zurück',
  next: 'Weiter',
  nextStep: 'Nächster Schritt',
  showAnswer: 'Antwort',
  again: 'Diesen Schritt neu beginnen',

  parts: {
    all: 'Was zu sehen ist',
    peers: 'Leute',
    lesson: 'Lektion',
    diagram: 'Diagramm',
    logs: 'Logs',
    story: 'Verlauf',
  },
  circle: 'Leute und was sie sagen',
  more: 'Mehr',
  close: 'Schließen',

  side: 'Über den Ablauf',
  tabs: { story: 'Verlauf', elections: 'Wahlen', ways: 'Nachrichten', links: 'Netz' },
  story: 'Was passiert ist',
  storyEmpty: 'Hier steht dann, was passiert.',
  goThere: (time) => `Gehe zu ${time}`,
  diagram: 'Raum-Zeit-Diagramm',
  diagramTime: 'Nachrichten zwischen den Computern. „Text“ zeigt sie als Tabelle',
  asText: 'Text',
  shown: 'Was das Diagramm zeigt',
  topics: {
    election: 'wer leitet',
    order: 'Nummern',
    stored: 'gespeichert',
    final: 'endgültig',
    life: 'Lebenszeichen',
  },
  topicHints: {
    election: 'Fragen, Antworten und Versprechen dazu, wer leitet',
    order: 'Nachrichten auf dem Weg zu dem, der leitet, und mit ihrer Nummer zu allen',
    stored: 'Wer was gespeichert hat, und wer nach Fehlendem fragt',
    final: 'Was ein Quorum gespeichert hat',
    life: '„Ich bin da“ und Wiederholungen: Sie sagen nichts Neues',
  },
  messagesOf: 'Wessen Nachrichten zu sehen sind',
  ofAll: 'von allen',
  ofOne: (name) => `von und an ${name}`,
  zoomIn: 'Größer',
  zoomOut: 'Kleiner',
  fullDiagramAsText: 'Nachrichten als Text',
  frameCounts: (elections, others) =>
    `${elections} ${forms(elections, 'Nachricht', 'Nachrichten')} dazu, wer leitet, ${others} zur Reihenfolge`,
  columns: { time: 'Zeit', from: 'Von', to: 'An', says: 'Sagt', fate: 'Was daraus wurde' },
  fates: { arrived: 'angekommen', lost: 'verloren', 'under-way': 'unterwegs' },
  arrow: (from, to) => `${from} → ${to}`,
  lose: 'Diese Nachricht verlieren',
  loseInPast: 'Zurückgehen und verlieren',
  captionEmpty:
    'Mit „Abspielen“ geht die Zeit weiter, mit „Nächste Nachricht“ nur bis zur nächsten Nachricht.',
  begin: 'Drück auf den farbigen Knopf des Schritts. Du kannst auch auf jede Person drücken.',
  held: 'Die Zeit steht still. Mach noch mehr in diesem Moment, oder drück „Abspielen“ und schau, was daraus wird.',
  howToRead: [
    'Jede Linie ist der Computer einer Person. Die dicke grüne leitet.',
    'Die Zeit läuft nach unten.',
    'Jede Nachricht dazwischen wird ein beschrifteter Pfeil.',
    'Tasten: Leertaste spielt ab, → ist die nächste Nachricht, ↑ und ↓ erklären andere, Entf verliert eine, + und − ändern die Größe.',
  ],

  logs: 'Logs',
  nothing: 'nichts',
  legend: {
    final: 'endgültig',
    stored: 'gespeichert',
    queued: 'noch nicht',
    waiting: 'wartet auf eine Nummer',
    epoch: 'Epoche, nach jeder Wahl eine neue',
  },
  place: (place) => (place === null ? '…' : `${place}?`),

  acts: {
    say: 'Sagen',
    crash: 'Absturz',
    start: 'Starten',
    freeze: 'Einfrieren',
    thaw: 'Weiter',
    cutOff: 'Trennen',
    reconnect: 'Verbinden',
  },
  say: (name) => `Als ${name} etwas sagen`,
  send: 'Senden',
  crash: (name) => `${name} abstürzen lassen`,
  start: (name) => `${name} wieder starten`,
  freeze: (name) => `${name} einfrieren`,
  thaw: (name) => `${name} weitermachen lassen`,
  cutOff: (name) => `${name} abtrennen`,
  reconnect: (name) => `${name} wieder verbinden`,
  cut: (a, b) => `Verbindung zwischen ${a} und ${b} kappen`,
  mend: (a, b) => `Verbindung zwischen ${a} und ${b} reparieren`,
  singleLinks: 'Eine Verbindung kappen oder reparieren',
  peer: (id) => `Peer ${id}`,

  play: 'Abspielen',
  pause: 'Pause',
  toStart: 'Zum Anfang',
  stepBack: 'Schritt zurück',
  stepOn: 'Nächste Nachricht',
  undo: 'Letzte Aktion zurücknehmen',
  time: 'Zeit',
  speed: 'Tempo',
  speeds: { 0.03: 'sehr langsam', 0.06: 'langsam', 0.2: 'schnell', 1: 'Echtzeit' },
  calm: 'Alles ist ruhig: Nur Lebenszeichen sind unterwegs. Mach etwas mit einem Computer, dann geht die Zeit weiter.',

  verdict: {
    well: 'Eine Reihenfolge, nichts verloren oder doppelt',
    broken: 'Eine Zusage wurde gebrochen',
    counts: (final, open) => {
      if (final + open === 0) return 'noch keine Nachrichten';
      return `${final} endgültig${open === 0 ? '' : `, ${open} noch nicht`}`;
    },
  },

  recording: {
    title: 'Eine Aufnahme',
    text: 'Du kannst sie abspielen, Schritt für Schritt ansehen und zurückgehen. Ändern lässt sich nichts mehr.',
  },
  elections: {
    empty:
      'Seit dem Anfang hier wurde niemand gewählt. Lass jemanden abstürzen, der leitet, und schau wieder hierher.',
    result: (name, established) => (established ? `${name} leitet` : `${name} leitet vorläufig`),
    took: (ms) => `nach ${decimal(ms / 1_000, 2)} s`,
    why: 'Warum',
    noCause: 'Das ist nicht bekannt: Wer gewonnen hat, zeigt nicht, was er tut.',
    reason: electionReason,
    noticed: 'Bemerkt',
    loss: leaderLoss,
    stood: 'Wollte leiten',
    heldBack: 'Wartete',
    promised: 'Versprochen',
    waited: 'Inzwischen',
    final: (text, seq, ms) =>
      `${quote(text)} hat gewartet. ${ms.toFixed(0)} ms nach der Wahl war es als #${seq} endgültig.`,
    open: (text) => `${quote(text)} wartet und ist noch nicht endgültig.`,
  },
  ways: {
    choose: 'Nachricht',
    empty:
      'Lass jemanden schreiben. Hier siehst du dann, wie die Nachricht ihre Nummer bekommt, mit den Zeiten.',
    missed:
      'Diese Nachricht wurde gesendet, bevor dieses Fenster offen war. Ihr Weg ist deshalb nicht bekannt. Schreib eine neue, dann erscheint sie hier.',
    steps: {
      written: (name) => `${name} schreibt sie`,
      saved: (name) => `Sie ist bei ${name} auf der Platte: angenommen`,
      numbered: (name) => `${name} gibt ihr die Nummer`,
      stored: (name) => `${name} hat sie gespeichert`,
      final: (name) => `Endgültig: ${name} weiß, dass ein Quorum sie hat`,
    },
    later: (ms) => `+${ms < 10 ? decimal(ms, 1) : ms.toFixed(0)} ms`,
  },
  links: {
    empty: 'Noch ist niemand verbunden.',
    of: 'Verbindungen von',
    ofOne: (name) => `Verbindungen von ${name}`,
    way: 'Von, zu',
    suspicion: 'Verdacht',
    roundTrip: 'Hin und zurück',
    hint: 'Je länger jemand schweigt, desto größer wird der Verdacht, dass er weg ist. An der gestrichelten Linie ist es sicher genug.',
    level: (phi, limit) => `Verdacht ${decimal(phi, 1)} von ${limit}`,
    speed: (ms) => (ms < 1 ? 'unter 1 ms' : `${ms.toFixed(0)} ms`),
    silent: 'schweigt',
    apart: 'nicht verbunden',
    treat: (way) => `Was auf dem Weg ${way} passiert`,
    states: {
      whole: 'geht',
      slow: 'ist langsam',
      lossy: 'verliert etwas',
      cut: 'ist unterbrochen',
    },
  },
  live: {
    follow: 'Mitlaufen',
    save: 'Speichern, was passiert ist',
    open: 'Eine Aufnahme öffnen',
    damaged: 'Der Rest dieser Aufnahme ist nicht lesbar.',
    waiting: 'Gleich kommen die ersten Lebenszeichen …',
  },
  lab: {
    title: 'Echte Programme',
    text: 'Hier laufen echte Programme auf deinem Computer, mit echten Verbindungen und Platten. Mach sie kaputt, und behalte oben das Urteil im Auge.',
    scenarios: {
      'leader-dies': 'Wer leitet, stürzt ab',
      reunion: 'Trennung und Wiedersehen',
      'all-write': 'Alle schreiben gleichzeitig',
      'late-joiner': 'Jemand kommt später',
      flapping: 'Mal da, mal weg',
      'last-standing': 'Nur einer bleibt übrig',
      'one-seat': 'Zehn Leute, ein Platz',
    },
    hints: {
      'leader-dies': 'Wer leitet als Nächstes, und wie lange dauert es?',
      reunion:
        'Wer leitet, wird abgetrennt. Beide Seiten reden weiter. Dann treffen sie sich wieder.',
      'all-write': 'In welcher Reihenfolge stehen die Nachrichten?',
      'late-joiner': 'Wie bekommt jemand Neues, was die anderen vorher gesagt haben?',
      flapping: 'Die höchste Nummer stürzt ab und kommt zurück, dreimal.',
      'last-standing': 'Einer nach dem anderen stürzt ab. Was kann der Letzte noch?',
      'one-seat':
        'Zehn Leute klicken gleichzeitig auf denselben Platz, und die Leitung stürzt ab. Wer hat ihn?',
    },
  },
  languages: { en: 'English', de: 'Deutsch' },
  language: 'Sprache',
  theme: { light: 'Helle Farben', dark: 'Dunkle Farben' },
  share: 'Link kopieren',
  copied: 'Der Link ist kopiert. Er öffnet diesen Ablauf in diesem Moment.',
  inAddress: 'Die Adresse dieser Seite ist der Link. Er öffnet diesen Ablauf in diesem Moment.',
  save: 'Speichern',
  open: 'Öffnen',
  damaged: {
    link: 'Dieser Link lässt sich nicht öffnen: Ein Teil fehlt oder wurde verändert, oder er stammt von einem neueren Spielplatz. Was du siehst, ist nicht sein Ablauf. Kopier den ganzen Link noch einmal, oder lass dir den Ablauf als Datei geben.',
    file: 'Diese Datei lässt sich nicht öffnen: Sie ist kein Ablauf vom Spielplatz, ist beschädigt oder stammt von einem neueren. Was du siehst, kommt nicht aus dieser Datei.',
  },
  fileName: 'lockstep-ablauf.json',
};
