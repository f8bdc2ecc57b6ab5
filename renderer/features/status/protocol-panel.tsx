/** The “Under the hood” tab: this peer's protocol state in figures. */
import { Check, Copy, Eye } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { RemotePeerStatus } from '../../../shared/model.ts';
import { hasTypedIds } from '../../../shared/names.ts';
import { type QuorumView, statusQuorumOf } from '../../../shared/quorum-view.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useSettings } from '../../hooks/use-settings.ts';
import { nameOf, nameWithId } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { useShowsProtocolRows } from '../conversation/use-shows-protocol-rows.ts';
import { StatusRow } from './status-row.tsx';
import type { PeerStatus } from '../../../shared/status/peer.ts';

export function ProtocolPanel() {
  const status = useChat((state) => state.status);
  const { openInspector } = useActions();
  const { inspects } = useCapabilities();
  const isTouch = useIsTouch();
  if (status === null) return <p className="details-note">{t.cards.opening}</p>;
  return (
    <>
      <Facts status={status} />
      <HistoryFingerprint status={status} />
      {/* A diverged peer is part of no quorum, whichever voters return. */}
      {!status.diverged && <QuorumDots status={status} />}
      <Connections status={status} />
      {!isTouch && <ElectionRowsToggle />}
      {inspects && (
        <Button onClick={() => void openInspector({ message: null })}>
          <Eye size={16} aria-hidden />
          {t.protocolPanel.watch}
        </Button>
      )}
    </>
  );
}

function ElectionRowsToggle() {
  const [, choose] = useSettings();
  return (
    <ToggleField
      label={t.protocolPanel.showProtocol}
      hint={t.protocolPanel.showProtocolHint}
      checked={useShowsProtocolRows()}
      onChange={(isOn) => choose({ showsProtocol: isOn, hidesElections: !isOn })}
    />
  );
}

function Section(props: { readonly name: string; readonly children: ReactNode }) {
  return (
    <section className="details-part" aria-label={props.name}>
      <h2 className="section-title">{props.name}</h2>
      {props.children}
    </section>
  );
}

/** One dot per voter: online, offline, or offline and able to complete the quorum. */
function QuorumDots({ status }: { readonly status: PeerStatus }) {
  const quorum = statusQuorumOf(status);
  if (quorum.voters.length === 0) return null;
  const { anyOneOf, connected, couldHelp } = quorum;
  const words = {
    there: t.protocolPanel.isThere,
    needed: anyOneOf.length > 0 ? t.protocolPanel.isNeeded : t.protocolPanel.isOneNeeded,
    absent: t.protocolPanel.isAbsent,
  };
  return (
    <Section name={t.protocolPanel.quorum}>
      <ul className="dots">
        {quorum.voters.map((id) => {
          const state = connected.includes(id)
            ? 'there'
            : couldHelp.includes(id)
              ? 'needed'
              : 'absent';
          return (
            <li
              key={id}
              className="dot"
              data-state={state}
              title={`${nameWithId(status, id)} ${words[state]}`}
            >
              <bdi className="truncate">{nameOf(status, id)}</bdi>
              <span className="sr-only"> {words[state]}</span>
            </li>
          );
        })}
      </ul>
      <p className="details-note">
        {t.protocolPanel.connected(
          connected.length,
          quorum.voters.length,
          describeNeed(quorum, status),
        )}
      </p>
    </Section>
  );
}

function describeNeed({ voters, voterSets }: QuorumView, status: PeerStatus): string {
  if (voterSets.length > 1) return t.protocolPanel.neededOfBoth;
  const needed = Math.floor(voters.length / 2) + 1;
  if (voters.length % 2 === 1) return t.protocolPanel.needed(needed);
  return t.protocolPanel.neededOr(needed, needed - 1, nameWithId(status, Math.max(...voters)));
}

function Facts({ status }: { readonly status: PeerStatus }) {
  const [number, epochLeader] = status.epoch;
  return (
    <dl className="facts">
      {!hasTypedIds(status) && (
        <StatusRow name={t.protocolPanel.ownId}>
          <span className="mono">{status.id}</span>
        </StatusRow>
      )}
      <StatusRow name={t.protocolPanel.epoch}>
        <span className="mono" title={t.protocolPanel.ledBy(nameWithId(status, epochLeader))}>
          {t.count(number)}
        </span>
      </StatusRow>
      <StatusRow name={t.protocolPanel.lastNumber}>
        <span className="mono">{t.count(status.commit)}</span>
      </StatusRow>
      <StatusRow name={t.protocolPanel.messagesWaiting}>
        <span className="mono">{t.count(status.pendingCount)}</span>
      </StatusRow>
    </dl>
  );
}

/** Digits of the hash that are shown; 40 bits, enough for people to compare by voice. */
const SHORT_HASH = 10;

function HistoryFingerprint({ status }: { readonly status: PeerStatus }) {
  const { copyText } = useActions();
  const [copied, setCopied] = useState<string | null>(null);
  const text = `${status.hash} at #${status.commit}`;
  const lastHole = status.holes?.at(-1)?.[1];
  if (status.commit === 0) return null;
  return (
    <Section name={t.protocolPanel.fingerprint}>
      <div className="fingerprint">
        <p className="mono" title={status.hash}>
          <span className="fingerprint-hash">
            {inGroupsOfFive(status.hash.slice(0, SHORT_HASH))}
          </span>{' '}
          <span className="fingerprint-at">{t.protocolPanel.fingerprintAt(status.commit)}</span>
        </p>
        <IconButton
          Icon={copied === text ? Check : Copy}
          size={16}
          label={
            copied === text ? t.protocolPanel.fingerprintCopied : t.protocolPanel.copyFingerprint
          }
          title={t.common.copy}
          onClick={() => void copyText({ text }).then((isDone) => setCopied(isDone ? text : null))}
        />
      </div>
      <p className="details-note">
        {lastHole === undefined
          ? t.protocolPanel.fingerprintHint
          : t.protocolPanel.fingerprintBehindHole(lastHole)}
      </p>
    </Section>
  );
}

function inGroupsOfFive(hash: string): string {
  return hash.replace(/(.{5})(?=.)/g, '$1 ');
}

/** Round-trip time to each other peer. */
function Connections({ status }: { readonly status: PeerStatus }) {
  if (status.peers.length === 0) return null;
  return (
    <Section name={t.protocolPanel.connections}>
      <dl className="facts">
        {status.peers.map((peer) => (
          <StatusRow key={peer.id} name={nameWithId(status, peer.id)}>
            {describeLatency(peer)}
          </StatusRow>
        ))}
      </dl>
    </Section>
  );
}

function describeLatency({ connected, rttMs, suspected }: RemotePeerStatus): ReactNode {
  if (!connected) return t.protocolPanel.notConnected;
  if (suspected) return t.protocolPanel.silent;
  if (rttMs === null) return t.protocolPanel.isConnected;
  return <span className="mono">{rttMs < 1 ? '< 1 ms' : `${t.count(Math.round(rttMs))} ms`}</span>;
}
