/** LAN discovery: the start card's list of nearby groups, and the notice for incoming invite requests. */
import { Radio, UserPlus } from 'lucide-react';
import { createPortal } from 'react-dom';
import type { FormError, NearbyView } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { groupTitle } from '../../store/selectors.ts';
import { Button } from '../../ui/button.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useTopDialog } from '../../ui/top-dialog.ts';
import { PrivacyHint } from './privacy-hint.tsx';
import { Banner } from '../../ui/banner.tsx';
import './nearby.css';

/** Lists the groups that a member has made discoverable. A click requests to join under the name in the form. */
export function NearbyGroups(props: {
  readonly name: string;
  /** Called if the name is empty: members could not tell who is asking. */
  readonly onRefuse: (error: FormError) => void;
  /** Enter in the surrounding form sends the request if exactly one group is listed. */
  readonly submitsOnEnter?: boolean;
}) {
  const name = props.name.trim();
  const { askToJoinNearby, searchNearby } = useActions();
  const { outgoingRequest, groups, search } = useChat((state) => state.app.nearby);
  if (outgoingRequest !== null)
    return (
      <InviteRequestStatus
        request={outgoingRequest}
        onEnd={() => void askToJoinNearby({ id: null, name })}
      />
    );
  if (groups.length === 0) {
    if (search === null) return null;
    if (search === 'running') {
      return (
        <p className="nearby" role="status">
          {t.nearby.nobody}
        </p>
      );
    }
    return (
      <Button
        look="quiet"
        className="start-door nearby-search"
        onClick={() => void searchNearby({})}
      >
        <Radio size={18} aria-hidden />
        {t.nearby.search}
      </Button>
    );
  }
  const isDefault = props.submitsOnEnter === true && groups.length === 1;
  return (
    <section className="nearby" aria-label={t.nearby.title}>
      <h2 className="section-title">{t.nearby.title}</h2>
      <ul>
        {groups.map((group) => (
          <li key={group.id}>
            <Radio size={18} aria-hidden />
            <bdi>{group.name}</bdi>
            <Button
              type={isDefault ? 'submit' : 'button'}
              look={isDefault ? 'primary' : 'plain'}
              onClick={() => {
                if (name !== '') void askToJoinNearby({ id: group.id, name });
                else
                  props.onRefuse({ field: 'name', code: 'INVALID', message: t.nearby.nameFirst });
              }}
            >
              {t.nearby.ask}
            </Button>
          </li>
        ))}
      </ul>
      <PrivacyHint words={t.nearby.elsewhere} />
    </section>
  );
}

function InviteRequestStatus(props: {
  readonly request: NonNullable<NearbyView['outgoingRequest']>;
  readonly onEnd: () => void;
}) {
  const { request, onEnd } = props;
  return (
    <div className="nearby nearby-asked" role="status">
      <p>
        <strong>{request.name}</strong> {t.nearby[request.state]}
      </p>
      {request.state === 'waiting' && request.number !== '' && (
        <p>
          {t.nearby.sameNumber} <strong className="nearby-number">{request.number}</strong>
        </p>
      )}
      <Button look={request.state === 'waiting' ? 'quiet' : 'plain'} onClick={onEnd}>
        {request.state === 'waiting' ? t.common.cancel : t.common.close}
      </Button>
    </div>
  );
}

/** Makes the selected group discoverable on the LAN for a limited time, so that others can request to join. */
export function DiscoverableToggle() {
  const { advertiseNearby } = useActions();
  const { nearby, selected, settings } = useChat((state) => state.app);
  const title = useChat(groupTitle);
  const isShown = nearby.advertised.some(({ group }) => group === selected);
  return (
    <ToggleField
      label={t.nearby.visible}
      hint={settings.nearby ? t.nearby.visibleHint(title) : t.nearby.visibleOff}
      checked={isShown}
      disabled={!settings.nearby}
      onChange={(isOn) => void advertiseNearby({ isOn })}
    />
  );
}

/**
 * Notice for an incoming invite request. It renders inside the topmost modal dialog, since everything outside is inert.
 */
export function InviteRequestNotice() {
  const { answerInviteRequest } = useActions();
  const request = useChat((state) => state.app.nearby.incomingRequest);
  const groups = useChat((state) => state.app.groups);
  const dialog = useTopDialog();
  if (request === null) return null;
  const group = groups.find(({ ref }) => ref === request.group)?.name ?? '';
  const name = request.name.trim() || t.common.somebody;
  const answer = (isAccepted: boolean): void => {
    // The focused button is about to unmount.
    dialog?.focus();
    void answerInviteRequest({ request: request.id, isAccepted });
  };
  const notice = (
    <div className="notice notice-prompt" role="alert">
      <UserPlus size={20} aria-hidden />
      <p>
        <strong>{t.nearby.wantsIn(name, group)}</strong> {t.nearby.compare}
      </p>
      <strong className="request-number">{request.number}</strong>
      <Button look="primary" onClick={() => answer(true)}>
        {t.nearby.letIn}
      </Button>
      <Button onClick={() => answer(false)}>{t.nearby.no}</Button>
    </div>
  );
  return (
    <Banner kind="invite-request">{dialog === null ? notice : createPortal(notice, dialog)}</Banner>
  );
}
