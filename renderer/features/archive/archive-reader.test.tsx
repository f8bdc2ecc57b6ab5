import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { asSpoiler } from '../../../shared/markup/spoilers.ts';
import { ArchiveReader } from './archive-reader.tsx';

afterEach(cleanup);

const message = (text: string) => ({
  time: '2024-03-15 10:00',
  author: 'Ada',
  text,
  hadAttachment: false,
});

test('an archive opens at its newest message', () => {
  const messages = Array.from({ length: 300 }, (_, at) => message(`Line ${at}`));
  render(<ArchiveReader messages={messages} hit={undefined} />);
  expect(screen.queryByText('Line 299')).not.toBeNull();
  expect(screen.queryByText('Line 0')).toBeNull();
});

test('code is shown without its backticks, and uncovers no spoiler', () => {
  const messages = [message('Run\n```\nmake\n```'), message(asSpoiler('the `butler` did it'))];
  const { container } = render(<ArchiveReader messages={messages} hit={undefined} />);
  expect(screen.getByText('make').tagName).toBe('CODE');
  expect(container.textContent).not.toMatch(/`|butler/);
});
