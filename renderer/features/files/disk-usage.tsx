/** Disk usage and quota for the files of all groups. */
import { useEffect, useState } from 'react';
import { FILE_QUOTAS_GB, type FileUsage, type Settings } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Select } from '../../ui/select.tsx';

export function DiskUsageSection(props: {
  readonly settings: Settings;
  readonly choose: (part: Partial<Settings>) => void;
}) {
  const { choose, settings } = props;
  const room = useFileRoom(settings.fileRoom);
  const texts = t.settings.files;
  return (
    <fieldset className="settings-part">
      <legend className="section-title">{texts.title}</legend>
      <div className="settings-choice">
        <Select
          label={texts.room}
          chosen={settings.fileRoom}
          choices={FILE_QUOTAS_GB}
          describe={(size) => t.files.size(size * 1e9)}
          onChoose={(fileRoom) => choose({ fileRoom })}
        />
      </div>
      {room !== null && (
        <p className="field-hint" role="status">
          {room.isFull ? texts.full(room.bytes) : texts.taken(room.bytes)}
        </p>
      )}
    </fieldset>
  );
}

/** Reloads when files are added or removed, and when the quota changes. */
function useFileRoom(limit: number): FileUsage | null {
  const { getDiskUsage } = useActions();
  const files = useChat((state) => state.files);
  const [room, setRoom] = useState<FileUsage | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void getDiskUsage().then((answer) => {
      if (isCurrent) setRoom(answer);
    });
    return () => {
      isCurrent = false;
    };
  }, [files, getDiskUsage, limit]);
  return room;
}
