/** The inviter's first messages in a direct chat that the user has accepted, shown until the chat opens. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { groupTitle } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { TextWithSpoilers } from '../../text/spoiler.tsx';

/** Whether a group is a direct chat that the user has accepted, and that has not opened yet. */
export function useIsAcceptedChat(ref: GroupRef | undefined): boolean {
  return useChat(({ app }) => app.direct?.firstTexts.some(({ group }) => group === ref) === true);
}

export function FirstTexts() {
  const name = useChat(groupTitle);
  const texts = useChat(
    ({ app }) => app.direct?.firstTexts.find(({ group }) => group === app.selected)?.texts,
  );
  if (texts === undefined || texts.length === 0) return null;
  return (
    <ul className="first-texts" aria-label={t.direct.firstTexts(name)}>
      {texts.map((text, index) => (
        <li key={`${index} ${text}`} className="text" dir="auto">
          <TextWithSpoilers text={text} />
        </li>
      ))}
    </ul>
  );
}
