/** Tests that link previews are opt-in, and attached only to the URL that is sent. */
import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import type { LinkPreviewData } from '../../../shared/ipc/contract.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { renderApp } from '../../testing/render-app.tsx';
import { appView, conversationOf, settings, snapshot, textRow } from '../../testing/samples.ts';

afterEach(cleanup);

const picture = new Uint8Array(0);
const address = 'https://cabins.example/lake';

/** Renders the app with link previews on or off. The test decides when a site responds. */
async function open(linkPreviews = true) {
  const fake = createFakeBridge({
    app: appView({ settings: settings({ linkPreviews }) }),
    snapshot: snapshot({ conversation: conversationOf([textRow(1)]) }),
  });
  const sites = new Map<string, (preview: LinkPreviewData | null) => void>();
  const getLinkPreview = ({ url }: { readonly url: string }): Promise<LinkPreviewData | null> =>
    new Promise((resolve) => {
      sites.set(url, resolve);
    });
  renderApp({ ...fake, bridge: { ...fake.bridge, getLinkPreview } });
  const field = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: 'Message' });
  return {
    write: (value: string) => fireEvent.change(field, { target: { value } }),
    send: () => fireEvent.keyDown(field, { key: 'Enter' }),
    answer: (url: string, title: string | null) =>
      act(async () => sites.get(url)?.(title === null ? null : { title, site: '', picture })),
    asked: () => [...sites.keys()],
    added: () =>
      fake.requests.filter(({ name }) => name === 'addLinkPreview').map(({ args }) => args),
  };
}

const offer = (): HTMLElement | null => screen.queryByRole('button', { name: 'Add a preview' });
const card = (): HTMLElement | null => screen.queryByRole('group', { name: 'Preview to send' });

test('a preview is offered for an https URL, if enabled in the settings', async () => {
  const { asked, write } = await open();
  for (const text of ['cabins.example', 'http://cabins.example', `\`${address}\``, 'https://']) {
    write(text);
    expect(offer()).toBeNull();
  }
  write(`See ${address}.`);
  expect(offer()).not.toBeNull();
  expect(asked()).toEqual([]);
  cleanup();
  (await open(false)).write(address);
  expect(offer()).toBeNull();
});

test('a preview is shown before sending, and is sent with the text', async () => {
  const { added, answer, asked, send, write } = await open();
  write(`See ${address}`);
  await userEvent.click(offer() as HTMLElement);
  expect(asked()).toEqual([address]);
  expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Message' }));
  screen.getByText('Asking cabins.example…');
  await answer(address, 'Lake cabin');
  expect(card()?.textContent).toContain('Lake cabin');
  send();
  const preview = { address, title: 'Lake cabin', site: '', picture };
  await waitFor(() => expect(added()).toEqual([{ group: 'here', message: 'message', preview }]));
  expect(card()).toBeNull();
});

test('a preview is not sent if the user removes it or changes the URL', async () => {
  const { added, answer, send, write } = await open();
  const other = `${address}/map`;
  write(address);
  await userEvent.click(offer() as HTMLElement);
  await answer(address, 'Lake cabin');
  await userEvent.click(screen.getByRole('button', { name: 'Send no preview' }));
  expect([card(), offer()]).toEqual([null, expect.anything()]);
  await userEvent.click(offer() as HTMLElement);
  write(other);
  await answer(address, 'Lake cabin');
  expect([card(), offer()]).toEqual([null, expect.anything()]);
  await userEvent.click(offer() as HTMLElement);
  await answer(other, null);
  screen.getByText('There is no preview of this page at cabins.example.');
  send();
  await waitFor(() => expect(offer()).toBeNull());
  expect(added()).toEqual([]);
});
