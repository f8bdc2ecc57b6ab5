/** Asks for the time at which to remind of a message. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { type MessageId, TIME_MAX } from '../../../shared/model.ts';
import { ownZone, wallTimeOf } from '../../../shared/util/zones.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { useRemind } from './bookmark.tsx';
import { reminderTimeOf } from './reminder-times.ts';

export function ReminderDialog(props: {
  readonly message: MessageId;
  readonly onClose: () => void;
}) {
  const { message, onClose } = props;
  const remind = useRemind(message);
  const stored = useChat(({ reminders }) => reminders[message]);
  const [typed, setTyped] = useState(() =>
    typedFormOf(stored ?? reminderTimeOf('tomorrow', Date.now())),
  );
  const [isWrong, setWrong] = useState(false);
  const { host } = useCapabilities();
  const texts = t.bookmarks.remind;

  function save(): void {
    const at = Date.parse(typed);
    if (!(at > Date.now() && at <= TIME_MAX)) return setWrong(true);
    void remind(at);
    onClose();
  }

  return (
    <Dialog title={texts.title} onClose={onClose}>
      <form
        className="dialog-form"
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          save();
        }}
      >
        <Field
          type="datetime-local"
          label={texts.when}
          hint={host === 'desktop' ? texts.hint : texts.hintInPage}
          error={isWrong && texts.past}
          value={typed}
          onChange={(next) => {
            setTyped(next);
            setWrong(false);
          }}
        />
        <div className="dialog-actions">
          <Button onClick={onClose}>{t.common.cancel}</Button>
          <Button type="submit" look="primary">
            {t.common.save}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

function typedFormOf(at: number): string {
  return new Date(wallTimeOf(at, ownZone())).toISOString().slice(0, 16);
}
