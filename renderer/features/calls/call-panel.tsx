/** The call that the user is in: who is there, what is wrong, and the controls. It fills the app's call window, and lies above the page's chat. */
import { Mic, MicOff, MonitorUp, PhoneOff, Settings2, SignalLow, Video } from 'lucide-react';
import { useCallback, useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { Avatar } from '../../ui/avatar.tsx';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { Select } from '../../ui/select.tsx';
import { type CallBridge, CallMedia, type CallScreen } from './call-media.ts';
import type { LocalMedia } from './local-media.ts';
import './calls.css';

const DEVICE_KINDS = ['audioinput', 'audiooutput', 'videoinput'] as const;

export function CallPanel(props: { readonly bridge: CallBridge; readonly isWindow?: boolean }) {
  const { bridge, isWindow = false } = props;
  const [shown, setShown] = useState<readonly [CallMedia, CallScreen] | null>(null);
  const [showsDevices, setShowsDevices] = useState(false);
  useEffect(() => {
    const media: CallMedia = new CallMedia(bridge, (screen) => setShown([media, screen]));
    void media.run();
    return () => media.stop();
  }, [bridge]);
  if (shown === null) return null;
  const [media, screen] = shown;
  const { isStarting, partners, sending, title } = screen;
  const { isMuted, picture, video } = sending;
  const toggle = (wanted: 'camera' | 'screen') => () =>
    void media.local.setPicture(picture === wanted ? null : wanted);
  return (
    <section className="call" data-window={isWindow} aria-label={t.calls.call}>
      {isWindow && <title>{t.calls.named(title)}</title>}
      <p className="call-title">
        <bdi>{t.calls.named(title)}</bdi>
      </p>
      <div className="call-controls">
        <IconButton
          Icon={isMuted ? MicOff : Mic}
          label={t.calls.mute}
          aria-pressed={isMuted}
          onClick={() => media.local.setMuted(!isMuted)}
        />
        <IconButton
          Icon={Video}
          label={t.calls.camera}
          aria-pressed={picture === 'camera'}
          disabled={isStarting}
          onClick={toggle('camera')}
        />
        {'mediaDevices' in navigator && 'getDisplayMedia' in navigator.mediaDevices && (
          <IconButton
            Icon={MonitorUp}
            label={t.calls.screen}
            aria-pressed={picture === 'screen'}
            disabled={isStarting}
            onClick={toggle('screen')}
          />
        )}
        <IconButton
          Icon={Settings2}
          label={t.calls.devices.title}
          aria-expanded={showsDevices}
          disabled={isStarting}
          onClick={() => setShowsDevices(!showsDevices)}
        />
        <Button look="alarm" onClick={() => media.leave()}>
          <PhoneOff size={16} aria-hidden />
          {t.calls.leave}
        </Button>
      </div>
      {showsDevices && <Devices local={media.local} />}
      <ul className="call-tiles">
        {partners.map((partner) => (
          <Tile key={partner.device} partner={partner} />
        ))}
        {video !== null && picture === 'camera' && (
          <li className="call-tile" data-picture="own">
            <Picture track={video} />
            <span className="call-name">{t.calls.you}</span>
          </li>
        )}
      </ul>
      <div className="call-sentences" role="status">
        {sentencesOf(screen).map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </div>
    </section>
  );
}

/** What the user should know, about this device first. */
function sentencesOf(screen: CallScreen): readonly string[] {
  const { isCalling, isStarting, notice, partners, reach, sending } = screen;
  const { calls } = t;
  if (isStarting) return [calls.starting];
  const named = (isWanted: (partner: CallScreen['partners'][number]) => boolean): string =>
    t.and(partners.filter(isWanted).map(({ name }) => name));
  const [pathless, silent] = [
    named(({ state }) => state === 'no-path'),
    named(({ state }) => state === 'silent'),
  ];
  return [
    notice !== null && calls.notices[notice],
    sending.isPaused && sending.audio !== null && calls.paused,
    sending.isMuted && calls.isMuted,
    sending.picture === 'screen' && calls.showsScreen,
    isCalling ? calls.calling : partners.length === 0 && calls.alone,
    pathless !== '' && `${calls.noPath.to(pathless)} ${calls.noPath[reach]}`,
    silent !== '' && calls.silent(silent),
  ].filter((sentence) => sentence !== false);
}

function Tile({ partner }: { readonly partner: CallScreen['partners'][number] }) {
  const { colour, name, receiving, state } = partner;
  const video = (receiving?.picture && receiving.video) ?? null;
  const { states } = t.calls;
  const words =
    state === 'connected' ? receiving?.isPaused === true && states.paused : states[state];
  return (
    <li
      className="call-tile"
      data-state={state}
      data-speaking={receiving?.isSpeaking === true}
      data-picture={receiving?.picture ?? undefined}
    >
      {video === null ? (
        <Avatar name={name} colour={colour} size="large" />
      ) : (
        <Picture track={video} />
      )}
      <span className="call-name">
        <bdi>{name}</bdi>
        {receiving?.isMuted === true && <MicOff size={14} role="img" aria-label={states.muted} />}
        {receiving?.isLineBad === true && <SignalLow size={14} aria-hidden />}
      </span>
      <small>{words || (receiving?.isLineBad === true && states.badLine)}</small>
    </li>
  );
}

function Picture({ track }: { readonly track: MediaStreamTrack }) {
  const attach = useCallback(
    (video: HTMLVideoElement | null) => {
      if (video !== null) video.srcObject = new MediaStream([track]);
    },
    [track],
  );
  return <video ref={attach} autoPlay muted playsInline />;
}

function Devices({ local }: { readonly local: LocalMedia }) {
  const { devices } = t.calls;
  return (
    <div className="call-devices">
      {DEVICE_KINDS.map((kind) => {
        // A device has no label until its kind is permitted.
        const known = local.devices.filter(
          (device) => device.kind === kind && device.label !== '' && device.deviceId !== 'default',
        );
        if (known.length === 0) return null;
        return (
          <Select
            key={kind}
            label={devices[kind]}
            chosen={local.chosen(kind)}
            choices={['', ...known.map(({ deviceId }) => deviceId)]}
            describe={(id) => known.find(({ deviceId }) => deviceId === id)?.label ?? devices.usual}
            onChoose={(id) => void local.choose(kind, id)}
          />
        );
      })}
    </div>
  );
}
