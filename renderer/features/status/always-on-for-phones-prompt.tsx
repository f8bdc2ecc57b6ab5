/**
 * Offers always-on mode to the founder of a group in which phones rely on a computer to send push notifications for them. Shown
 * until it is answered.
 */
import { Plug } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import { firstDeviceOf } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { useSettings } from '../../hooks/use-settings.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ComposerHint } from '../composer/composer-hint.tsx';
import { Banner } from '../../ui/banner.tsx';

function isOffered({ app, status }: ChatState): boolean {
  if (app.settings.alwaysOn !== null || !app.capabilities.runsInBackground) return false;
  if (status?.mailbox?.phonesNeedComputer !== true || !usesMailbox(status)) return false;
  const self = status.members.find(({ key }) => key === firstDeviceOf(personKeyOf(status)));
  return self?.admin === true && self.invitedBy === undefined;
}

export function AlwaysOnForPhonesPrompt() {
  const [, choose] = useSettings();
  if (!useChat(isOffered)) return null;
  const answer = (alwaysOn: boolean): void => choose({ alwaysOn });
  return (
    <Banner kind="always-on">
      <ComposerHint Icon={Plug} onClose={() => answer(false)}>
        {t.alwaysOn.forPhones}{' '}
        <Button look="link" title={t.online.steps.always.hint} onClick={() => answer(true)}>
          {t.alwaysOn.accept}
        </Button>
      </ComposerHint>
    </Banner>
  );
}
