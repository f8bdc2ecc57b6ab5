/** The button of a request whose answer the screen waits for. It is busy until then, and a refusal becomes the window's warning. */
import { type ComponentProps, useState } from 'react';
import type { Result } from '../../../shared/util/result.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../button.tsx';

type RequestButtonProps = Omit<ComponentProps<typeof Button>, 'onClick'> & {
  readonly request: () => Promise<Result<unknown, { readonly message: string }> | null>;
};

export function RequestButton({ request, ...rest }: RequestButtonProps) {
  const { showWarning } = useActions();
  const [isBusy, setBusy] = useState(false);

  async function send(): Promise<void> {
    if (isBusy) return;
    setBusy(true);
    const answer = await request();
    setBusy(false);
    if (answer?.ok === false) showWarning(answer.error.message);
  }

  return <Button {...rest} aria-disabled={isBusy} onClick={() => void send()} />;
}
