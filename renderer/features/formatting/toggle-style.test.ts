import { expect, test } from 'vitest';
import { toggleStyle } from './toggle-style.ts';

/** The selection is written as ‹…›. */
function toggled(marked, style) {
  const text = marked.replaceAll(/[‹›]/g, '');
  const edit = toggleStyle(text, { from: marked.indexOf('‹'), to: marked.indexOf('›') - 1 }, style);
  const result = text.slice(0, edit.from) + edit.text + text.slice(edit.to);
  const { from, to } = edit.selection;
  return `${result.slice(0, from)}‹${result.slice(from, to)}›${result.slice(to)}`;
}

test.each([
  ['bold', 'a ‹b› c', 'a **‹b›** c'],
  ['bold', 'a‹ b ›c', 'a **‹b›** c'],
  ['bold', 'a **‹b›** c', 'a ‹b› c'],
  ['bold', 'a ‹**b**› c', 'a ‹b› c'],
  ['bold', 'un‹believ›able!', '**‹unbelievable›**!'],
  ['bold', 'well-‹known› fact', '**‹well-known›** fact'],
  ['bold', '今日は‹晴れ›です', '今日は**‹晴れ›**です'],
  ['bold', '‹• one\n\n> two›', '• **‹one**\n\n> **two›**'],
  ['bold', '‹## Plan\n- [ ] boats›', '## **‹Plan**\n- [ ] **boats›**'],
  ['italic', '**‹b›**', '**_‹b›_**'],
  ['bold', '**_‹b›_**', '_‹b›_'],
  ['strike', '||‹b›||', '||~~‹b›~~||'],
  ['spoiler', 'un‹believ›able', 'un||‹believ›||able'],
  ['bold', 'a ‹›', 'a **‹›**'],
  ['bold', 'a **‹›**', 'a ‹›'],
  ['bold', 'a **b‹›**', 'a **b**‹›'],
  ['bold', 'a **b ‹›**', 'a **b** ‹›'],
  ['italic', 'a wo‹›rd', 'a _wo‹›rd_'],
  ['list', 'a\no‹ne\ntw›o', 'a\n‹• one\n• two›'],
  ['list', '‹- one\n• two\n›b', '‹one\ntwo›\nb'],
  ['list', '‹›', '• ‹›'],
])('%s: %j becomes %j', (style, before, after) => {
  expect(toggled(before, style)).toBe(after);
});

test.each(['bold', 'italic', 'strike', 'spoiler', 'code'])(
  '%s twice restores several lines',
  (style) => {
    expect(toggled(toggled('‹one\ntwo›', style), style)).toBe('‹one\ntwo›');
  },
);
