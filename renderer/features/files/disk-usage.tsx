/** Disk usage and quota for the files of all groups. */
import { useCallback } from 'react';
import { FILE_QUOTAS_GB } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { useSettings } from '../../hooks/use-settings.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Section } from '../../ui/section.tsx';
import { Select } from '../../ui/select.tsx';

export function DiskUsageSection() {
  const [settings, choose] = useSettings();
  const { getDiskUsage } = useActions();
  const files = useChat((state) => state.files);
  // oxlint-disable-next-line react/exhaustive-deps -- Reloads when files are added or removed, and when the quota changes.
  const load = useCallback(() => getDiskUsage(), [files, getDiskUsage, settings.diskQuotaGb]);
  const usage = useAsyncValue(load);
  const texts = t.settings.files;
  return (
    <Section title={texts.title}>
      <Select
        label={texts.room}
        chosen={settings.diskQuotaGb}
        choices={FILE_QUOTAS_GB}
        describe={(size) => t.files.size(size * 1e9)}
        onChoose={(diskQuotaGb) => choose({ diskQuotaGb })}
      />

      {usage !== null && (
        <p className="field-hint" role="status">
          {usage.isFull ? texts.full(usage.bytes) : texts.taken(usage.bytes)}
        </p>
      )}
    </Section>
  );
}
