/** The entry points of the device dialogs, which are loaded when one is first shown. */
import { lazy, useEffect, useEffectEvent } from 'react';
import { useActions, useChat } from '../../store/store-context.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';

const DevicesDialog = lazy(async () => ({
  default: (await import('./devices-dialog.tsx')).DevicesDialog,
}));
const LinkDialog = lazy(async () => ({ default: (await import('./link-dialog.tsx')).LinkDialog }));

/**
 * Renders the open device dialog. One also opens unprompted when a device link is opened on this device, and when another device has
 * used this device's link.
 */
export function DeviceDialogs() {
  const { endLinking, openDialog } = useActions();
  const kind = useChat(({ dialog }) => dialog?.kind);
  const returnTo = useChat(({ dialog }) =>
    dialog?.kind === 'devices' ? dialog.returnTo : undefined,
  );
  const awaitsConfirmation = useChat(({ app }) => app.devices?.initiator?.kind === 'asking');
  const hasRequest = useChat(({ app }) => (app.devices?.responder ?? null) !== null);
  const show = useEffectEvent(() => {
    if (kind !== 'devices') openDialog({ kind: 'devices' });
  });
  useEffect(() => {
    if (awaitsConfirmation) show();
  }, [awaitsConfirmation]);
  const close = (): void => openDialog(returnTo === undefined ? null : { kind: returnTo });
  const hasOffer = useChat(({ app }) => (app.devices?.initiator ?? null) !== null);
  const onOfferEnded = useEffectEvent(() => {
    if (returnTo !== undefined) close();
  });
  useEffect(() => {
    if (!hasOffer) onOfferEnded();
  }, [hasOffer]);
  const cancel = (): void => {
    if (hasRequest) void endLinking();
    close();
  };
  return (
    <OnDemand onClose={cancel}>
      {kind === 'devices' && <DevicesDialog onClose={close} />}
      {(hasRequest || kind === 'link-device') && <LinkDialog onClose={close} />}
    </OnDemand>
  );
}
