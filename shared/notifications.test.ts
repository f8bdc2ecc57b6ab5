/** The preview of a message in a notification. */
import { previewOf } from './notifications.ts';
import { withAgenda, withDateLine } from './record/schedule.ts';
import { expect, test } from 'vitest';

test.each([1, 100])('an event’s time comes before its agenda of %i items', (items) => {
  const agenda = `## Plan\n${'- [ ] boats\n'.repeat(items)}`.trim();
  expect(previewOf(withDateLine(withAgenda('Meeting', agenda), 'Tue 18:00'))).toContain(
    'Meeting\n🗓️ Tue 18:00\n\nPlan\n☐ boats',
  );
});
