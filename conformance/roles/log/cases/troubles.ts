/** Crashes of the log, and troubles of the network between the log and its parties. */
import { sleep } from '../../../process/clock.ts';
import type { Network } from '../../../process/targets/target.ts';
import type { Breach } from '../judge-history.ts';
import type { LogTrial } from '../trial.ts';
import { COORDINATOR, type LogCase, type LogScene, OF_HISTORIES, parties } from './scene.ts';

const SYNC = 'answer a write only once the decision is on disk: see the settings that `finality doctor log` names';
const UNKNOWN =
  'if the reply to a write is lost, read the register or write again: never take the write for refused, or for done';
const CUTS = 8;
const STILL_MS = 600;
const HEARD_MS = 250;
/** For a standby to have what was made at the start. */
const REPLICATED_MS = 1_500;

/** Races on several registers, while something happens to the log. */
async function amidRaces(scene: LogScene, trouble: () => Promise<void>): Promise<void> {
  const { trial } = scene;
  const who = parties(8);
  const registers = Array.from({ length: 8 }, () => trial.register());
  await trial.duringTrouble(async () => {
    const races = registers.map(async (register, index) => {
      await sleep(index * 15);
      await Promise.all([scene.write(who, register), scene.read(who.slice(0, 4), register)]);
    });
    await Promise.all([trouble(), ...races]);
  });
  await scene.settle(parties(3), registers);
}

/** What was written before the crash was not contested: only the crash can have changed it. */
function survives(scene: LogScene, breaches: readonly Breach[]): void {
  const lost = new Set(breaches.map(({ register }) => register)).size;
  const saw = lost === 0 ? 'every decision is still there' : `${lost} decisions did not outlive the crash`;
  scene.check('CONTRACT-DURABLE', lost === 0, saw);
}

const needsNetwork = ({ server }: LogTrial): string | null =>
  (server?.network ?? null) === null ? 'the harness is not between this log and its store' : null;

const networkOf = ({ server }: LogTrial): Network => {
  const network = server?.network ?? null;
  if (network === null) throw new RangeError('there is no network');
  return network;
};

export const TROUBLE_CASES: readonly LogCase[] = [
  {
    id: 'crash-keeps-decisions',
    title: 'The log is killed right after it has answered a write, and started again.',
    kills: true,
    clauses: ['CONTRACT-DURABLE'],
    hint: SYNC,
    async run(scene) {
      const { trial } = scene;
      const registers = Array.from({ length: 6 }, () => trial.register());
      for (const register of registers) await trial.write(COORDINATOR, register, 'COMMIT');
      await trial.duringTrouble(() => trial.crash());
      for (const register of registers) await trial.read({ name: 'child-1', role: 'child' }, register);
      await scene.settle(parties(3), registers);
      survives(scene, scene.judge());
    },
  },
  {
    id: 'crash-among-writers',
    title: 'The log is killed while many parties write, and started again.',
    kills: true,
    clauses: ['CONTRACT-DURABLE'],
    hint: SYNC,
    async run(scene) {
      await amidRaces(scene, () => sleep(40).then(() => scene.trial.crash()));
      /** Writers can break the same rules without a crash. */
      if (scene.judge().length === 0) survives(scene, []);
    },
  },
  {
    id: 'reply-is-lost',
    title: 'The log hears a write and decides, and its reply is lost together with the connection.',
    clauses: OF_HISTORIES,
    hint: UNKNOWN,
    notFor: needsNetwork,
    async run(scene) {
      const { trial } = scene;
      const registers = Array.from({ length: 4 }, () => trial.register());
      const network = networkOf(trial);
      await trial.duringTrouble(async () => {
        for (const register of registers) {
          network.become('no replies');
          const written = trial.write(COORDINATOR, register, 'COMMIT');
          await sleep(HEARD_MS);
          network.cut();
          network.become('open');
          await written;
          await scene.write(parties(3), register);
        }
      });
      await scene.settle(parties(3), registers);
      scene.judge();
    },
  },
  {
    id: 'connections-are-cut',
    title: 'Connections to the log end again and again while many parties write.',
    clauses: OF_HISTORIES,
    hint: UNKNOWN,
    notFor: needsNetwork,
    async run(scene) {
      await amidRaces(scene, async () => {
        for (let cut = 0; cut < CUTS; cut++) {
          await sleep(20);
          networkOf(scene.trial).cut();
        }
      });
      scene.judge();
    },
  },
  {
    id: 'network-stands-still',
    title: 'Nothing gets through to the log for a while, and then everything at once.',
    clauses: OF_HISTORIES,
    hint: UNKNOWN,
    notFor: needsNetwork,
    async run(scene) {
      await amidRaces(scene, async () => {
        await sleep(30);
        networkOf(scene.trial).become('still');
        await sleep(STILL_MS);
        networkOf(scene.trial).become('open');
      });
      scene.judge();
    },
  },
  {
    id: 'settings-keep-promises',
    title: 'The settings of the store are read: they decide what a power failure leaves.',
    clauses: ['CONTRACT-DURABLE'],
    hint: 'change the setting, and run `finality doctor log` again',
    async run(scene) {
      const { heard } = await scene.trial.ask('log.settings', {});
      if (heard?.kind !== 'answered') return;
      for (const { name, value, risk, remedy } of heard.result.settings)
        scene.check(
          'CONTRACT-DURABLE',
          risk === undefined,
          `${name} is ${value}${risk === undefined ? '' : `: ${risk}; ${remedy ?? ''}`}`,
        );
    },
  },
  {
    id: 'cut-off-node-says-no-empty',
    title: 'A node is cut off, the others decide, and a party asks the node that was cut off.',
    clauses: OF_HISTORIES,
    hint: 'read by agreement of the nodes, or at the primary: a node that is cut off does not know what it has missed',
    notFor: (trial) =>
      needsNetwork(trial) ??
      (trial.server?.standby?.cut === undefined ? 'no --standby and --cut-cmd were given' : null),
    async run(scene) {
      const { trial } = scene;
      const network = networkOf(trial);
      const registers = [trial.register(), trial.register()];
      await sleep(REPLICATED_MS);
      await trial.duringTrouble(async () => {
        await trial.server?.standby?.cut?.();
        for (const register of registers) await trial.write(COORDINATOR, register, 'COMMIT');
        network.lead('standby');
        for (const register of registers) await trial.read({ name: 'child-1', role: 'child' }, register);
        network.lead('primary');
        await trial.server?.standby?.heal?.();
      });
      await scene.settle(parties(3), registers);
      scene.judge();
    },
  },
  {
    id: 'failover-keeps-decisions',
    title: 'A standby takes over right after the primary has answered a write.',
    clauses: ['CONTRACT-DURABLE'],
    hint: 'answer a write only once the node that may take over has it: replicate synchronously, or by consensus',
    notFor: (trial) =>
      needsNetwork(trial) ??
      (trial.server?.standby?.failover === undefined ? 'no --standby and --failover-cmd were given' : null),
    async run(scene) {
      const { trial } = scene;
      const registers = Array.from({ length: 3 }, () => trial.register());
      await sleep(REPLICATED_MS);
      await trial.duringTrouble(async () => {
        await trial.server?.standby?.cut?.();
        for (const register of registers) await trial.write(COORDINATOR, register, 'COMMIT');
        await trial.server?.standby?.failover?.();
        networkOf(trial).lead('standby');
      });
      await scene.settle(parties(3), registers);
      survives(scene, scene.judge());
    },
  },
];
