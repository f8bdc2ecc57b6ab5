/** The people in a call, in a grid that always fits. The first shown screen takes the stage, above a strip with the others. */
import { Maximize, MicOff, SignalLow } from 'lucide-react';
import { type CSSProperties, useCallback, useRef } from 'react';
import { callTexts } from '../../../shared/i18n/call-texts.ts';
import { Avatar } from '../../ui/avatar.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import type { CallScreen } from './call-media.ts';

type Partner = CallScreen['partners'][number];

/** The partner whose screen has the stage. */
export function presenterAmong(partners: readonly Partner[]): Partner | undefined {
  return partners.find(({ receiving }) => receiving?.picture === 'screen');
}

export function CallTiles({ partners, sending }: Pick<CallScreen, 'partners' | 'sending'>) {
  const presenter = presenterAmong(partners);
  const { picture, video } = sending;
  const count = partners.length + (video === null ? 0 : 1);
  const hasPictures = video !== null || partners.some(({ receiving }) => receiving?.picture);
  const layout = presenter ? 'stage' : hasPictures ? 'pictures' : 'voices';
  const columns = {
    stage: count - 1,
    pictures: Math.ceil(Math.sqrt(count)),
    voices: Math.min(count, 3),
  }[layout];
  const style = { '--columns': Math.max(1, columns) } as CSSProperties;
  return (
    <ul className="call-tiles" data-layout={layout} style={style}>
      {partners.map((partner) => (
        <Tile key={partner.device} partner={partner} hasStage={partner === presenter} />
      ))}
      {video !== null && (
        <li className="call-tile" data-picture={`own-${picture}`}>
          <Picture track={video} />
          <span className="call-name">{callTexts().you}</span>
        </li>
      )}
    </ul>
  );
}

function Tile({ hasStage, partner }: { readonly partner: Partner; readonly hasStage: boolean }) {
  const { colour, name, receiving, state } = partner;
  const tile = useRef<HTMLLIElement>(null);
  const video = (receiving?.picture && receiving.video) ?? null;
  const { fullScreen, states } = callTexts();
  const whySilent = receiving?.hasMicrophone === false ? states.listening : states.paused;
  const words = state === 'connected' ? receiving?.isPaused === true && whySilent : states[state];
  return (
    <li
      ref={tile}
      className="call-tile"
      data-state={state}
      data-speaking={receiving?.isSpeaking === true}
      data-picture={receiving?.picture ?? undefined}
      data-stage={hasStage}
    >
      {video === null ? (
        <Avatar name={name} colour={colour} size="large" />
      ) : (
        <Picture key={receiving?.picture} track={video} />
      )}
      <span className="call-name">
        <bdi>{name}</bdi>
        {receiving?.isMuted === true && <MicOff size={14} role="img" aria-label={states.muted} />}
        {receiving?.isLineBad === true && <SignalLow size={14} aria-hidden />}
        {receiving?.picture === 'screen' && (
          <IconButton
            Icon={Maximize}
            size={16}
            label={fullScreen}
            onClick={() => enterFullScreen(tile.current)}
          />
        )}
      </span>
      <small>{words || (receiving?.isLineBad === true && states.badLine)}</small>
    </li>
  );
}

/** Only the video goes full screen, so that mode ends when it is no longer shown. An iPhone has a method of its own for that. */
function enterFullScreen(tile: HTMLElement | null): void {
  const video: Partial<HTMLVideoElement & { webkitEnterFullscreen: () => void }> | undefined =
    tile?.querySelector('video') ?? undefined;
  if (document.fullscreenEnabled) video?.requestFullscreen?.().catch(() => null);
  else video?.webkitEnterFullscreen?.();
}

function Picture({ track }: { readonly track: MediaStreamTrack }) {
  const attach = useCallback(
    (video: HTMLVideoElement | null) => {
      if (video !== null) video.srcObject = new MediaStream([track]);
    },
    [track],
  );
  // The controls of full screen can pause the video, and it has none to go on with afterwards.
  return (
    <video
      ref={attach}
      autoPlay
      muted
      playsInline
      onPause={({ currentTarget }) => void currentTarget.play().catch(() => null)}
    />
  );
}
