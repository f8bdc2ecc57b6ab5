/** Beside the link of a new club server's first admin: offers to move a club there that has lost its server. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

export function MoveOffer({ link, server }: { readonly link: string; readonly server: string }) {
  const { moveClub, selectGroup } = useActions();
  const [chosen, setChosen] = useState<GroupRef | null>(null);
  const clubs = useChat(({ app }) => app.groups).filter(({ clubMove }) => clubMove !== undefined);
  if (clubs.length === 0) return null;
  // The question disappears if the old server answers meanwhile.
  const club = clubs.find(({ ref }) => ref === chosen);
  async function move(group: GroupRef): ReturnType<typeof moveClub> {
    const moved = await moveClub({ club: group, link });
    if (moved.ok) void selectGroup({ group });
    return moved;
  }
  return (
    <section className="start-form start-move">
      <p>{t.club.move.offer(server)}</p>
      {clubs.map(({ name, ref }) => (
        <Button key={ref} look="primary" className="start-go" onClick={() => setChosen(ref)}>
          <span className="truncate">{t.club.move.button(sanitizeLine(name))}</span>
        </Button>
      ))}
      {club !== undefined && (
        <ConfirmDialog
          title={t.club.move.question(sanitizeLine(club.name))}
          label={t.club.move.confirm}
          isDestructive
          onConfirm={() => move(club.ref)}
          onClose={() => setChosen(null)}
        >
          <p>{t.club.move.trust(server)}</p>
          <p>{t.club.move.noWayBack}</p>
        </ConfirmDialog>
      )}
      <p>{t.club.move.orNew}</p>
    </section>
  );
}
