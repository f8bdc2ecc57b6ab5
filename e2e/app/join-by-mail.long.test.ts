/** Two people whose windows are never open together. */
import { test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { launcher } from './launcher-per-test.ts';
import {
  closeUnasked,
  foundWithMailbox,
  openMailWorld,
  requestByMail,
  SENT_TICK,
} from './mailbox-steps.ts';

test('a newcomer joins by mail, reads the conversation and answers', async () => {
  const world = await openMailWorld(launcher);
  const { ada: founder, link } = await foundWithMailbox(world);
  await founder.page.keyboard.press('Escape');
  await founder.conversation.getByText(t.mailbox.row.on('Ada')).waitFor();
  await closeUnasked(founder);

  await requestByMail(world, 'Ben', link);

  const ada = await world.open('Ada');
  await ada.conversation.getByText(t.rows.invited(['Ben'], 'Ada')).waitFor();
  await ada.say('The lake is frozen.');
  await ada.conversation.locator(SENT_TICK).last().waitFor();
  await ada.saveScreenshots('mailbox-left');
  await closeUnasked(ada);

  const ben = await world.open('Ben');
  await ben.conversation.getByText('The lake is frozen.').waitFor();
  await ben.say('I bring skates.');
  await ben.conversation.locator(SENT_TICK).last().waitFor();
  await ben.saveScreenshots('mailbox-newcomer');
  await closeUnasked(ben);
});
