/** The invite dialog's parts for joining by address: this peer's address and a one-time code. */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { JoinCode } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ResponseTo } from '../../../shared/ipc/requests.ts';
import { needsAdminsYes } from '../../../shared/persons.ts';
import { ownAddresses } from '../../store/role.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { addressScopeOf } from '../../text/address-scope.ts';
import { Button } from '../../ui/button.tsx';
import { CopyAddressButton } from './copy-address-button.tsx';
import { OtherAddresses } from './other-addresses.tsx';
import './join-code.css';

const SECOND_MS = 1_000;
const MINUTE_MS = 60 * SECOND_MS;

/**
 * One code for as long as the dialog is open. Reopening the group ends its codes, so `listener` has to change with each reopening, and
 * be null meanwhile.
 */
export function useJoinCode(listener: string | null) {
  const { makeJoinCode } = useActions();
  const [made, setMade] = useState<ResponseTo<'makeJoinCode'> | null>(null);
  const make = useCallback(async () => setMade(await makeJoinCode()), [makeJoinCode]);
  const madeFor = useRef<string>(null);
  useEffect(() => {
    if (listener === null || listener === madeFor.current) return;
    madeFor.current = listener;
    setMade(null);
    void make();
  }, [listener, make]);
  return { made, make };
}

export function JoinCodeSection({ made, make }: ReturnType<typeof useJoinCode>) {
  return (
    <div className="join-code">
      {made === null && <p className="field-hint">{t.code.making}</p>}
      {made?.ok === false && <p role="alert">{made.error.message}</p>}
      {made?.ok === true && (
        <CodeDisplay key={made.value.key} code={made.value} onAnother={() => void make()} />
      )}
    </div>
  );
}

export function AddressToType() {
  const takesRequests = useChat(({ app }) => app.settings.inviteRequests);
  const status = useChat((state) => state.status);
  const [address, ...others] = status === null ? [] : ownAddresses(status);
  if (address === undefined) return null;
  const asking = t.code.asking(addressScopeOf([address]), needsAdminsYes(status));
  return (
    <div className="join-code">
      <dl className="to-read join-address">
        <dt>{takesRequests ? asking : t.code.address}</dt>
        <dd className="mono">
          {address}
          <CopyAddressButton address={address} />
        </dd>
      </dl>
      <OtherAddresses addresses={others} />
    </div>
  );
}

function CodeDisplay({
  code,
  onAnother,
}: {
  readonly code: JoinCode;
  readonly onAnother: () => void;
}) {
  const left = useTimeLeft(code.until);
  const needsAdmin = useChat(({ status }) => needsAdminsYes(status));
  const usedBy = useChat(({ status }) => {
    const member = status?.members.find(({ invitedWith }) => invitedWith === code.key);
    return member === undefined ? null : authorName(status, member.key);
  });
  if (usedBy !== null || left <= 0) {
    return (
      <div className="join-code-spent">
        <p role="status">{usedBy === null ? t.code.over : t.code.used(usedBy)}</p>
        <Button onClick={onAnother}>{t.code.another}</Button>
      </div>
    );
  }
  return (
    <>
      <dl className="to-read">
        <dt>{needsAdmin ? t.code.codeAsking : t.code.code}</dt>
        <dd className="mono">{code.code}</dd>
      </dl>
      <p className="field-hint">{t.code.terms(Math.ceil(left / MINUTE_MS))}</p>
    </>
  );
}

/** Milliseconds left until a time, updated every second. */
function useTimeLeft(until: number): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), SECOND_MS);
    return () => clearInterval(timer);
  }, []);
  return until - now;
}
