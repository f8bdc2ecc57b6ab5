/** Tests whether the image or the text wins when the clipboard has both. */
import { expect, test } from 'vitest';
import { pastedFilesIn } from './dropped-files.ts';

function isPicturePasted(text: string, html: string): boolean {
  const item = {
    kind: 'file',
    getAsFile: () => new File(['pixels'], 'image.png'),
    webkitGetAsEntry: () => null,
  };
  const getData = (type: string) => (type === 'text/html' ? html : text);
  return pastedFilesIn({ items: [item], getData } as unknown as DataTransfer).files.length === 1;
}

test.each([
  ['', ''],
  ['https://example.org/photos/17?size=large\n', ''],
  ['file:///Users/ann/owl.jpg', '<img src="file:///Users/ann/owl.jpg">'],
  ['data:image/png;base64,AAAA', ''],
  ['C:\\My Photos\\image.png', ''],
  ['An owl', '<meta charset="utf-8"><a href="/owl"><img src="owl.jpg" alt="An owl"></a>'],
])('the image wins over the text %j', (text, html) => {
  expect(isPicturePasted(text, html)).toBe(true);
});

test.each([
  ['Total: 12', ''],
  ['See https://example.org/', ''],
  ['https://example.org/', '<table><tr><td>https://example.org/</td></tr></table>'],
  ['An owl hunts at night.', '<p><img src="owl.jpg">An owl hunts at night.</p>'],
])('the text %j wins over the image', (text, html) => {
  expect(isPicturePasted(text, html)).toBe(false);
});
