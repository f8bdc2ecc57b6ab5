/** The header's line about who leads. A chat of two has it only with the setting `showsProtocol`, like its status panel. */
import type { GroupHealth } from '../../store/group-health.ts';
import { describeRoleAndLeader } from '../../store/role.ts';
import { useChat } from '../../store/store-context.tsx';

export function LeadLine({ health }: { readonly health: GroupHealth | null }) {
  const isPlain = useChat(
    ({ app, status }) => status?.direct !== undefined && !app.settings.showsProtocol,
  );
  if (isPlain) return null;
  // Empty while the group opens, so that the title does not move.
  return <p className="header-role">{health !== null && describeRoleAndLeader(health)}</p>;
}
