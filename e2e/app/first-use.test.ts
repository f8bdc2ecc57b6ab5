/** The README's first use in three windows, started with nothing but id, host, port and seed. */
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';
import { ANY, like } from './text-patterns.ts';

const panelOf = (app) => app.page.getByRole('region', { name: t.status.title });
const factsOf = (app) => panelOf(app).locator('.own-lead, dd').allInnerTexts();
const changeIn = (app, to, from) =>
  panelOf(app)
    .getByText(like(t.status.tookOver(`${to}${ANY}`, `${ANY}${from}${ANY}`, ANY)))
    .innerText();

test('every window shows that 3 leads, then 2 when 3 is killed, and 3 again when it is back', async () => {
  const ports = { 1: await freePort(), 2: await freePort(), 3: await freePort() };
  const joining = (id) => [
    ...['--id', String(id), '--host', '127.0.0.1', '--port', String(ports[id])],
    ...['--seed', `1:127.0.0.1:${ports[1]}`],
  ];
  const one = await launcher.open();
  await one.startGroup({ id: 1, name: 'Ada', port: ports[1] });
  await one.untilOpen();
  const [two, three] = await Promise.all([2, 3].map((id) => launcher.open({ args: joining(id) })));
  await settled([one, two, three], { leader: 3 });
  const follows = (id) => [
    expect.stringMatching(
      like(`${t.status.leads(`${id}${ANY}`)}${ANY}${t.status.why.highest(id)}`),
    ),
    t.protocolPanel.roles.follower,
    expect.stringContaining(t.status.quorum(true)),
    `127.0.0.1:${ports[1]}`,
  ];
  await expect.poll(() => factsOf(one)).toEqual(follows(3));
  await expect.poll(() => factsOf(three)).toContain(t.protocolPanel.roles.leader);

  const leadLine = one.page.getByRole('banner').locator('.header-role');
  expect(await leadLine.innerText()).toMatch(like(t.status.leads(`3${ANY}`)));

  await three.kill();
  await settled([one, two], { leader: 2, voters: 3 });
  await expect.poll(() => factsOf(one)).toEqual(follows(2));
  expect(await changeIn(one, 2, 3)).toBe(await changeIn(two, 2, 3));

  const back = await launcher.open({ data: three.data, args: joining(3) });
  await settled([one, two, back], { leader: 3 });
  expect(await changeIn(back, 3, 2)).toBe(await changeIn(one, 3, 2));

  // Both elections used a sequence number, as the next message's number shows.
  await one.say('Who is in charge?');
  const message = one.conversation.getByRole('article').filter({ hasText: 'Who is in charge?' });
  await expect.poll(() => one.messages('final')).toEqual(['Who is in charge?']);
  await message.hover();
  const explained = () => message.getByText(/^#\d+$/).getAttribute('title');
  await expect.poll(explained).toContain(t.gap.cause('election', 2).replace(/^\d+/, ''));
  await one.saveScreenshots('first-use');

  await one.page.setViewportSize({ width: 400, height: 700 });
  const role = one.page.getByRole('banner').getByText(t.protocolPanel.roles.follower);
  expect(await role.innerText()).toContain(t.status.leads(''));
  await one.saveScreenshots('first-use-narrow');
});
