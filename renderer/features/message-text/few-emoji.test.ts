import { expect, test } from 'vitest';
import { isFewEmoji } from './few-emoji.ts';

test.each(['👍', '👍🏽 ❤️', '☝🏿', '🇩🇪', '🏴󠁧󠁢󠁳󠁣󠁴󠁿', '1️⃣', '👨‍👩‍👧‍👦', '👩🏻‍❤️‍💋‍👨🏿', '🏳️‍🌈', '👍🏽👍🏽👍🏽👍🏽👍🏽'])(
  '%s is shown large',
  (text) => expect(isFewEmoji(text)).toBe(true),
);

test.each(['', '12', '#', '©', '東京', 'Да 👍', '🇩', '😀😀😀😀😀😀', '😀\u200D'.repeat(9) + '😀'])(
  '%s is not',
  (text) => expect(isFewEmoji(text)).toBe(false),
);
