/** Beside the link of a new club server's first admin: offers to move a club there that has lost its server. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';

export function MoveOffer({ link, server }: { readonly link: string; readonly server: string }) {
  const { moveClub, selectGroup } = useActions();
  const { isBusy, problem, run } = useCommand();
  const clubs = useChat(({ app }) => app.groups).filter(({ clubMove }) => clubMove !== undefined);
  if (clubs.length === 0) return null;
  const move = (club: GroupRef): void =>
    void run(
      () => moveClub({ club, link }),
      () => void selectGroup({ group: club }),
    );
  return (
    <section className="start-form start-move">
      <p>{t.club.move.offer(server)}</p>
      {clubs.map(({ name, ref }) => (
        <Button
          key={ref}
          look="primary"
          className="start-go"
          aria-disabled={isBusy}
          onClick={() => move(ref)}
        >
          <span className="truncate">{t.club.move.button(sanitizeLine(name))}</span>
        </Button>
      ))}
      {problem !== null && (
        <p className="field-error" role="alert">
          {problem}
        </p>
      )}
      <p>{t.club.move.orNew}</p>
    </section>
  );
}
