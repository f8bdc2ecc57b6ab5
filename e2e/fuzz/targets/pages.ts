/** Fuzzes the HTML head parser of link previews. The result must fit a record, or there is no preview. */
import { readHead } from '../../../main/link-preview/open-graph.ts';
import { isLinkPreview, linkPreviewLine } from '../../../shared/record/link-preview.ts';
import { assertInvariant, type FuzzInput, inputOf, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const valid = [
  inputOf(
    '<!doctype html><html><head><meta charset="utf-8"><title>Łąka &amp; Hütte &#x1F6D6;</title>',
    '<meta property="og:title" content="Lake cabin"><meta name=og:site_name content=Cabins>',
    '<meta property="og:image" content="/lake.png"></head><body>',
  ),
  inputOf('<script>if (a < b) "</title>"</script><!-- <title>no</title> --><title>yes</title>'),
  inputOf(
    '<svg><title>a picture</title></svg>',
    '<meta charset=windows-1252><title>Gr\u00f6\u00dfe',
  ),
];

const words = [
  ...'< > </ /> <!-- --> <![CDATA[ ]]> <? & &# &#x; &amp &#55296; " \' = \0 \u202e \ufeff'.split(
    ' ',
  ),
  ...'<title> </title> <script> </script> <style> <textarea> <template> <head> <body>'.split(' '),
  ...['<meta property="og:title" content="', 'charset="utf-16"', 'charset=klingon'],
  ...['<'.repeat(5_000), '<a '.repeat(3_000), '&'.repeat(5_000), ' a=b'.repeat(3_000)],
];

export function pages(): FuzzTarget {
  return {
    draw: mutatedInputs({ valid, words }),
    check: checkPage,
    shortRuns: 5_000,
    limitMs: 100,
  };
}

async function checkPage(parts: FuzzInput): Promise<void> {
  async function* body(): AsyncGenerator<Uint8Array> {
    yield* parts;
  }
  const address = new URL('https://a.example/');
  const head = await readHead({ address, type: 'text/html', body: body() });
  const [title, site] = [linkPreviewLine(head.title), linkPreviewLine(head.site)];
  const preview = { address: address.href, title, site, picture: new Uint8Array(0) };
  assertInvariant(title === '' || isLinkPreview(preview), 'no record can have what the page says');
}
