/** The head of a program's message: its name, the mark that no member's name can have, and the member through whose peer it came. */
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { authorName } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';

export function ProgramName(props: { readonly name: string; readonly member: PersonKey }) {
  const member = useChat(({ status }) => authorName(status, props.member));
  return (
    <>
      {props.name !== '' && <bdi className="program-name truncate">{sanitizeLine(props.name)}</bdi>}
      <span className="program-mark">{t.message.program.mark}</span>
      <span className="program-via truncate">{t.message.program.via(member)}</span>
    </>
  );
}
