import { PushScheduler } from './push-scheduler.ts';
import { expect, test } from 'vitest';

const START = 1_800_000_000_000;
const MIA = 'a'.repeat(64);

/** Ada and Ben, who read each other's letters at once, and Mia's closed page. */
function group({ choices = {}, ...given } = {}) {
  const now = { wall: START, monotonic: 0 };
  const subscription = { level: 'all', muted: [], ...choices };
  const mia = {
    key: MIA,
    person: MIA,
    subscription,
    pushedBy: 'claimant',
    knows: () => false,
    ...given,
  };
  const states = [0, 1].map(() => ({ claimed: [], since: START }));
  const peers = states.map((state) => new PushScheduler(state, () => [mia]));
  const [rings, service] = [[], { isDown: false }];
  const poll = () => {
    for (const peer of peers) {
      for (const ring of peer.takeDue(now, false)) {
        rings.push(`${now.monotonic / 1_000} ${ring.shown.text} ×${ring.alerts.length}`);
        if (service.reachesOthers || !service.isDown) peer.onSent(ring);
        if (service.isDown) peer.onFailed(ring, now);
      }
    }
  };
  const pass = (seconds) => {
    for (let left = seconds; left > 0; left--) {
      [now.wall, now.monotonic] = [now.wall + 1_000, now.monotonic + 1_000];
      poll();
    }
  };
  let serial = 0;
  const hear = (text, part = {}) => {
    const id = String(++serial).padStart(8, '0');
    const alert = {
      kind: 'text',
      author: 'cleo',
      id,
      text,
      sentAt: now.wall,
      topic: '',
      mentioned: [],
      isValid: () => true,
      ...part,
    };
    for (const peer of peers) peer.addTexts([alert], now);
    return alert;
  };
  const post = (poster, ids, scope) => {
    const { claim, onLeaving, onStored } = poster.claim(ids, scope, now);
    onLeaving(now);
    onStored();
    for (const peer of peers) if (peer !== poster) peer.applyClaim(claim, now);
    poll();
    return claim;
  };
  const say = (poster, text, part) => post(poster, [hear(text, part).id], 'carried');
  const [ada, ben] = peers;
  return { ada, ben, hear, mia, now, pass, post, rings, say, service, states };
}

test('a conversation rings once in 30 seconds whoever writes, and once more after it', () => {
  const { ada, ben, pass, rings, say } = group();
  for (const [index, text] of ['a', 'b', 'c', 'd', 'e', 'f'].entries()) {
    say(index % 2 === 0 ? ada : ben, text);
    pass(10);
  }
  pass(21);
  say(ada, 'after the silence');
  pass(60);
  expect(rings).toEqual(['0 a ×1', '30 d ×1', '80 f ×1', '81 after the silence ×1']);
  expect([ada.isWaiting, ben.isWaiting]).toEqual([false, false]);
});

test.each([
  [{}, ['0 plain ×1', '0 you ×2', '0 all ×1']],
  [{ level: 'calls' }, ['0 you ×1', '0 all ×1']],
  [{ muted: [''] }, ['0 you ×1', '0 all ×1']],
  [{ level: 'calls', loud: [''] }, ['0 plain ×1', '0 you ×2', '0 all ×1']],
  [{ silent: [''] }, []],
  [{ mutedUntil: START + 1 }, []],
  // The start is at 08:00 UTC.
  [{ quiet: { hours: '16:00-18:00', zone: 'Asia/Tokyo' } }, []],
  [{ quiet: { hours: '16:00-18:00', zone: 'UTC' } }, ['0 plain ×1', '0 you ×2', '0 all ×1']],
])('mentions pass the throttle, with the choices %j', (choices, expected) => {
  const { ada, ben, rings, say } = group({ choices });
  say(ada, 'plain');
  say(ben, 'another', { mentioned: ['cleo'] });
  say(ben, 'you', { mentioned: [MIA] });
  say(ada, 'all', { mentioned: [null] });
  expect(rings).toEqual(expected);
});

test('texts that no letter has claimed ring once, and never by a repost or after a restart', () => {
  const { ada, ben, hear, mia, now, pass, post, rings, states } = group();
  const texts = [hear('one'), hear('two')];
  const ids = texts.map(({ id }) => id);
  expect(post(ada, ids, 'none').claimed).toEqual([]);
  expect([ada.claimUrgencyOf('cleo', now), ben.claimUrgencyOf('ben', now)]).toEqual([
    'own',
    'shared',
  ]);
  post(ben, [], 'all');
  pass(60);
  expect(post(ada, ids, 'carried')).toMatchObject({ claimed: [1, 2], pushedTo: [] });
  const restarted = new PushScheduler(states[0], () => [mia]);
  restarted.addTexts(texts, now);
  expect([restarted.claimUrgencyOf('ada', now), rings]).toEqual(['none', ['0 two ×2']]);
});

test.each(['ada', 'ben'])('the throttle ends while the device of %s sleeps', (writer) => {
  const { now, rings, say, ...peers } = group();
  say(peers.ada, 'good night');
  now.wall += 6 * 3_600_000;
  say(peers[writer], 'good morning');
  expect(rings).toEqual(['0 good night ×1', '0 good morning ×1']);
});

test('two letters that cross do not silence each other', () => {
  const { ada, ben, hear, now, pass, rings } = group();
  const [one, two] = [ada, ben].map((peer) => peer.claim([hear('hi').id], 'carried', now));
  ada.applyClaim(two.claim, now);
  ben.applyClaim(one.claim, now);
  for (const { onLeaving } of [one, two]) onLeaving(now);
  pass(1);
  expect(rings).toHaveLength(2);
});

test.each([-3_600_000, 20_000, 3_600_000])(
  'a claim from a clock that is off by %i ms throttles nothing',
  (offset) => {
    const { ada, now, rings, say } = group();
    ada.applyClaim({ at: START + offset, claimed: [], released: [], pushedTo: [0xaaaaaaaa] }, now);
    say(ada, 'hi');
    expect(rings).toEqual(['0 hi ×1']);
  },
);

test.each([
  ['a page that was frozen', { isConnected: true }, { isConnected: false }, ['6 hi ×1']],
  ['a page that stays connected', { isConnected: true }, {}, []],
  [
    'a page that confirms and closes',
    { isConnected: true },
    { isConnected: false, knows: () => true },
    [],
  ],
  ['another device that shows it', { isOnlineElsewhere: true }, { knows: () => true }, []],
  ['another device that nobody looks at', { isOnlineElsewhere: true }, {}, ['9 hi ×1']],
])('%s', (_, before, after, expected) => {
  const { ada, mia, pass, rings, say } = group(before);
  say(ada, 'hi');
  pass(5);
  Object.assign(mia, after);
  pass(60);
  expect([rings, ada.isWaiting]).toEqual([expected, false]);
});

test('a text that is deleted while it waits gives way to the one before it', () => {
  const { ada, pass, rings, say } = group();
  let isValid = true;
  for (const text of ['first', 'kept']) say(ada, text);
  say(ada, 'deleted', { isValid: () => isValid });
  isValid = false;
  pass(60);
  expect(rings).toEqual(['0 first ×1', '30 kept ×1']);
});

test('a push that fails for one phone is tried three more times', () => {
  const { ada, pass, rings, say, service } = group();
  Object.assign(service, { isDown: true, reachesOthers: true });
  say(ada, 'hi');
  pass(600);
  expect(rings).toEqual([0, 3, 33, 153].map((at) => `${at} hi ×1`));
});

test.each([
  ['stops', true, undefined],
  ['is a hidden page', false, true],
])('a throttled text rings at once if its sender %s', (_, isStopping, mayFreeze) => {
  const { ada, now, pass, say } = group();
  say(ada, 'morning');
  pass(10);
  say(ada, 'the hike is off');
  expect(ada.takeDue(now, isStopping, mayFreeze)).toMatchObject([
    { shown: { text: 'the hike is off' } },
  ]);
});

test('an alert for one device rings at once when the peer stops', () => {
  const { ada, now } = group();
  const alert = { kind: 'admission', id: '00000007', isValid: () => true };
  ada.add(MIA, alert, now, 3_000);
  expect([ada.takeDue(now, false).length, ada.takeDue(now, true).length]).toEqual([0, 1]);
  expect(ada.isWaiting).toBe(false);
});

test.each([
  ['this-computer', 1],
  ['another-computer', 0],
])('a served page that is pushedTo by %s ignores claims', (pushedBy, count) => {
  const { ada, hear, now } = group({ pushedBy });
  ada.addTextsForElected([hear('hi')], now);
  ada.applyClaim({ at: START, claimed: [1], released: [], pushedTo: [] }, now);
  expect(ada.takeDue(now, true)).toHaveLength(count);
});

test('a text that rings nobody is released, and each peer tries it only once', () => {
  const { ada, ben, now, pass, post, rings, say, service } = group();
  const duties = () => [ada.claimUrgencyOf('ada', now), ben.claimUrgencyOf('ben', now)];
  service.isDown = true;
  say(ada, 'hi');
  pass(3);
  expect(duties()).toEqual(['own', 'none']);
  post(ada, [], 'all');
  expect(duties()).toEqual(['none', 'shared']);
  post(ben, [], 'all');
  pass(600);
  post(ben, [], 'all');
  expect([duties(), rings]).toEqual([['none', 'none'], [0, 3, 3, 6].map((at) => `${at} hi ×1`)]);
});

test.each([
  [59, ['59 hi ×1']],
  [60, []],
])('a subscription that arrives %i s after a claim', (seconds, expected) => {
  const { ada, ben, mia, pass, post, rings, say } = group({ pushedBy: 'another-computer' });
  say(ada, 'hi');
  pass(seconds);
  mia.pushedBy = 'claimant';
  post(ben, [], 'none');
  post(ben, [], 'none');
  expect(rings).toEqual(expected);
});

test('a peer that stops rings a connected page that has not confirmed, and its successor if it is gone', () => {
  const { ada, now, say } = group({ isConnected: true });
  say(ada, 'hi');
  ada.onSubscriptionGone(ada.takeDue(now, true)[0], now);
  expect(ada.takeDue(now, true)).toMatchObject([{ shown: { text: 'hi' } }]);
});

test('the end of a mute does not ring for the texts within it', () => {
  const { ada, hear, now, pass } = group({ choices: { mutedUntil: START + 5_000 } });
  hear('hi');
  pass(10);
  expect(ada.claimUrgencyOf('ada', now)).toBe('none');
});

test.each([
  ['is the first, and stands for the texts before it', {}, ['2 in ×1']],
  ['leaves a mention its own ring', { mentioned: [MIA] }, ['2 in ×1', '2 hello ×1']],
  ['leaves the admitter’s answer its own ring', { author: 'ada' }, ['2 in ×1', '2 hello ×1']],
])('a newcomer’s ring for the admission %s', (_, part, expected) => {
  const { ada, now, pass, rings, say } = group();
  ada.onAdmitted(MIA, now);
  say(ada, 'hello', part);
  pass(1);
  ada.add(
    MIA,
    { kind: 'admission', id: null, author: 'ada', text: 'in', isValid: () => true },
    now,
  );
  pass(60);
  expect(rings).toEqual(expected);
});

test('a greeting does not ring again a guest who was waiting at that time, unless it mentions that guest', () => {
  const { ada, now, pass, rings, say } = group();
  pass(10);
  ada.onAdmitted(MIA, now);
  ada.onAdmitted('cleo', now);
  say(ada, 'greeting', { sentAt: now.wall - 1_000, mentioned: ['ada'] });
  pass(60);
  say(ada, 'mention', { sentAt: now.wall - 61_000, mentioned: [MIA] });
  pass(60);
  say(ada, 'later');
  pass(1);
  expect(rings).toEqual(['70 mention ×1', '130 later ×1']);
});

test('texts ring a newcomer after all if this peer posts no welcome', () => {
  const { ada, now, pass, rings, say } = group();
  ada.onAdmitted(MIA, now);
  say(ada, 'hello');
  pass(60);
  expect(rings).toEqual(['30 hello ×1']);
});

test.each([
  [true, []],
  [false, ['5 you ×2']],
])(
  'a push that may ring on screen waits 5 seconds for a receipt (it comes: %s)',
  (isOpen, expected) => {
    const { ada, mia, pass, rings, say } = group({ mayRingOnScreen: true });
    say(ada, 'hi');
    pass(3);
    say(ada, 'you', { mentioned: [MIA] });
    mia.knows = () => isOpen;
    pass(60);
    expect(rings).toEqual(expected);
  },
);

test.each(['stops', 'is hidden'])('a sender that %s waits no longer for a receipt', (event) => {
  const { ada, now, say } = group({ mayRingOnScreen: true });
  say(ada, 'hi');
  expect(ada.takeDue(now, event === 'stops', event === 'is hidden')).toHaveLength(1);
});

test('a peer that is killed before the push service has answered rings at its next start, unless the text was fetched', () => {
  for (const isFetched of [false, true]) {
    const { ada, hear, mia, now, states } = group();
    const text = hear('Training is off');
    ada.claim([text.id], 'carried', now).onLeaving(now);
    expect(ada.takeDue(now, false)).toHaveLength(1);

    const restarted = new PushScheduler(states[0], () => [{ ...mia, knows: () => isFetched }]);
    restarted.addTexts([text], now);
    restarted.resume(now);
    expect(restarted.takeDue(now, false)).toHaveLength(isFetched ? 0 : 1);
  }
});

test('a text is owed no longer once its push is answered', () => {
  const { ada, mia, say, states } = group();
  say(ada, 'Training is off');
  expect(new PushScheduler(states[0], () => [mia]).unresumed).toEqual([]);
});

test('a letter that no relay has stored gives its texts back, for the next one to claim', () => {
  const { ada, hear, now } = group();
  const { id } = hear('Training is off');
  const { onLeaving, onRefused } = ada.claim([id], 'carried', now);
  onLeaving(now);
  onRefused();
  expect(ada.takeDue(now, false)).toEqual([]);
  expect(ada.claim([id], 'carried', now).claim.pushedTo).toHaveLength(1);
});
