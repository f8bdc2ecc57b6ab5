/**
 * Suggests an always-on computer for groups whose members are rarely online together. Shown when a
 * message needs an offline member, and never again after a click.
 */
import { Plug } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useSettings } from '../../hooks/use-settings.ts';
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import { aloneReasonOf } from '../../store/alone.ts';
import { isOnlyHere } from '../../store/conversation/rows.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ComposerHint } from '../composer/composer-hint.tsx';
import { Banner } from '../../ui/banner.tsx';
import { isReachAsked } from '../reach/reach-question.tsx';

export function AlwaysOnPrompt({ health }: { readonly health: GroupHealth | null }) {
  const { openDialog } = useActions();
  const [settings, choose] = useSettings();
  const hasUnsent = useChat((state) =>
    state.conversation.pending.some((message) => isOnlyHere(state, message)),
  );
  const hasMailbox = useChat((state) => usesMailbox(state.status) || isReachAsked(state));
  // An always-on computer does not help a user who is in another network.
  const isAway =
    health?.kind === 'alone' && ['away', 'local'].includes(aloneReasonOf(health.status));
  const isUseful = settings.alwaysOn === null && isAway && hasUnsent && !hasMailbox;
  const { runsInBackground } = useCapabilities();
  if (!isUseful || !runsInBackground) return null;
  const dismiss = () => choose({ alwaysOn: false });
  return (
    <Banner kind="always-on">
      <ComposerHint Icon={Plug} onClose={dismiss}>
        {t.alwaysOn.offer}{' '}
        <Button
          look="link"
          onClick={() => {
            dismiss();
            openDialog({ kind: 'always-on' });
          }}
        >
          {t.alwaysOn.explain}
        </Button>
      </ComposerHint>
    </Banner>
  );
}
