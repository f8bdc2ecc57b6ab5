/** Tests pictures on a phone: their stand-ins, albums, the viewer and sending. */
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { latin1Bytes } from '../../../shared/files/bytes.ts';
import { webpOfSize } from '../../../shared/files/testing/samples.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { BROWSER_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { ok } from '../../../shared/util/result.ts';
import { formatTime } from '../../text/dates.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import {
  appView,
  conversationOf,
  keyOf,
  snapshot,
  status,
  textRow,
} from '../../testing/samples.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

function deferred<T>() {
  let resolve: (value: T) => void = () => undefined;
  const promise = new Promise<T>((done) => (resolve = done));
  return { promise, resolve };
}

const MAILBOX = { state: 'on', relays: [], unreachable: [], unposted: 0 } as const;
const webp = (flags: string) => latin1Bytes(`RIFF\0\0\0\0WEBPVP8X\n\0\0\0${flags}\0\0\0`);
const OPAQUE = webp('\x20');
const TRANSPARENT = webp('\x30');

/** Shows one downloaded picture for each caption. The test decides when a picture is read and decoded. */
function onPhone(captions: readonly string[], thumbnail = OPAQUE, part: Partial<PeerStatus> = {}) {
  const matchMedia = window.matchMedia.bind(window);
  vi.spyOn(window, 'matchMedia').mockImplementation((query) =>
    matchMedia(query === '(pointer: coarse)' ? '(min-width: 0px)' : query),
  );
  const [read, decoded] = [deferred<Blob>(), deferred<void>()];
  vi.stubGlobal('lockstep', { readAttachment: () => read.promise });
  vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:picture');
  vi.spyOn(HTMLImageElement.prototype, 'decode').mockReturnValue(decoded.promise);
  const file = {
    digest: '07'.repeat(32),
    size: 9,
    media: 'picture',
    width: 3,
    height: 2,
    name: 'a.jpg',
    thumbnail,
  } as const;
  const state = {
    ...file,
    localBytes: 9,
    isWanted: false,
    sources: 0,
    isHeldBack: false,
    isPlayedOrOwn: false,
    holders: [],
    isUndelivered: false,
    repairs: 0,
  };
  const rows = captions.map((text, i) =>
    textRow(i + 1, { author: keyOf(2), text, file, writtenAt: Date.now() }),
  );
  const fake = createFakeBridge({
    app: { ...appView(), capabilities: BROWSER_CAPABILITIES },
    snapshot: snapshot({ conversation: conversationOf(rows), status: status(part) }),
    files: Object.fromEntries(rows.map(({ id }) => [id, state])),
  });
  return {
    fake,
    rows,
    show: () => renderApp(fake, 360),
    read: () => act(async () => read.resolve(new Blob())),
    decode: () => act(async () => decoded.resolve()),
  };
}

const NAME = { name: t.files.named(t.files.media.picture, 'a.jpg') };
const sourcesIn = (element: Element) =>
  [...element.querySelectorAll('img')].map(({ src }) => src.slice(0, 4));

async function openViewer(): Promise<HTMLElement> {
  fireEvent.click(await screen.findByRole('button', NAME));
  return screen.findByRole('dialog');
}

test.each([
  ['conversation', () => screen.findByRole('button', NAME).then(() => screen.getByRole('figure'))],
  ['viewer', openViewer],
])('in the %s the thumbnail stays until the picture is decoded', async (_, open) => {
  const { decode, read, show } = onPhone([''], TRANSPARENT);
  show();
  const frame = await open();
  expect(sourcesIn(frame)).toEqual(['data']);
  await read();
  fireEvent.load(within(frame).getByRole('img', NAME));
  expect(sourcesIn(frame)).toEqual(['data', 'blob']);
  await decode();
  expect(sourcesIn(frame)).toEqual(['blob']);
});

test('an opaque picture keeps its thumbnail below it, in place of the checkerboard', async () => {
  const { read, show } = onPhone(['']);
  show();
  await read();
  const picture = await screen.findByRole('img', NAME);
  fireEvent.load(picture);
  expect(picture.dataset).toMatchObject({ drawn: 'true', opaque: 'true' });
  expect(sourcesIn(screen.getByRole('figure'))).toEqual(['data', 'blob']);
});

test('the viewer offers Save only while the picture is here', async () => {
  const { fake, show } = onPhone(['']);
  show();
  const viewer = within(await openViewer());
  await viewer.findByRole('button', { name: t.files.save });
  act(() => fake.emit('file-changed', { ...fake.answers.files['m1'], localBytes: 0 }));
  expect(viewer.queryByRole('button', { name: t.files.save })).toBeNull();
});

test('the viewer has a short date and no percentage', async () => {
  const { rows, show } = onPhone(['']);
  show();
  const viewer = within(await openViewer());
  viewer.getByText(`${t.dates.today}, ${formatTime(rows[0]!.writtenAt)}`);
  expect(viewer.queryByLabelText(t.zoom.size)).toBeNull();
});

test('an album shows its pictures, then its caption, then one time, and the caption has its own menu', async () => {
  onPhone(['Our trip', '', '', '', '']).show();
  const caption = await screen.findByText('Our trip');
  const parts = screen
    .getByRole('log')
    .querySelectorAll('.bubble :is(.picture, .text, .row-number)');
  expect([...parts].map(({ classList }) => classList[0])).toEqual([
    ...Array(5).fill('picture'),
    'text',
    'row-number',
  ]);
  fireEvent.contextMenu(caption);
  await screen.findByRole('menuitem', { name: t.message.copyText });
});

async function attach(files: readonly File[]): Promise<HTMLTextAreaElement> {
  const field = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: t.composer.field });
  fireEvent.change(document.querySelector('input[type=file][multiple]')!, { target: { files } });
  fireEvent.change(field, { target: { value: 'Our trip' } });
  return field;
}

const send = () => fireEvent.click(screen.getByRole('button', { name: t.composer.send }));

test('files and caption show together while they are sent, and return to the draft if that fails', async () => {
  const { fake, show } = onPhone(['']);
  const begun = deferred<unknown>();
  Object.assign(fake.bridge, { beginFileImport: () => begun.promise });
  show();
  const field = await attach([new File(['a'], 'a.txt'), new File(['b'], 'b.txt')]);
  send();
  const sending = within(screen.getByRole('region', { name: t.delivery.sending }));
  sending.getByText('Our trip');
  expect(sending.getAllByRole('progressbar')).toHaveLength(2);
  begun.resolve({ ok: false, error: { code: 'NOT_READY', message: 'No room' } });
  await waitFor(() => expect(field.value).toBe('Our trip'));
  expect(screen.queryByRole('region', { name: t.delivery.sending })).toBeNull();
  expect(screen.getByRole('list', { name: t.files.toSend }).children).toHaveLength(2);
});

test('a reduced picture is made before the tap on Send, and not again', async () => {
  const widths: number[] = [];
  vi.stubGlobal('createImageBitmap', async () => ({
    width: 4000,
    height: 3000,
    close: () => undefined,
  }));
  vi.stubGlobal('OffscreenCanvas', function Canvas(width: number) {
    // A single pixel only tests the encoder.
    if (width > 1 && width < 4000) widths.push(width);
    const convertToBlob = async () => new Blob(['small'], { type: 'image/webp' });
    return { convertToBlob, getContext: () => ({ drawImage: () => undefined }) };
  });
  const { fake, show } = onPhone([''], OPAQUE, { mailbox: MAILBOX });
  const sendFile = vi.fn(async () => ok('message'));
  Object.assign(fake.bridge, { sendFile });
  show();
  await attach([new File([webpOfSize(4000, 3000, 100) as BlobPart], 'lake.webp')]);
  await waitFor(() => expect(widths).toEqual([256, 1024]));
  send();
  await waitFor(() =>
    expect(sendFile.mock.calls).toMatchObject([[{ reducedPicture: latin1Bytes('small') }]]),
  );
  expect(widths).toEqual([256, 1024]);
});
