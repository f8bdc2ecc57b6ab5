/** What the terminal's `/status` and `/peers` print. It opens over any panel, also on a phone and in a chat of two. */
import { t } from '../../../shared/i18n/texts.ts';
import { describeGroupHealth } from '../../store/group-health.ts';
import { useChat } from '../../store/store-context.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { OwnStatus } from './own-status.tsx';
import { ProtocolPanel } from './protocol-panel.tsx';

export function StatusDialog({ onClose }: { readonly onClose: () => void }) {
  const status = useChat((state) => state.status);
  return (
    <Dialog title={t.commands.status} onClose={onClose}>
      {status !== null && <OwnStatus health={describeGroupHealth(status)} />}
      <ProtocolPanel />
    </Dialog>
  );
}
