/** The app-wide settings: tabs, or in touch mode a list that leads to pages. Each change applies immediately. */
import { Tabs } from '@base-ui/react/tabs';
import { HardDrive, MessageCircle, Settings as Gear, Wrench } from 'lucide-react';
import { use, useState } from 'react';
import { LANGUAGE_CHOICES, LANGUAGES, t } from '../../../shared/i18n/texts.ts';
import { type Settings, TEXT_SIZES, type Theme } from '../../../shared/ipc/contract.ts';
import { DEFAULT_LEAD_HOURS, LEAD_HOURS } from '../../../shared/reminders.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useSettings } from '../../hooks/use-settings.ts';
import type { SettingsPage } from '../../store/chat-state.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ListButton } from '../../ui/menu/list-button.tsx';
import { Section } from '../../ui/section.tsx';
import { Select } from '../../ui/select.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useBackGesture } from '../../ui/touch/back-stack.ts';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { DiskUsageSection } from '../files/disk-usage.tsx';
import { BackupSection } from '../recovery/backup-section.tsx';
import { MissingNotificationPermission } from './notification-permission.ts';
import { ProfileRow } from './profile-row.tsx';
import { OwnWordsField, QuietHoursFields } from './ring-choices.tsx';
import { SettingToggle } from './setting-toggle.tsx';
import { SiteField } from './site-field.tsx';
import { StayingOnline } from './staying-online.tsx';
import './settings-dialog.css';

const NOTIFICATIONS: readonly Settings['notifications'][] = ['all', 'calls', 'off'];

const THEMES: readonly Theme[] = ['system', 'light', 'dark'];

const PAGES = [
  { page: 'general', Icon: Gear, Content: GeneralPage },
  { page: 'chats', Icon: MessageCircle, Content: ChatsPage },
  { page: 'data', Icon: HardDrive, Content: DataPage },
  { page: 'advanced', Icon: Wrench, Content: AdvancedPage },
] as const;

export function SettingsDialog(props: {
  readonly page?: SettingsPage;
  readonly onClose: () => void;
}) {
  const [chosen, setChosen] = useState(props.page);
  const showList = (): void => setChosen(undefined);
  const isTouch = useIsTouch();
  useBackGesture(isTouch && chosen !== undefined, showList);
  const { pages, title } = t.settings;
  if (isTouch) {
    const shown = PAGES.find(({ page }) => page === chosen);
    return (
      <Dialog
        title={shown ? pages[shown.page] : title}
        onBack={shown && showList}
        onClose={props.onClose}
      >
        {shown ? (
          <shown.Content />
        ) : (
          <div>
            <ProfileRow />
            {PAGES.map(({ Icon, page }) => (
              <ListButton
                key={page}
                Icon={Icon}
                label={pages[page]}
                onClick={() => setChosen(page)}
              />
            ))}
          </div>
        )}
      </Dialog>
    );
  }
  return (
    <Dialog title={title} onClose={props.onClose}>
      <Tabs.Root className="settings" defaultValue={props.page ?? 'general'}>
        <Tabs.List className="dialog-tabs" aria-label={title} activateOnFocus>
          {PAGES.map(({ page }) => (
            <Tabs.Tab key={page} className="tab" value={page}>
              {pages[page]}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        {PAGES.map(({ Content, page }) => (
          <Tabs.Panel key={page} className="settings" value={page}>
            {page === 'general' && <ProfileRow />}
            <Content />
          </Tabs.Panel>
        ))}
      </Tabs.Root>
    </Dialog>
  );
}

function GeneralPage() {
  const [settings, choose] = useSettings();
  const capabilities = useCapabilities();
  return (
    <>
      <Section title={t.settings.appearance}>
        <Select
          label={t.settings.theme}
          choices={THEMES}
          describe={(theme) => t.settings.themes[theme]}
          chosen={settings.theme}
          onChoose={(theme) => choose({ theme })}
        />
        {capabilities.setsSpellingAndZoom && (
          <Select
            label={t.settings.textSize}
            chosen={settings.textSize}
            choices={TEXT_SIZES}
            describe={(size) => `${size} %`}
            onChoose={(textSize) => choose({ textSize })}
          />
        )}

        <Select
          label={t.settings.language}
          chosen={settings.language}
          choices={LANGUAGE_CHOICES}
          describe={(choice) =>
            choice === 'system' ? t.settings.systemLanguage : LANGUAGES[choice]
          }
          onChoose={(language) => choose({ language })}
        />
      </Section>
      {capabilities.notifies && (
        <Section title={t.settings.notifications}>
          <NotificationChoices />
        </Section>
      )}
    </>
  );
}

function ChatsPage() {
  const { fetchesLinkPreviews, setsSpellingAndZoom } = useCapabilities();
  const texts = t.settings;
  return (
    <>
      <Section title={texts.others}>
        <SettingToggle name="typingIndicators" label={texts.typingIndicators} />
        <SettingToggle name="readReceipts" label={texts.readReceipts} hint={texts.showHint} />
      </Section>
      {(setsSpellingAndZoom || fetchesLinkPreviews) && (
        <Section title={texts.writing}>
          <SettingToggle name="spelling" label={texts.spelling} />
          <SettingToggle
            name="linkPreviews"
            label={texts.linkPreviews}
            hint={texts.linkPreviewsHint}
          />
        </Section>
      )}
      <DiskUsageSection />
    </>
  );
}

function DataPage() {
  const { openDialog } = useActions();
  return (
    <>
      <Section title={t.devices.title}>
        <p className="field-hint">{t.devices.about}</p>
        <Button onClick={() => openDialog({ kind: 'devices' })}>{t.devices.open}</Button>
      </Section>
      <BackupSection />
    </>
  );
}

function AdvancedPage() {
  const { discovers, runsInBackground } = useCapabilities();
  const texts = t.settings;
  return (
    <>
      {runsInBackground && <StayingOnline />}
      {discovers && (
        <Section title={texts.computer}>
          <SettingToggle name="nearby" label={texts.nearby} hint={texts.nearbyHint} />
          <SettingToggle
            name="inviteRequests"
            label={texts.inviteRequests}
            hint={texts.inviteRequestsHint}
          />
          <SiteField />
        </Section>
      )}
      <Section title={t.protocolPanel.title}>
        {useIsTouch() && (
          <SettingToggle
            name="showsProtocol"
            label={t.touch.showDetails}
            hint={t.touch.showDetailsHint}
          />
        )}
        <SettingToggle
          name="shareProtocol"
          label={texts.shareProtocol}
          hint={texts.shareProtocolHint}
        />
      </Section>
    </>
  );
}

function NotificationChoices() {
  const [settings, choose] = useSettings();
  const missing = use(MissingNotificationPermission);
  const hasFailed = useAsyncValue(useActions().hasNotificationFailed) === true;
  if (missing !== null) {
    const { action, body } = missing;
    return (
      <>
        <p className="field-hint">{body}</p>
        {action !== null && <Button onClick={action.run}>{action.label}</Button>}
      </>
    );
  }
  return (
    <>
      <Select
        label={t.settings.notifyOf}
        choices={NOTIFICATIONS}
        describe={(level) => t.settings.notify[level]}
        chosen={settings.notifications}
        onChoose={(notifications) => choose({ notifications })}
      />
      <ToggleField
        checked={settings.notificationPreviews}
        disabled={settings.notifications === 'off'}
        onChange={(notificationPreviews) => choose({ notificationPreviews })}
        label={t.settings.previews}
      />
      <Select
        label={t.events.reminder.label}
        choices={LEAD_HOURS}
        describe={(hours) => t.events.reminder.lead[hours]}
        chosen={settings.reminderLead ?? DEFAULT_LEAD_HOURS}
        onChoose={(reminderLead) => choose({ reminderLead })}
      />
      <OwnWordsField />
      <QuietHoursFields />
      {hasFailed && settings.notifications !== 'off' && (
        <p className="field-hint">{t.settings.notificationFailed}</p>
      )}
    </>
  );
}
