/** English texts of the playground and the inspector. `de.ts` has the same keys. */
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
import { programEnglish } from './program-en.ts';
import type { NameOf } from './program-parts.ts';
import { reconnectedIn } from './split-change.ts';

const { and } = grammarOf('en-GB');
const signs: ReadonlyMap<string, string> = new Map([
  [CONTROL_RECORD_SYMBOLS.invite, 'an invite'],
  [CONTROL_RECORD_SYMBOLS.revocation, 'a withdrawn invite'],
  [CONTROL_RECORD_SYMBOLS.admission, 'an admission'],
  [CONTROL_RECORD_SYMBOLS.removal, 'a removal'],
  [CONTROL_RECORD_SYMBOLS.features, 'a note for the apps'],
]);
/** A message's text for lists; the symbol of a control record is replaced by its description. */
const inList = (text: string): string => signs.get(text) ?? text;
const quote = (text: string): string => signs.get(text) ?? `“${text}”`;

function people(ids: readonly number[], nameOf: NameOf): string {
  return and(ids.toSorted((a, b) => a - b).map(nameOf));
}

function messages(which: readonly NumberedMessage[]): string {
  return and(which.map(({ seq, text }) => `#${seq} ${quote(text)}`));
}

function numbers(which: readonly NumberedMessage[]): string {
  return and(which.map(({ seq }) => `#${seq}`));
}

/** Explains why these voters are a quorum. Exactly half of them is enough if it includes the voter with the highest id. */
function quorum(there: number, voters: number): string {
  const why = there * 2 === voters ? 'half with the highest' : 'more than half';
  return `${there} of ${voters} is ${why}, a quorum`;
}

function are(count: number): string {
  return count === 1 ? 'is' : 'are';
}

/** The short label on a frame's arrow. */
function frameLabel(content: FrameContent, nameOf: NameOf): string {
  switch (content.kind) {
    case 'foreign':
      return content.type || programEnglish.untyped;
    case 'heartbeat':
      return 'I am here';
    case 'election':
      return 'may I lead?';
    case 'answer':
      return 'no, I will';
    case 'support':
      return 'you may';
    case 'refuse':
      return `no, ${nameOf(content.leader)} leads`;
    case 'prepare':
      return 'promise to follow me?';
    case 'promise':
      return 'I promise';
    case 'reject':
      return content.leader === null
        ? 'no, I promised another'
        : `no, ${nameOf(content.leader)} leads`;
    case 'coordinator':
      return content.established ? 'I lead' : 'I lead for now';
    case 'submit':
      return `${content.messages.map(({ text }) => quote(text)).join(', ')}, please number it`;
    case 'offer':
      return content.count === 1 ? 'I have a message' : `I have ${content.count} messages`;
    case 'want':
      return 'send it to me';
    case 'accept':
      if (isEpochOpener(content)) return `I lead (#${content.cells[0]?.seq})`;
      return content.cells.length === 0
        ? `#${content.final} final`
        : content.cells.map((cell) => cellLabel(cell, nameOf)).join(', ');
    case 'ack':
      return `#${content.seq} stored`;
    case 'behind':
      return `my log ends at #${content.last}`;
    case 'tentative':
      return content.messages
        .map(({ text }, index) => `place ${content.from + index}: ${quote(text)}`)
        .join(', ');
    case 'fetch':
      return `what came after #${content.after}?`;
    case 'entries':
      return content.cells.length === 0
        ? 'nothing new'
        : content.cells.map((cell) => cellLabel(cell, nameOf)).join(', ');
    case 'join':
      return 'may I vote, too?';
    case 'join-refused':
      return 'that number is taken';
    case 'leave':
      return 'I leave';
    case 'addresses':
      return 'where others are';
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
      return `${leader} leads`;
    case 'voters':
      return 'who votes';
  }
}

/** A beginner's explanation of a frame. */
function frameMeaning(content: FrameContent, from: string, to: string): string {
  switch (content.kind) {
    case 'foreign':
      return content.body;
    case 'heartbeat':
      return `A sign of life. If ${to} hears none for a while, ${to} takes ${from} for gone.`;
    case 'election':
      return `${from} wants to lead and asks first. Nobody has to promise anything yet.`;
    case 'answer':
      return `${from} has a higher number than ${to}, so ${from} will stand itself. This is the bully in “Bully”.`;
    case 'support':
      return `${from} would follow ${to}, and says how far its own log goes.`;
    case 'refuse':
      return `${from} hears a leader that works. ${to} should follow it.`;
    case 'prepare':
      return `Enough peers said yes. Now ${from} asks ${to} for a promise that counts.`;
    case 'promise':
      return `${from} has written the promise to its disk: from now on it listens to no older leader.`;
    case 'reject':
      return `${from} has made another promise and keeps it.`;
    case 'coordinator':
      return content.established
        ? `A quorum promised to follow ${from}. Now ${to} hears of it.`
        : `${from} hears no quorum. It puts messages in order all the same, but none becomes final.`;
    case 'submit':
      return `Only the leader gives numbers, so ${from} sends its message there.`;
    case 'offer':
      return `${from} holds messages that have no number yet.`;
    case 'want':
      return `${from} lacks a message that ${to} holds.`;
    case 'accept':
      if (isEpochOpener(content)) {
        return `A quorum promised to follow ${from}. That gets a number, too, so that every log says who led when.`;
      }
      return content.cells.length === 0
        ? `A quorum has stored everything up to #${content.final}. It will never change again.`
        : `${from} has given the next number. ${to} writes it to its disk at the same place.`;
    case 'ack':
      return `${from} has it on disk. ${to} counts who has: it takes a quorum.`;
    case 'behind':
      return `${from} could not fit in what ${to} sent, and says where its own log ends.`;
    case 'tentative':
      return `A place for now. The final number comes when a quorum is back.`;
    case 'fetch':
      return `${from} has missed something and asks ${to} for it.`;
    case 'entries':
      return `${from} hands over what ${to} has missed.`;
    case 'join':
      return `${from} asks to be on the list of voters.`;
    case 'join-refused':
      return `Somebody else has the number of ${to}.`;
    case 'leave':
      return `${from} says goodbye, so that nobody waits for it.`;
    case 'addresses':
      return `${from} tells ${to} where to find the others.`;
  }
}

function tell(item: NarrativeContent, nameOf: NameOf): string {
  const name = 'peer' in item ? nameOf(item.peer) : '';
  switch (item.kind) {
    case 'wrote':
      return `${name} writes ${quote(item.text)}.`;
    case 'numbered':
      return `${name} leads, and gives the next number: ${messages(item.messages)}.`;
    case 'final': {
      const { holders, voters } = item;
      if (holders.length === 0) return `A quorum has stored ${messages(item.messages)}: final.`;
      const stored = `${people(holders, nameOf)} ${holders.length === 1 ? 'has' : 'have'} stored ${numbers(item.messages)}`;
      return `${stored}. ${quorum(holders.length, voters)}: final.`;
    }
    case 'placed':
      return item.seq === null
        ? `${name} gives ${quote(item.text)} place ${item.place} among the messages that wait, for now.`
        : `Without a quorum, #${item.seq} can’t become final. So ${name} gives ${quote(item.text)} place ${item.place} among the messages that wait, for now.`;
    case 'ended': {
      const { how, unsaved } = item;
      if (how !== 'crashed') return `${name} leaves.`;
      if (unsaved.length === 0) return `${name} crashes.`;
      return `${name} crashes. ${and(unsaved.map(quote))} was not on the disk yet, so ${name}’s app never said that it was sent. It is gone.`;
    }
    case 'joined':
      return `${name} joins the group, with an empty log.`;
    case 'voters-changed':
      return `A new list is final. These vote now: ${people(item.voters, nameOf)}.`;
    case 'began':
      return `${name} starts again, with everything that is on its disk.`;
    case 'froze':
      return `${name} freezes: it hears and says nothing.`;
    case 'thawed':
      return `${name} goes on as if nothing had happened.`;
    case 'split':
      return tellSplit(item, nameOf);
    case 'treated':
      return tellTreatment(item, nameOf);
    case 'handled':
      return programEnglish.tellTurn(item.turn, nameOf);
    case 'failed':
      return `${programEnglish.failed(item.failure.rule)}.`;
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
      return `${name} takes ${messages(item.messages)} back: it never was final. It waits for a new number.`;
    case 'caught-up':
      return `${name} gets from ${nameOf(item.from)} what it missed: ${messages(item.messages)}.`;
    case 'lost': {
      const says = quote(frameLabel(item.content, nameOf));
      return `You take a message away: ${nameOf(item.to)} never hears ${says} from ${nameOf(item.from)}.`;
    }
    case 'stood': {
      const { asked, first, others } = candidatesOf(item.bids);
      const asks = `${nameOf(first)} asks ${people(asked, nameOf)}: may I lead?`;
      if (others.length === 0) return asks;
      return `${asks} ${people(others, nameOf)} ${others.length === 1 ? 'asks' : 'ask'} the same.`;
    }
    case 'outranked':
      return `${nameOf(item.by)} has the higher number and tells ${people([...new Set(item.others)], nameOf)}: no, I will.`;
    case 'refused': {
      const { by, leader } = item;
      if (by.length === 1 && by[0] === leader) {
        return `${nameOf(leader)} tells ${name}: I lead already.`;
      }
      return `${people(by, nameOf)} ${by.length === 1 ? 'tells' : 'tell'} ${name} that ${nameOf(leader)} leads already.`;
    }
    case 'prepared':
      if (item.supporters.length === 0) return `${name} asks for promises.`;
      return `${people(item.supporters, nameOf)} would follow ${name}. Now ${name} asks for promises.`;
    case 'led':
      return tellLeader(item, nameOf);
    case 'led-for-now': {
      const { hears, voters, wasLeader } = item;
      const heard = hears === 1 ? 'nobody else' : `only ${hears} of ${voters}`;
      // The connected peers may have promised to follow another candidate.
      const why =
        hears * 2 > voters ? `No quorum follows ${name}.` : `${name} hears ${heard}: no quorum.`;
      return `${why} ${wasLeader ? 'It can make nothing final any more.' : 'It leads for now, and nothing becomes final.'}`;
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
        ? `${name} follows ${nameOf(item.leader)}, who leads.`
        : `${name} follows ${nameOf(item.leader)} for now: there is no quorum.`;
    case 'unheard':
      return `${name} reads what has come in meanwhile: the others had given it up. It is on its own until they hear it again.`;
    case 'detoured': {
      const leader = nameOf(item.leader);
      return `${name} does not hear ${leader}, but learns that others still follow ${leader}. So ${name} does too, through one of them. While a quorum follows ${leader}, no new leader is needed.`;
    }
    case 'held-back': {
      const often = item.breaks === 1 ? 'just now' : `${item.breaks} times`;
      return `${name} has a higher number than ${nameOf(item.leader)}, but lost touch with the group ${often}. So it waits before it takes over, longer each time: every change of leader holds the group up.`;
    }
  }
}

function tellSplit(item: Extract<NarrativeContent, { kind: 'split' }>, nameOf: NameOf): string {
  if (item.sides.length < 2) return 'The network is whole again.';
  const sides = item.sides.map((side) => people(side, nameOf)).join(' | ');
  if (item.before.length < 2) return `The network splits: ${sides}.`;
  const still = `The network is still split, now into ${sides}.`;
  const change = reconnectedIn(item);
  if (change === null) return still;
  return `${people(change.back, nameOf)} ${are(change.back.length)} back on the side of ${people(change.stayed, nameOf)}. ${still}`;
}

function tellTreatment(
  item: Extract<NarrativeContent, { kind: 'treated' }>,
  nameOf: NameOf,
): string {
  const { from, how, isBoth, to } = item;
  const one = treated[how](nameOf(from), nameOf(to));
  if (!isBoth) return one;
  const link = `The link between ${people([from, to], nameOf)}`;
  if (how === 'cut') return `${link} is cut.`;
  if (how === 'whole') return `${link} is mended.`;
  return `${one} ${treated[how](nameOf(to), nameOf(from))}`;
}

/** What follows from the faults or the repair that caused an election. */
function electionReason(reason: ElectionReason, winner: string, nameOf: NameOf): string {
  switch (reason.kind) {
    case 'started':
      return `${winner} has had no leader since it started.`;
    case 'woke':
      return `${winner} was frozen, and has found no leader since.`;
    case 'alone':
      return `${winner} reaches no quorum.`;
    case 'back':
      return `Now ${winner} can reach a quorum again.`;
    case 'takeover': {
      const higher = `${winner} has a higher number than ${nameOf(reason.leader)}`;
      return reason.hasWaited
        ? `${higher}. It had to wait because it had lost touch, and then takes over.`
        : `${higher}, and takes over.`;
    }
    case 'outbid':
      return `${winner} had led, but finds that somebody has promised to follow another since.`;
    default:
      break;
  }
  const peer = nameOf(reason.peer);
  const role = reason.isCandidate ? `${peer} was about to lead` : `${peer} was the leader`;
  switch (reason.kind) {
    case 'stopped':
      return `${role}.`;
    case 'unreachable':
      return `${role}, and could not be reached.`;
    case 'no-quorum': {
      const { reached } = reason;
      const whom = reached.length === 0 ? 'no other voter' : `only ${people(reached, nameOf)}`;
      return `${role}, and now reaches ${whom}: no quorum.`;
    }
    case 'given-up':
      return `${role}, but was given up.`;
  }
}

function leaderLoss(loss: LeaderLoss, name: string, nameOf: NameOf): string {
  const leader = nameOf(loss.leader);
  switch (loss.kind) {
    case 'closed':
      return `${name} gave ${leader} up when the connection closed.`;
    case 'timer':
      return `${name} gave ${leader} up after ${(loss.silentMs / 1_000).toFixed(2)} s of silence.`;
    case 'frame':
      return `${name} stopped counting on ${leader} after a message from ${nameOf(loss.from)}.`;
  }
}

function tellLeader(
  { peer, isAgain, promisedBy, voters }: Extract<NarrativeContent, { kind: 'led' }>,
  nameOf: NameOf,
): string {
  const name = nameOf(peer);
  if (isAgain) return `${name} hears a quorum again and leads on.`;
  if (promisedBy.length === 0 && voters === 2)
    return `${name} needs no promise: ${quorum(1, 2)}. ${name} leads.`;
  if (promisedBy.length === 0) return `${name} alone is a quorum of those who vote: ${name} leads.`;
  const all = promisedBy.length + 1;
  return `${people(promisedBy, nameOf)} promised to follow ${name}. With ${name}, ${quorum(all, voters)}: ${name} leads.`;
}

/** Peers that lost contact with the same peers share a sentence. */
function tellSilence(silences: readonly ContactLoss[], nameOf: NameOf): string {
  const isEnded = silences.every((silence) => silence.isEnded);
  const sentences = groupContactLosses(silences).map(({ who, about }) => {
    const verb = who.length === 1 ? 'hears' : 'hear';
    return isEnded
      ? `${people(who, nameOf)} ${who.length === 1 ? 'notices' : 'notice'} that ${people(about, nameOf)} ${are(about.length)} gone: the connection closed.`
      : `${people(who, nameOf)} ${verb} nothing from ${people(about, nameOf)} any more.`;
  });
  return sentences.join(' ');
}

const treated: Readonly<Record<ConnectionCondition, (from: string, to: string) => string>> = {
  whole: (from, to) => `The way from ${from} to ${to} is whole again.`,
  slow: (from, to) => `From now on everything takes longer from ${from} to ${to}.`,
  lossy: (from, to) =>
    `From now on parts get lost on the way from ${from} to ${to}. They are sent again, so they are late.`,
  cut: (from, to) => `The way from ${from} to ${to} is cut: ${to} hears nothing from ${from}.`,
};

const doing: Readonly<Record<PeerActivity, string>> = {
  leads: 'leads',
  'leads-for-now': 'leads for now',
  follows: 'follows',
  seeks: 'seeks a leader',
  frozen: 'is frozen',
  gone: 'is gone',
};

export const teachingEnglish = {
  title: 'Lockstep playground',
  names: ['Ada', 'Ben', 'Cleo', 'Dina', 'Emil', 'Fay', 'Gus', 'Hana', 'Ivo'],
  /** Sample chat messages of the tour. */
  said: {
    lunch: 'lunch?',
    yes: 'at twelve',
    still: 'see you there',
    hello: 'hello',
    tea: 'tea?',
    coffee: 'coffee?',
    enough: 'two are enough',
    anybody: 'anybody here?',
    two: 'we are two',
    three: 'we are three',
  },
  phrases: ['hello', 'who brings bread?', 'I do', 'see you at six', 'bring a coat', 'and cheese?'],
  /** The guided tour. What happens in each step is in ../playground/tour.ts. */
  lessons: {
    bully: {
      title: 'The highest number leads',
      text: 'Ada, Ben and Cleo chat without a server. One of their computers leads: it numbers the messages, so that everybody sees the same order. The highest leads, and that is Cleo, number 3. What if Cleo’s computer crashes?',
      tries: ['Crash Cleo', 'Ada writes'],
      question: 'Ada could lead as well. Why does Ben?',
      answer:
        'Ben has the higher number. When Ada asks “may I lead?”, Ben answers “no, I will”. That is why this way to elect somebody is called Bully. And number 5? It says that Ben leads now: look at the logs.',
    },
    back: {
      title: 'The highest number comes back',
      text: 'Cleo’s computer crashed, and Ben leads. Meanwhile somebody has written “hello”. Now Cleo’s computer starts again.',
      tries: ['Start Cleo again'],
      question: 'Does Cleo lead at once?',
      answer:
        'No. First it asks for what it missed. Only a computer that has all messages may lead, or some would be forgotten. Then Cleo takes over: 3 is the highest number again.',
    },
    sequencer: {
      title: 'One hands out the numbers',
      text: 'Two people write at the same moment. Everybody has to see the two messages in the same order. So nobody numbers their own: all send their messages to the leader, and the leader gives them numbers.',
      tries: ['Ada and Ben write at once'],
      question: 'Who decides which message comes first?',
      answer:
        'Cleo, by what arrives there first. It does not matter which one was written first. What matters is that all have the same order. Whoever gives the numbers is called the sequencer.',
    },
    quorum: {
      title: 'More than half make it final',
      text: 'A message is final when enough computers have stored it: from then on it keeps its number for ever. Enough is more than half, here two of three. That is called a quorum. Ada’s computer is off.',
      tries: ['Ben writes', 'Crash Ben, then Cleo writes'],
      question: 'Ben’s message becomes final with Ada away. Does Cleo’s, when Cleo is alone?',
      answer:
        'No. One of three is no quorum. Cleo shows the message and keeps it, but it is not final. Start Ben or Ada again, and watch. Why more than half? Two quorums always share a computer, so the next leader learns of every final message.',
    },
    loss: {
      title: 'A message gets lost',
      text: 'Networks lose things. Let Ada write: Cleo gives her message the number 3 and sends it to everybody. Then go back in time, and lose the copy for Ben.',
      tries: ['Ada writes', 'Lose the copy for Ben'],
      question: 'Ben did not get number 3. Did it become final all the same?',
      answer:
        'Yes. Ada and Cleo have it, and two of three are a quorum. With the next word from Cleo, Ben sees that something is missing, asks for it, and gets it. You can lose any other message, too: press it while it is on its way.',
    },
    split: {
      title: 'The network splits',
      text: 'Now there are five. Somebody cuts a cable: Ada and Ben no longer hear Cleo, Dina and Emil. Each side thinks that the others are gone, and goes on talking.',
      tries: ['Cut the cable', 'Ada writes, and Dina writes'],
      question: 'Both messages get a place. Which one is final?',
      answer:
        'Dina’s: three of five are a quorum. Ada and Ben are only two. They see each other’s messages, but in an order that may still change. So there can never be two final orders.',
    },
    reunion: {
      title: 'The reunion',
      text: 'The cable is still cut, and both sides have written something. Only the larger side could make its message final. Now somebody repairs the cable.',
      tries: ['Repair the cable'],
      question: 'What becomes of the messages of the smaller side?',
      answer:
        'They get the next numbers, behind those that were final already. Nothing is lost, nothing stands there twice, and all five see the same again.',
    },
    'half-cut': {
      title: 'A leader half cut off',
      text: 'A network can also break in a single place. Emil leads. First cut only the link between Ada and Emil. Then cut two more, so that Emil reaches only Dina.',
      tries: ['Cut Ada’s link to Emil', 'Cut Ben’s and Cleo’s, too'],
      question: 'Why does Emil stay at first, and is replaced later?',
      answer:
        'With one link cut, Emil still reaches a quorum, and Ada follows through somebody else. With three cut, Emil and Dina are only two of five, and nothing could become final. Dina reaches everybody, so Dina takes over. Mend the links, and Emil leads again.',
    },
    textbook: {
      title: 'Without a quorum',
      text: 'The textbooks’ Bully has no quorum: a peer that hears no higher one leads, and its numbers are final at once. Here it meets the same split as Lockstep, with the same messages.',
      tries: ['Cut the cable', 'Ada writes, and Dina writes', 'Repair the cable'],
      question: 'Both have two leaders. Why has only the textbook two final orders?',
      answer:
        'In the textbook, Ben and Emil each give out a final number 1, and no repair can take that back. In Lockstep, Ben has no quorum and leads only for now, so Ada’s message gets its final number after the repair.',
    },
  },

  program: programEnglish,
  people,
  frameLabel,
  frameMeaning,
  cellContent,
  inList,
  epoch: ([number, leader]: readonly [number, number], nameOf: NameOf): string =>
    number === 0 ? 'From the founding' : `Epoch ${number}, led by ${nameOf(leader)}`,
  /** An abbreviated epoch number. */
  inEpoch: (number: number) => `e${number}`,
  tell,
  doing: (what: PeerActivity, leader: string | null): string =>
    what === 'follows' && leader !== null ? `follows ${leader}` : doing[what],
  seconds: (ms: number): string => `${(ms / 1_000).toFixed(2)} s`,
  /** Label of a compressed interval on the time axis. */
  quiet: (ms: number, withSignsOfLife: boolean): string =>
    `${(ms / 1_000).toFixed(1)} s ${withSignsOfLife ? 'of silence' : 'with signs of life only'}`,

  marks: {
    wrote: quote,
    numbered: numbers,
    final: (which: readonly NumberedMessage[]) => `${numbers(which)} final`,
    ended: 'crashes',
    left: 'leaves',
    joined: 'joins',
    began: 'starts',
    froze: 'freezes',
    thawed: 'goes on',
    led: 'leads',
    ledForNow: 'leads for now',
    heldBack: 'waits to lead',
    cut: (other: string) => `✂ ${other}`,
    mended: (other: string) => `↔ ${other}`,
    withdrew: (which: readonly NumberedMessage[]) => `takes ${numbers(which)} back`,
  },

  tour: 'Tour',
  free: {
    title: 'Free play',
    text: 'Do anything to anybody, and see what the others make of it.',
    /** Variant for phones, which show the peers in a circle. */
    onPhone:
      'Press a person to do something to their computer, and see what the others make of it.',
    peers: 'People',
    join: 'Let somebody join',
    anew: 'New group',
    riddles: 'Riddles',
    riddleList: [
      'Get two peers to lead at the same time. What can one of them not do?',
      'Let everybody but one crash. How many have to come back before a message is final?',
      'Cut somebody off, let them write, and crash them. Is the message lost?',
      'Get two peers to show different messages at the same final number. If you can, save the run and report it: it would be a bug.',
    ],
  },
  step: (number: number, all: number) => `Step ${number} of ${all}`,
  back: 'Back',
  next: 'Next',
  nextStep: 'Next step',
  showAnswer: 'Answer',
  again: 'Start this step again',

  /** The tabs of the phone layout. */
  parts: {
    all: 'What is shown',
    peers: 'People',
    lesson: 'Lesson',
    diagram: 'Diagram',
    logs: 'Logs',
    story: 'Story',
  },
  circle: 'People and their words',
  more: 'More',
  close: 'Close',

  side: 'About the run',
  tabs: { story: 'Story', elections: 'Elections', ways: 'Messages', links: 'Links' },
  story: 'What happened',
  storyEmpty: 'What happens is told here.',
  goThere: (time: string) => `Go to ${time}`,
  diagram: 'Space-time diagram',
  diagramTime: 'Messages between the peers; “Text” shows them as a table',
  asText: 'Text',
  shown: 'What the diagram shows',
  topics: {
    election: 'who leads',
    order: 'messages and numbers',
    stored: 'on disk',
    final: 'final',
    life: 'signs of life',
  },
  topicHints: {
    election: 'Questions, answers and promises about who leads',
    order: 'Messages on their way to the leader, and with their numbers to everybody',
    stored: 'Who has stored what, and who asks for what is missing',
    final: 'The leader says what a quorum has stored',
    life: '“I am here”, and repetitions: they say nothing new',
  },
  messagesOf: 'Whose messages are shown',
  ofAll: 'of everybody',
  ofOne: (name: string) => `from and to ${name}`,
  zoomIn: 'Larger',
  zoomOut: 'Smaller',
  fullDiagramAsText: 'Messages as text',
  frameCounts: (elections: number, others: number) =>
    `${elections} ${elections === 1 ? 'message' : 'messages'} about who leads, ${others} about the order`,
  columns: { time: 'Time', from: 'From', to: 'To', says: 'Says', fate: 'What became of it' },
  fates: { arrived: 'arrived', lost: 'lost', 'under-way': 'on its way' },
  arrow: (from: string, to: string) => `${from} → ${to}`,
  lose: 'Lose this message',
  loseInPast: 'Go back and lose it',
  captionEmpty:
    'Press “Play” to let time go on, or “Next message” to follow one message at a time.',
  begin: 'Press the coloured button of the step. You can also press any person.',
  held: 'Time stands still. Do more at this moment, or press “Play” to see what comes of it.',
  howToRead: [
    'Each line is one person’s computer. The thick green one leads.',
    'Time runs down.',
    'Every message between them will be an arrow, with words.',
    'Keys: Space plays, → is the next message, ↑ and ↓ explain others, Delete loses one, + and − zoom.',
  ],

  logs: 'Logs',
  nothing: 'nothing',
  legend: {
    final: 'final',
    stored: 'on disk',
    queued: 'not on disk yet',
    waiting: 'waits for a number',
    epoch: 'epoch, a new one after each election',
  },
  place: (place: number | null) => (place === null ? '…' : `${place}?`),

  acts: {
    say: 'Say',
    crash: 'Crash',
    start: 'Start',
    freeze: 'Freeze',
    thaw: 'Go on',
    cutOff: 'Cut off',
    reconnect: 'Connect',
  },
  say: (name: string) => `Say something as ${name}`,
  send: 'Send',
  crash: (name: string) => `Crash ${name}`,
  start: (name: string) => `Start ${name} again`,
  freeze: (name: string) => `Freeze ${name}`,
  thaw: (name: string) => `Let ${name} go on`,
  cutOff: (name: string) => `Cut off ${name}`,
  reconnect: (name: string) => `Connect ${name} again`,
  cut: (a: string, b: string) => `Cut the link between ${a} and ${b}`,
  mend: (a: string, b: string) => `Mend the link between ${a} and ${b}`,
  singleLinks: 'Cut or mend a single link',
  peer: (id: number) => `peer ${id}`,

  play: 'Play',
  pause: 'Pause',
  toStart: 'To the start',
  stepBack: 'Step back',
  stepOn: 'Next message',
  undo: 'Take back what you did last',
  time: 'Time',
  speed: 'Speed',
  speeds: { 0.03: 'very slow', 0.06: 'slow', 0.2: 'fast', 1: 'real time' } as Record<
    number,
    string
  >,
  calm: 'All is calm: only signs of life travel now. Do something to a computer, and time goes on.',

  verdict: {
    well: 'One order, nothing lost, nothing twice',
    broken: 'A guarantee was broken',
    counts: (final: number, open: number) => {
      if (final + open === 0) return 'no messages yet';
      return `${final} final${open === 0 ? '' : `, ${open} not yet`}`;
    },
  },

  recording: {
    title: 'A recorded run',
    text: 'You can play it, step through it and go back. What happened can’t be changed.',
  },
  elections: {
    empty: 'Nobody has been elected since this began. Crash the leader, and look here again.',
    result: (name: string, established: boolean) =>
      established ? `${name} leads` : `${name} leads for now`,
    took: (ms: number) => `after ${(ms / 1_000).toFixed(2)} s`,
    why: 'Why',
    noCause: 'That is not known: the winner does not show what it does.',
    reason: electionReason,
    noticed: 'Noticed',
    loss: leaderLoss,
    stood: 'Asked to lead',
    heldBack: 'Had to wait',
    promised: 'Promised',
    waited: 'Meanwhile',
    final: (text: string, seq: number, ms: number) =>
      `${quote(text)} waited. It was final as #${seq}, ${ms.toFixed(0)} ms after the election.`,
    open: (text: string) => `${quote(text)} waits. It is not final yet.`,
  },
  /** The journey of one message. */
  ways: {
    choose: 'Message',
    empty: 'Let somebody write. Here you will see how the message gets its number, with the times.',
    missed:
      'That message was sent before this window was open, so its way is not known. Write another one, and it appears here.',
    steps: {
      written: (name: string) => `${name} writes it`,
      saved: (name: string) => `It is on ${name}’s disk: accepted`,
      numbered: (name: string) => `${name} gives it its number`,
      stored: (name: string) => `${name} has stored it`,
      final: (name: string) => `Final: ${name} knows that a quorum has it`,
    },
    later: (ms: number) => `+${ms < 10 ? ms.toFixed(1) : ms.toFixed(0)} ms`,
  },
  links: {
    empty: 'Nobody is linked yet.',
    of: 'Links of',
    ofOne: (name: string) => `Links of ${name}`,
    way: 'From, to',
    suspicion: 'Suspicion',
    roundTrip: 'There and back',
    hint: 'The longer somebody is silent, the more the other one suspects that they are gone. At the dashed line it is sure enough.',
    level: (phi: number, limit: number) => `Suspicion ${phi.toFixed(1)} of ${limit}`,
    speed: (ms: number) => (ms < 1 ? 'under 1 ms' : `${ms.toFixed(0)} ms`),
    silent: 'silent',
    apart: 'not linked',
    treat: (way: string) => `What happens on the way ${way}`,
    states: { whole: 'works', slow: 'is slow', lossy: 'loses parts', cut: 'is cut' },
  },
  /** The inspector, which shows real peers in a window of the app. */
  live: {
    follow: 'Follow',
    save: 'Save what happened',
    open: 'Open a recording',
    damaged: 'The rest of this recording cannot be read.',
    waiting: 'Waiting for the first signs of life…',
  },
  lab: {
    title: 'Real peers',
    text: 'These are real programs on this computer, with real connections and disks. Break them, and watch the verdict above.',
    scenarios: {
      'leader-dies': 'The leader dies',
      reunion: 'Split, and meet again',
      'all-write': 'All write at once',
      'late-joiner': 'Somebody comes late',
      flapping: 'The leader comes and goes',
      'last-standing': 'The last one standing',
      'one-seat': 'Ten people, one seat',
    },
    hints: {
      'leader-dies': 'Who leads next, and how long does it take?',
      reunion: 'The leader is cut off. Both sides go on talking. Then they meet again.',
      'all-write': 'In which order do the messages stand?',
      'late-joiner': 'How does somebody new get what the others have said before?',
      flapping: 'The highest peer dies and comes back, three times.',
      'last-standing': 'One after the other dies. What can the last one do?',
      'one-seat': 'Ten people click the same seat at once, and the leader dies. Who has it?',
    },
  },
  languages: { en: 'English', de: 'Deutsch' },
  language: 'Language',
  theme: { light: 'Light colours', dark: 'Dark colours' },
  share: 'Copy a link',
  copied: 'The link is copied. It opens this run at this moment.',
  inAddress: 'The address of this page is the link. It opens this run at this moment.',
  save: 'Save',
  open: 'Open',
  damaged: {
    link: 'This link does not open: part of it is missing or changed, or a newer playground made it. What you see is not its run. Copy the whole link again, or ask for the run as a file.',
    file: 'This file does not open: it is no run of the playground, it is damaged, or a newer playground made it. What you see is not from that file.',
  },
  fileName: 'lockstep-run.json',
};

export type TeachingTexts = typeof teachingEnglish;
