/** The everyday steps among groups, topics, threads and dialogs. For 50 messages there are five topics, a group, and ten mentions of the user. */
import type { Peer } from '../../main/peer/assembly/peer.ts';
import { valueOf } from '../../main/peer/testing/peers.ts';
import type { MessageId } from '../../shared/model.ts';
import { chance, press, rowOf, type Run, shown, type Stage, times, words } from './stage.ts';

/** A step is over when the document has not changed for this long, since the list fills its margins after a rest. */
const QUIET_MS = 500;

/** How often the user goes back to each place. */
const RETURNS = 3;

const TYPED = 'See you at **nine**, @Ben :) https://example.org';

function chatText(n: number): string {
  const text = words(1 + chance.below(chance.below(4) === 0 ? 40 : 8));
  if (n % 5 === 0) return `@Ada ${text}`;
  return [`**${words(2)}** ${text}`, `${text} https://example.org/${n}`][chance.below(10)] ?? text;
}

/** Half of the messages are in the topic “Plans”, and the last one there has a thread. Returns that message, and the thread's last. */
async function fill(peer: Peer, size: number): Promise<readonly [MessageId, MessageId]> {
  const send = async (n: number, name: string, thread?: MessageId): Promise<MessageId> =>
    valueOf(
      await peer.messages.sendText({
        text: chatText(n),
        topic: { name },
        ...(thread && { thread, isThreadOnly: true }),
      }),
    );
  await Promise.all(times(size / 2, (n) => send(n, `Subject ${n % (size / 10)}`)));
  await Promise.all(times(size / 2, (n) => send(n, 'Plans')));
  const root = await send(1, 'Plans');
  await Promise.all(times(size / 5, () => send(1, 'Plans', root)));
  return [root, await send(1, 'Plans', root)];
}

/** Runs in the renderer. */
function untilQuiet(ms: number): Promise<void> {
  return new Promise((done) => {
    const end = (): void => done(observer.disconnect());
    let timer = setTimeout(end, ms);
    const observer = new MutationObserver(() => {
      clearTimeout(timer);
      timer = setTimeout(end, ms);
    });
    observer.observe(document, { childList: true, subtree: true });
  });
}

/** Runs in the renderer: a selector for the button with this text, which is cheap to look up during a step. */
function markButton([selector, text]: readonly [string, string]): string {
  const all = [...document.querySelectorAll(selector)];
  all.find((button) => button.textContent.startsWith(text))?.setAttribute('data-next', text);
  return `${selector}[data-next="${text}"]`;
}

/** Brings the list to its end, and marks all topics as read. */
async function readAll({ app }: Stage, newest: MessageId): Promise<void> {
  do {
    await app.conversation.press('End');
    await app.page.evaluate(untilQuiet, QUIET_MS);
  } while ((await app.page.locator(`${rowOf(newest)} .replies-button`).count()) === 0);
  await app.page.evaluate(async () => {
    const group = (await window.lockstep.getApp({})).selected ?? '';
    await window.lockstep.markUnread({ group, isOn: false });
  });
}

export const navigation: Run = async (stage, size) => {
  const { page } = stage.app;
  const buttonOf = (selector: string, text: string): Promise<string> =>
    page.evaluate(markButton, [selector, text] as const);
  const step = (name: string, work: () => Promise<unknown>): Promise<void> =>
    stage.time(name, async () => {
      await work();
      await page.evaluate(untilQuiet, QUIET_MS);
    });
  const tap = (name: string, button: string, result: string): Promise<void> =>
    step(name, async () => {
      await press(stage, button);
      await shown(stage, result);
    });
  const showGroups = async (): Promise<void> => {
    if ((await page.locator('.groups').count()) === 0)
      await tap('the list of groups', '.header > .back-button', '.group');
  };
  const closeDialog = (): Promise<void> =>
    step('close it', () => press(stage, '.dialog-head > .icon-button:last-child'));

  for (let n = 1; n < size / 50; n++)
    valueOf(await (await stage.joinGroup(`Team ${n}`)).messages.sendText({ text: chatText(n) }));
  const name = `Club ${size}`;
  const [root, lastReply] = await fill(await stage.joinGroup(name), size);
  await readAll(stage, root);
  await showGroups();
  await tap('settings', '.groups-foot > .icon-button', 'dialog[open]');
  await closeDialog();
  await tap('mentions', '.groups-mentions > button', 'dialog[open] .listed');
  await closeDialog();
  await press(stage, await buttonOf('.group-name', 'Lab'));
  await page.evaluate(untilQuiet, QUIET_MS);
  await showGroups();
  await tap('switch the group', await buttonOf('.group-name', name), rowOf(root));
  const hasDialog = (await page.locator('.topics-all').count()) > 0;
  const topics = hasDialog ? 'dialog[open] .topic' : '.topic:not([inert])';
  if (hasDialog) await tap('all topics', '.topics-all', topics);
  await tap('switch the topic', await buttonOf(topics, 'Plans'), rowOf(root));
  await tap('open a thread', `${rowOf(root)} .replies-button`, `.thread ${rowOf(lastReply)}`);
  const closeThread = (): Promise<void> => press(stage, '.thread-head > .icon-button');
  await step('close it', closeThread);
  const back = async (place: string, button: string, result: string): Promise<void> => {
    await page.evaluate(untilQuiet, QUIET_MS);
    await stage.timeUntilShown(`back to the ${place}`, button, result);
    await page.evaluate(untilQuiet, QUIET_MS);
  };
  const goToTopic = async (topic: string): Promise<string> => {
    if (hasDialog) await press(stage, '.topics-all');
    await shown(stage, topics);
    return buttonOf(topics, topic);
  };
  const goToGroup = async (group: string): Promise<string> => {
    if ((await page.locator('.groups').count()) === 0) await press(stage, '.header > .back-button');
    await shown(stage, '.group');
    return buttonOf('.group-name', group);
  };
  for (let round = 0; round < RETURNS; round++) {
    await back('thread', `${rowOf(root)} .replies-button`, `.thread ${rowOf(lastReply)}`);
    await closeThread();
    await press(stage, await goToTopic('Subject 0'));
    await page.evaluate(untilQuiet, QUIET_MS);
    await back('topic', await goToTopic('Plans'), rowOf(root));
    await press(stage, await goToGroup('Lab'));
    await page.evaluate(untilQuiet, QUIET_MS);
    await back('group', await goToGroup(name), rowOf(root));
  }
  await page.locator('.composer-field').focus();
  await step('type', () => page.keyboard.type(TYPED));
  await page.locator('.composer-field').fill('');
  await showGroups();
  await press(stage, await buttonOf('.group-name', 'Lab'));
  await page.evaluate(untilQuiet, QUIET_MS);
};
