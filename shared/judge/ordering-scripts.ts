/** The scripts of the stages `order` and `catch-up`. */
import { FAULTS_FROM_MS, type Script } from './plan-builder.ts';

/** All users write within 3 ms, in one round or several. */
export const writeAtOnce: Script = (plan) => {
  const { peers, random } = plan;
  let at = FAULTS_FROM_MS;
  for (let round = random.between(2, 4); round > 0; round--) {
    for (const peer of peers) plan.write(at + random.below(3), peer);
    at += random.pick([5, 30, 500]);
  }
};

/** Users write just as a peer delivers, which fails a program that only waits for silence and then sorts. */
export const writeIntoDelivery: Script = (plan) => {
  const { peers, random } = plan;
  for (const peer of peers) plan.write(FAULTS_FROM_MS + random.below(3), peer);
  for (const round of [0, 1, 2]) {
    const skips = round * peers.length;
    for (const peer of peers)
      plan.write(FAULTS_FROM_MS, peer, { deed: 'delivers', among: peers, skips, delayMs: 0 });
  }
};

/** The second write comes after the deadline of the first, so that no single moment serves to deliver both. */
export const writeAgainLater: Script = (plan) => {
  const { peers, random } = plan;
  for (const at of [FAULTS_FROM_MS, FAULTS_FROM_MS + 10_100]) plan.write(at, random.pick(peers));
};

export const crashFollowers: Script = (plan) => {
  const { lower, peers, random } = plan;
  let at = FAULTS_FROM_MS;
  for (let scene = random.between(1, 3); scene > 0; scene--) {
    const victim = random.pick(lower);
    const forMs = plan.outageMs();
    plan.write(at, random.pick(peers));
    at += random.between(1, 200);
    plan.write(at, victim);
    if (random.chance(0.6)) plan.add(at + random.pick([0, 0, 60]), plan.crash(victim, forMs));
    else {
      const trigger = plan.trigger(['delivers', 'stores'], [victim]);
      plan.add(at, plan.crash(victim, forMs), { ...trigger, delayMs: 0 });
    }
    for (let count = random.between(1, 3); count > 0; count--)
      plan.write(at + random.below(forMs + 100), random.pick(peers));
    at += random.between(100, forMs + 500);
  }
};

/** A follower crashes with a text that has not left it. Its user writes again right after the restart, before a leader is known. */
export const writeAroundRestart: Script = (plan) => {
  const { lower, peers, random } = plan;
  const victim = random.pick(lower);
  const forMs = plan.outageMs();
  const at = FAULTS_FROM_MS + 500;
  plan.write(FAULTS_FROM_MS, victim);
  plan.write(at, victim);
  plan.add(at, { kind: 'crash', peer: victim, forMs, lossPercent: 100 });
  plan.write(at + random.between(1, forMs - 1), random.pick(peers));
  plan.write(at + forMs + 1, victim);
};

/** The last text is numbered while a follower is away, so no later one shows it the gap. */
export const missTheLast: Script = (plan) => {
  const { highest, lower, random } = plan;
  const victim = random.pick(lower);
  const forMs = plan.outageMs() + 100;
  plan.write(FAULTS_FROM_MS, victim);
  // The leader gets the text, and its answer finds nobody.
  plan.add(FAULTS_FROM_MS + 1, { kind: 'crash', peer: victim, forMs, lossPercent: 0 });
  plan.write(FAULTS_FROM_MS + 60, highest);
};
