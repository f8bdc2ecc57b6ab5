/** The app-wide settings dialog. Each change applies immediately. */
import { use } from 'react';
import { LANGUAGE_CHOICES, LANGUAGES, t } from '../../../shared/i18n/texts.ts';
import { type Settings, TEXT_SIZES, type Theme } from '../../../shared/ipc/contract.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useSettings } from '../../hooks/use-settings.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Select } from '../../ui/select.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { MailboxSection } from '../mailbox/mailbox-section.tsx';
import { DiskUsageSection } from '../files/disk-usage.tsx';
import { InternetJoinToggle } from './internet-join-toggle.tsx';
import { BrowsersToggle } from '../people/browsers-toggle.tsx';
import { BackupSection } from '../recovery/backup-section.tsx';
import { MissingNotificationPermission } from './notification-permission.ts';
import { SettingToggle } from './setting-toggle.tsx';
import { SiteField } from './site-field.tsx';
import { StayingOnline } from './staying-online.tsx';
import { DevicesSettingsSection } from '../devices/device-dialogs.tsx';
import './settings-dialog.css';

const NOTIFICATIONS: readonly Settings['notifications'][] = ['all', 'calls', 'off'];

const THEMES: readonly Theme[] = ['system', 'light', 'dark'];

export function SettingsDialog({ onClose }: { readonly onClose: () => void }) {
  const [settings, choose] = useSettings();
  const hasGroup = useChat((state) => state.status !== null);
  const capabilities = useCapabilities();
  return (
    <Dialog title={t.settings.title} onClose={onClose}>
      <fieldset className="settings-part">
        <legend className="section-title">{t.settings.appearance}</legend>
        <Segments
          name="theme"
          choices={THEMES}
          labels={t.settings.themes}
          chosen={settings.theme}
          onChoose={(theme) => choose({ theme })}
        />
        {capabilities.setsSpellingAndZoom && (
          <div className="settings-choice">
            <Select
              label={t.settings.textSize}
              chosen={settings.textSize}
              choices={TEXT_SIZES}
              describe={(size) => `${size} %`}
              onChoose={(textSize) => choose({ textSize })}
            />
          </div>
        )}
        <div className="settings-choice">
          <Select
            label={t.settings.language}
            chosen={settings.language}
            choices={LANGUAGE_CHOICES}
            describe={(choice) =>
              choice === 'system' ? t.settings.systemLanguage : LANGUAGES[choice]
            }
            onChoose={(language) => choose({ language })}
          />
        </div>
      </fieldset>
      <DevicesSettingsSection />
      <BackupSection />
      {capabilities.notifies && (
        <fieldset className="settings-part">
          <legend className="section-title">{t.settings.notifications}</legend>
          <NotificationChoices />
        </fieldset>
      )}
      <fieldset className="settings-part">
        <legend className="section-title">{t.settings.others}</legend>
        <SettingToggle name="typingIndicators" label={t.settings.typingIndicators} />
        <SettingToggle
          name="readReceipts"
          label={t.settings.readReceipts}
          hint={t.settings.showHint}
        />
      </fieldset>
      {(capabilities.setsSpellingAndZoom || capabilities.fetchesLinkPreviews) && (
        <fieldset className="settings-part">
          <legend className="section-title">{t.settings.writing}</legend>
          <SettingToggle name="spelling" label={t.settings.spelling} />
          <SettingToggle
            name="linkPreviews"
            label={t.settings.linkPreviews}
            hint={t.settings.linkPreviewsHint}
          />
        </fieldset>
      )}
      {capabilities.runsInBackground && <StayingOnline />}
      {capabilities.discovers && (
        <fieldset className="settings-part">
          <legend className="section-title">{t.settings.computer}</legend>
          <SettingToggle name="nearby" label={t.settings.nearby} hint={t.settings.nearbyHint} />
          <SettingToggle
            name="inviteRequests"
            label={t.settings.inviteRequests}
            hint={t.settings.inviteRequestsHint}
          />
          <SiteField />
        </fieldset>
      )}
      <DiskUsageSection />
      {hasGroup && capabilities.listens && (
        <fieldset className="settings-part">
          <legend className="section-title">{t.settings.group}</legend>
          <InternetJoinToggle />
          <BrowsersToggle />
        </fieldset>
      )}
      <TechnicalSettings />
    </Dialog>
  );
}

/** The technical settings. In touch mode they are collapsed, and include the protocol switch and the mailbox section. */
function TechnicalSettings() {
  const status = useChat((state) => state.status);
  const sharing = (
    <SettingToggle
      name="shareProtocol"
      label={t.settings.shareProtocol}
      hint={t.settings.shareProtocolHint}
    />
  );
  return useIsTouch() ? (
    <details className="settings-part settings-technical">
      <summary>{t.touch.technical}</summary>
      <SettingToggle
        name="showsProtocol"
        label={t.touch.showDetails}
        hint={t.touch.showDetailsHint}
      />
      {sharing}
      {status !== null && <MailboxSection status={status} />}
    </details>
  ) : (
    <fieldset className="settings-part">
      <legend className="section-title">{t.protocolPanel.title}</legend>
      {sharing}
    </fieldset>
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
      <Segments
        name="notifications"
        choices={NOTIFICATIONS}
        labels={t.settings.notify}
        chosen={settings.notifications}
        onChoose={(notifications) => choose({ notifications })}
      />
      <ToggleField
        checked={settings.notificationPreviews}
        disabled={settings.notifications === 'off'}
        onChange={(notificationPreviews) => choose({ notificationPreviews })}
        label={t.settings.previews}
      />
      {hasFailed && settings.notifications !== 'off' && (
        <p className="field-hint">{t.settings.notificationFailed}</p>
      )}
    </>
  );
}

/** A segmented control. */
function Segments<Choice extends string>(props: {
  readonly name: string;
  readonly choices: readonly Choice[];
  readonly labels: Readonly<Record<Choice, string>>;
  readonly chosen: Choice;
  readonly onChoose: (choice: Choice) => void;
}) {
  const { choices, chosen, name, onChoose, labels } = props;
  return (
    <div className="segments">
      {choices.map((choice) => (
        <label key={choice} className="segment">
          <input
            type="radio"
            name={name}
            checked={chosen === choice}
            onChange={() => onChoose(choice)}
          />
          {labels[choice]}
        </label>
      ))}
    </div>
  );
}
