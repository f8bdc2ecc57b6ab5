/** The call that the user is in: who is there, what is wrong, and the controls. It fills the app's call window, and lies above the page's chat. */
import { Mic, MicOff, MonitorUp, PhoneOff, Settings2, Video } from 'lucide-react';
import { useEffect, useState } from 'react';
import { callTexts } from '../../../shared/i18n/call-texts.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ScreenSource } from '../../../shared/ipc/calls.ts';
import { MEDIA_DEVICE_KINDS } from '../../../shared/ipc/schemas.ts';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { Select } from '../../ui/select.tsx';
import { type CallBridge, CallMedia, type CallScreen } from './call-media.ts';
import { CallTiles, presenterAmong } from './call-tiles.tsx';
import type { DeviceNotice } from './local-media.ts';
import { ScreenPicker } from './screen-picker.tsx';
import './calls.css';

/** The share of the monitor that the call's window takes at least once a screen is shown in it. */
const STAGE_SHARE = 0.9;

/** The notices whose remedy is a permission of the system. */
const REFUSALS: ReadonlySet<DeviceNotice> = new Set(['refused', 'camera-refused', 'no-screen']);

export function CallPanel(props: { readonly bridge: CallBridge; readonly isWindow?: boolean }) {
  const { bridge, isWindow = false } = props;
  const [shown, setShown] = useState<readonly [CallMedia, CallScreen] | null>(null);
  const [showsDevices, setShowsDevices] = useState(false);
  const [sources, setSources] = useState<readonly ScreenSource[] | null>(null);
  const hasStage = presenterAmong(shown?.[1].partners ?? []) !== undefined;
  useEffect(() => {
    if (isWindow && hasStage) enlargeWindow();
  }, [hasStage, isWindow]);
  useEffect(() => {
    const media: CallMedia = new CallMedia(bridge, (screen) => setShown([media, screen]));
    void media.run();
    return () => media.stop();
  }, [bridge]);
  if (shown === null) return null;
  const [media, screen] = shown;
  const { isStarting, partners, sending, title } = screen;
  const { hasMicrophone, isMuted, picture } = sending;
  const toggleScreen = async (): Promise<void> => {
    if (picture === 'screen') return media.local.setPicture(null);
    // A browser opens its picker only within the tap.
    const listed = isWindow ? await bridge.listScreens({}) : null;
    if (listed === null) return media.local.setPicture('screen');
    if (listed.length === 0) media.local.refuseScreen();
    else setSources(listed);
  };
  const showScreen = async (id: string): Promise<void> => {
    setSources(null);
    await bridge.pickScreen({ id });
    await media.local.setPicture('screen');
  };
  return (
    <section className="call" data-window={isWindow} aria-label={t.calls.call}>
      {isWindow && <title>{t.calls.named(title)}</title>}
      <p className="call-title">
        <bdi>{t.calls.named(title)}</bdi>
      </p>
      <div className="call-controls">
        <IconButton
          Icon={isMuted || !hasMicrophone ? MicOff : Mic}
          label={hasMicrophone ? t.calls.mute : callTexts().useMicrophone}
          aria-pressed={hasMicrophone ? isMuted : undefined}
          onClick={() =>
            hasMicrophone ? media.local.setMuted(!isMuted) : void media.local.tryMicrophones()
          }
        />
        <IconButton
          Icon={Video}
          label={t.calls.camera}
          aria-pressed={picture === 'camera'}
          disabled={isStarting}
          onClick={() => void media.local.setPicture(picture === 'camera' ? null : 'camera')}
        />
        {'mediaDevices' in navigator && 'getDisplayMedia' in navigator.mediaDevices && (
          <IconButton
            Icon={MonitorUp}
            label={t.calls.screen}
            aria-pressed={picture === 'screen'}
            disabled={isStarting}
            onClick={() => void toggleScreen()}
          />
        )}
        <IconButton
          Icon={Settings2}
          label={callTexts().devices.title}
          aria-expanded={showsDevices}
          disabled={isStarting}
          onClick={() => setShowsDevices(!showsDevices)}
        />
        <Button look="alarm" onClick={() => media.leave()}>
          <PhoneOff size={16} aria-hidden />
          {t.calls.leave}
        </Button>
      </div>
      {showsDevices && <Devices media={media} />}
      <CallTiles partners={partners} sending={sending} />
      <div className="call-sentences" role="status">
        {sentencesOf(screen).map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </div>
      {sources !== null && (
        <ScreenPicker
          sources={sources}
          onPick={(id) => void showScreen(id)}
          onClose={() => setSources(null)}
        />
      )}
    </section>
  );
}

/** Another screen's text is illegible in the small window in which a call begins. */
function enlargeWindow(): void {
  const { availHeight, availWidth } = window.screen;
  const [width, height] = [STAGE_SHARE * availWidth, STAGE_SHARE * availHeight];
  if (outerWidth >= width || outerHeight >= height) return;
  const { availLeft = 0, availTop = 0 } = window.screen as {
    availLeft?: number;
    availTop?: number;
  };
  resizeTo(width, height);
  moveTo(availLeft + (availWidth - width) / 2, availTop + (availHeight - height) / 2);
}

/** What the user should know, about this device first. */
function sentencesOf(screen: CallScreen): readonly string[] {
  const { asksAsTerminal, isCalling, isStarting, notices, partners, reach, sending } = screen;
  const calls = callTexts();
  if (isStarting) return [calls.starting];
  const named = (isWanted: (partner: CallScreen['partners'][number]) => boolean): string =>
    t.and(partners.filter(isWanted).map(({ name }) => name));
  const [broken, pathless, silent] = [
    named(({ state }) => state === 'error'),
    named(({ state }) => state === 'no-path'),
    named(({ state }) => state === 'silent'),
  ];
  return [
    ...notices.map((notice) => calls.notices[notice]),
    asksAsTerminal && notices.some((notice) => REFUSALS.has(notice)) && calls.terminal,
    sending.isPaused && sending.audio !== null && calls.paused,
    sending.isMuted && sending.hasMicrophone && calls.isMuted,
    sending.picture === 'screen' && calls.showsScreen,
    isCalling ? calls.calling : partners.length === 0 && calls.alone,
    pathless !== '' && `${calls.noPath.to(pathless)} ${calls.noPath[reach]}`,
    broken !== '' && calls.error(broken),
    silent !== '' && calls.silent(silent),
  ].filter((sentence) => sentence !== false);
}

function Devices({ media }: { readonly media: CallMedia }) {
  const { local } = media;
  const { devices } = callTexts();
  return (
    <div className="call-devices">
      {MEDIA_DEVICE_KINDS.map((kind) => {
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
            onChoose={(id) => media.chooseDevice(kind, id)}
          />
        );
      })}
    </div>
  );
}
