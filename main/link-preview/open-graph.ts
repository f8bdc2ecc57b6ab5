/**
 * Extracts a page's title and its Open Graph and Twitter card metadata. The page is parsed as text: no script runs and
 * no resource is loaded.
 */
import { TextDecoder } from 'node:util';
import { Parser } from 'htmlparser2';
import {
  encodingOfMeta,
  encodingFromBomOrHeader,
  FALLBACK_ENCODING,
  guessEncoding,
} from './charset.ts';
import type { WebPage } from './fetch-page.ts';

/** A page's raw metadata; a missing field is empty. */
export interface PageHead {
  readonly title: string;
  /** The site's name. */
  readonly site: string;
  /** The URL of a picture. */
  readonly picture: string;
}

/** Read limit. Some sites' heads are full of scripts. */
const BYTES_MAX = 1024 * 1024;

/** The meta tags for each field, in order of preference: Open Graph (ogp.me), then Twitter cards. */
const TAGS = {
  title: ['og:title', 'twitter:title'],
  site: ['og:site_name'],
  picture: [
    'og:image',
    'og:image:secure_url',
    'og:image:url',
    'twitter:image',
    'twitter:image:src',
  ],
} as const;

const WANTED: ReadonlySet<string> = new Set(Object.values(TAGS).flat());

/**
 * Reads to the end of `<head>`, and on into `<body>` if the head has no Open Graph or Twitter title: some sites stream their meta tags
 * in the body.
 */
export async function readHead({ address, body, type }: WebPage): Promise<PageHead> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  let declaredEncoding: string | null = null;
  let reader: TagReader | null = null;
  try {
    for await (const part of body) {
      if (reader === null) declaredEncoding = encodingFromBomOrHeader(part, type);
      reader ??= new TagReader(declaredEncoding ?? FALLBACK_ENCODING);
      reader.write(part);
      parts.push(part);
      bytes += part.length;
      if (reader.isDone || bytes >= BYTES_MAX) break;
    }
  } catch (error) {
    // A stalled or broken body does not invalidate a complete head.
    if (reader?.isPastHead !== true) throw error;
  }
  if (reader !== null && declaredEncoding !== null) return reader.end();
  // Tags are ASCII in every encoding that a meta tag can declare. Parse the page again now that the encoding is known.
  const page = Buffer.concat(parts);
  const secondPass = new TagReader(reader?.namedEncoding ?? guessEncoding(page, address.hostname));
  secondPass.write(page);
  return secondPass.end();
}

/** Streaming parser that collects a page's title and meta tags. */
class TagReader {
  isPastHead = false;
  /** The encoding from the first meta tag that declares a known one. */
  namedEncoding: string | null = null;
  readonly #decoder: TextDecoder;
  readonly #meta = new Map<string, string>();
  #title = '';
  #isInTitle = false;
  #hasMetaTitleInHead = false;
  /** An SVG has `title` elements of its own. */
  #svgDepth = 0;
  readonly #parser = new Parser({
    onopentag: (tag, attributes) => this.#open(tag, attributes),
    ontext: (text) => {
      if (this.#isInTitle) this.#title += text;
    },
    onclosetag: (tag) => {
      if (tag === 'title') this.#isInTitle = false;
      if (tag === 'svg') this.#svgDepth -= 1;
      if (tag === 'head') this.isPastHead = true;
    },
  });

  constructor(encoding: string) {
    this.#decoder = new TextDecoder(encoding);
  }

  get isDone(): boolean {
    return this.#hasMetaTitleInHead && this.isPastHead;
  }

  write(part: Uint8Array): void {
    this.#parser.write(this.#decoder.decode(part, { stream: true }));
  }

  end(): PageHead {
    this.#parser.end();
    return {
      title: this.#first(TAGS.title) || this.#title,
      site: this.#first(TAGS.site),
      picture: this.#first(TAGS.picture),
    };
  }

  #open(tag: string, attributes: Readonly<Record<string, string>>): void {
    if (tag === 'svg') this.#svgDepth += 1;
    if (tag === 'title') this.#isInTitle = this.#title.trim() === '' && this.#svgDepth === 0;
    if (tag === 'body') this.isPastHead = true;
    if (tag !== 'meta') return;
    this.namedEncoding ??= encodingOfMeta(attributes);
    const { content = '', name = '', property = '' } = attributes;
    for (const key of [property.toLowerCase(), name.toLowerCase()]) {
      if (WANTED.has(key) && content.trim() !== '' && !this.#meta.has(key)) {
        this.#meta.set(key, content);
      }
    }
    this.#hasMetaTitleInHead ||= !this.isPastHead && this.#first(TAGS.title) !== '';
  }

  #first(keys: readonly string[]): string {
    return keys.map((key) => this.#meta.get(key)).find((value) => value !== undefined) ?? '';
  }
}
