/** Taps that change which devices a person has in her groups. */
import type { DevicesView } from '../../../../shared/ipc/devices.ts';
import { type NewRecoveryFile, PRF_BYTES } from '../../../../shared/ipc/recovery.ts';
import { must } from '../../../../shared/util/assert.ts';
import { isOwing, type Tap } from '../tap.ts';
import type { Visit } from '../visit.ts';
import type { Scene } from '../worlds.ts';
import { restoreForm, saveRecoveryFile } from './steps.ts';

const NEW_PHONE = 'Ben.phone2';
const PASSKEY = { output: new Uint8Array(PRF_BYTES).fill(7), isBackupEligible: true };

async function devicesAt(visit: Visit): Promise<DevicesView> {
  return must((await visit.ask('getApp', {})).devices, 'the app lists its devices');
}

/** Goes as far as the number that both devices show. */
async function pair(visit: Visit): Promise<{ number: string }> {
  const added = visit.beside(NEW_PHONE);
  await visit.ask('createPairingLink', { medium: 'site' });
  const link = await visit.until('a pairing link', async () => {
    const { initiator } = await devicesAt(visit);
    return initiator?.kind === 'waiting' ? initiator.link : null;
  });
  await added.ask('beginLinking', { link });
  await added.ask('acceptLinking', { name: NEW_PHONE });
  const number = await visit.until('the pairing number', async () => {
    const { responder } = await devicesAt(added);
    return responder?.kind === 'waiting' ? responder.number : null;
  });
  return { number };
}

async function withTwoPhones(scene: Scene): Promise<void> {
  const link = async (visit: Visit): Promise<void> => {
    await visit.ask('confirmDevice', await pair(visit));
    await visit.until('the end of linking', async () =>
      (await devicesAt(visit)).initiator?.kind === 'linked' ? true : null,
    );
    await visit.ask('endLinking', {});
  };
  await scene.visit('Ben', link, [scene.device(NEW_PHONE)]);
  await scene.settle();
}

async function withRecoveryFile(scene: Scene): Promise<void> {
  await saveRecoveryFile(scene, scene.device('Ben'));
  await scene.settle();
}

function restoreOnNewPhone(scene: Scene, saved: NewRecoveryFile | null): Promise<unknown> {
  const form = { ...restoreForm(saved), retiresOthers: false };
  return scene.visit(NEW_PHONE, (visit) => visit.ask('restoreFromFile', form));
}

function restoreFromOldFile(scene: Scene): Promise<unknown> {
  return restoreOnNewPhone(scene, scene.club.person('Ben').recoveryFile);
}

async function withPasskey(scene: Scene): Promise<void> {
  await scene.visit('Ben', (visit) => visit.ask('setUpPasskey', PASSKEY));
  await scene.settle();
}

function restoreByPasskey(scene: Scene): Promise<unknown> {
  const form = { ...PASSKEY, retiresOthers: false };
  return scene.visit(NEW_PHONE, (visit) => visit.app.ask('restoreFromPasskey', form));
}

export const DEVICE_TAPS = {
  link: {
    by: 'Ben',
    hasNoFile: true,
    beside: [NEW_PHONE],
    prepare: (scene) => Promise.resolve(scene.device(NEW_PHONE)),
    request: 'confirmDevice',
    args: pair,
    // The confirmed device is listed before it gets any invite, so that it can always be retired.
    mayLeave: 'Ben.phone has another device',
    looksDone: (screen) => screen.app.devices?.initiator?.kind === 'linked' && !isOwing(screen),
    isAcceptedWhenDone: true,
  },
  'share-groups': {
    by: NEW_PHONE,
    hasNoFile: true,
    async prepare(scene) {
      await scene.visit(NEW_PHONE, async (visit) => {
        const { proposed } = (await visit.ask('getApp', {})).start;
        await visit.ask('startGroup', { ...proposed, name: 'Ben', groupName: 'Band' });
        await visit.look();
        await visit.ask('chooseRelays', { group: await visit.group('Band'), customUrls: null });
      });
      await withTwoPhones(scene);
    },
    request: 'shareGroups',
    args: () => ({}),
    witnesses: ['Ben'],
  },
  retire: {
    by: NEW_PHONE,
    hasNoFile: true,
    prepare: withTwoPhones,
    request: 'retireDevices',
    args: async (visit) => ({
      ids: (await devicesAt(visit)).list.flatMap(({ id, isSelf }) => (isSelf ? [] : [id])),
    }),
  },
  'retire-self': {
    by: 'Ben',
    hasNoFile: true,
    prepare: withTwoPhones,
    request: 'retireSelf',
    args: () => ({ isOn: true }),
    looksDone: (screen) => screen.app.groups.length === 0 && !isOwing(screen),
  },
  'make-recovery-file': {
    by: 'Ben',
    hasNoFile: true,
    request: 'makeRecoveryFile',
    args: () => ({}),
    probe: async (scene, answer) =>
      answer !== undefined && restoreOnNewPhone(scene, answer as NewRecoveryFile),
  },
  'replace-recovery-file': {
    by: 'Ben',
    hasNoFile: true,
    prepare: withRecoveryFile,
    request: 'finishRecoveryFile',
    async args(visit) {
      await visit.ask('makeRecoveryFile', {});
      return { wasSaved: true };
    },
    probe: restoreFromOldFile,
  },
  'revoke-recovery-files': {
    by: 'Ben',
    hasNoFile: true,
    prepare: withRecoveryFile,
    request: 'revokeRecoveryFiles',
    args: () => ({ keepsOwn: false }),
    probe: restoreFromOldFile,
  },
  recover: {
    by: NEW_PHONE,
    hasNoFile: true,
    async prepare(scene) {
      await withRecoveryFile(scene);
      scene.device(NEW_PHONE);
    },
    request: 'restoreFromFile',
    args: ({ club }) => ({ ...restoreForm(club.person('Ben').recoveryFile), retiresOthers: true }),
    // The groups show as joining until a member has answered.
    looksDone: () => false,
    witnesses: ['Ada', 'Cleo'],
  },
  'set-up-passkey': {
    by: 'Ben',
    hasNoFile: true,
    worlds: ['server'],
    request: 'setUpPasskey',
    args: () => PASSKEY,
    looksDone: (screen) => screen.app.recovery?.passkey?.state === 'on',
    probe: restoreByPasskey,
  },
  'end-passkey': {
    by: 'Ben',
    hasNoFile: true,
    worlds: ['server'],
    prepare: withPasskey,
    request: 'endPasskey',
    args: () => ({}),
    probe: restoreByPasskey,
  },
  'recover-by-passkey': {
    by: NEW_PHONE,
    hasNoFile: true,
    worlds: ['server'],
    async prepare(scene) {
      await withPasskey(scene);
      scene.device(NEW_PHONE);
    },
    request: 'restoreFromPasskey',
    args: () => ({ ...PASSKEY, retiresOthers: true }),
    // The server's welcome rings a phone that has closed the page.
    isRungFor: true,
    looksDone: () => false,
    witnesses: ['Ada', 'Cleo'],
  },
  'reopen-as-new-device': {
    by: 'Ben.laptop2',
    hasNoFile: true,
    worlds: ['laptops'],
    prepare: (scene) => Promise.resolve(scene.copy('Ben', 'Ben.laptop2')),
    request: 'reopenAsNewDevice',
    // It only makes this device a member, which is of no use to anybody if the device never returns.
    looksDone: () => false,
    async args(visit) {
      const group = await visit.group();
      await visit.until('the end of the copy', async () =>
        (await visit.app.show(group)).phase.kind === 'ended' ? true : null,
      );
      return { group };
    },
  },
} satisfies Record<string, Tap>;
