/**
 * These cases crash the log, or disturb the network between the log's client and its store, and then check that no decision was lost or changed. The `network`
 * is a TCP proxy: `cut` ends its connections, `become('still')` pauses them, and `lead` sends new ones to the primary or the standby. Within
 * `trial.duringFault` a call may get no response. `context.recordFinalState` reads the final state, and `context.checkHistory` checks the history. A case is
 * skipped if its `notFor` returns a reason. A setting with `unread` is one that the store did not show.
 */

import type { ServerNetwork } from '../../../../../conformance/harness/process/targets/target.ts';
import { preciseTime, sleep } from '../../../../../conformance/io/clock.ts';
import { NotApplicable, NotJudged } from '../../../../../conformance/io/could-not-run.ts';
import { ERROR_CODES } from '../../../../../conformance/kit/contract/errors.ts';
import type { LogViolation } from '../judge-history.ts';
import type { LogTrial } from '../trial.ts';
import { COORDINATOR, coordinatorsAndChildren, HISTORY_CLAUSES, type LogCase, type LogCaseContext } from './context.ts';
import { cutAtSyncs, cutsOfAWrite } from './power-cuts.ts';

const HINT_SYNC = 'answer a write only once the decision is on disk: see the settings that `finality doctor log` names';
const HINT_LOST_REPLY =
  'if the reply to a write is lost, read the register or write again: never take the write for refused, or for done';
const CUTS = 8;
const PAUSE_MS = 600;
const WRITE_ARRIVES_MS = 250;
/** A standby gets this long to find its primary again after a crash, and to catch up. */
const REPLICATED_MS = 15_000;
const POLL_MS = 100;

/** Lets parties race on several registers while `injectFault` runs. */
async function amidRaces(context: LogCaseContext, injectFault: () => Promise<void>): Promise<void> {
  const { trial } = context;
  const who = coordinatorsAndChildren(8);
  const registers = Array.from({ length: 8 }, () => trial.newRegister());
  await trial.duringFault(async () => {
    const races = registers.map(async (register, index) => {
      await sleep(index * 15);
      await Promise.all([context.write(who, register), context.read(who.slice(0, 4), register)]);
    });
    await Promise.all([injectFault(), ...races]);
  });
  await context.recordFinalState(coordinatorsAndChildren(3), registers);
}

/** Reports violations as lost durability. No write before the crash was contested, so only the crash can have changed a decision. */
function checkDurable(context: LogCaseContext, violations: readonly LogViolation[]): void {
  const lost = new Set(violations.map(({ register }) => register)).size;
  const saw = lost === 0 ? 'every decision is still there' : `${lost} decisions did not outlive the crash`;
  context.check('CONTRACT-DURABLE', lost === 0, saw);
}

const needsNetwork = ({ server }: LogTrial): string | null =>
  (server?.network ?? null) === null ? 'the harness is not between this log and its store' : null;

const networkOf = ({ server }: LogTrial): ServerNetwork => {
  const network = server?.network ?? null;
  if (network === null) throw new RangeError('there is no network');
  return network;
};

/** A fault of the proxy shows nothing if the log has reached its store by another way. */
export async function requireProxyTraffic(
  network: Pick<ServerNetwork, 'carried'>,
  work: () => Promise<void>,
): Promise<void> {
  const before = network.carried;
  await work();
  if (network.carried === before)
    throw new NotJudged(
      'no byte went through the proxy, so the log has not met the fault: name the server by one address',
    );
}

function amidNetworkFault(context: LogCaseContext, fault: (network: ServerNetwork) => Promise<void>): Promise<void> {
  const network = networkOf(context.trial);
  return requireProxyTraffic(network, () => amidRaces(context, () => fault(network)));
}

/**
 * Returns null if the user gave a standby with this command, or with no command at all, which the case itself reports. Otherwise it returns why the case is
 * skipped.
 */
function needsStandby({ server }: LogTrial, command: 'cut' | 'failover'): string | null {
  const standby = server?.standby;
  const isAsked = standby !== undefined && (command in standby || (standby.cut ?? standby.failover) === undefined);
  return isAsked ? null : `no --standby and --${command}-cmd were given`;
}

function standbyCommand({ server }: LogTrial, command: 'cut' | 'failover'): () => Promise<void> {
  const run = server?.standby?.[command];
  if (run === undefined) throw new NotJudged(`--standby was given without --${command}-cmd`);
  return run;
}

/** Waits until the standby shows a decision of the primary. It returns null then, or else the standby's last response. Call it only within `duringFault`. */
async function standbyLags(trial: LogTrial): Promise<string | null> {
  const register = trial.newRegister();
  const until = preciseTime() + REPLICATED_MS;
  await trial.write(COORDINATOR, register, 'COMMIT');
  networkOf(trial).lead('standby');
  try {
    for (; ; await sleep(POLL_MS)) {
      const { response } = await trial.ask('log.read', register);
      const shown =
        response?.kind === 'answered'
          ? response.result.value
          : response?.kind === 'error'
            ? response.message
            : 'nothing';
      if (shown === 'COMMIT') return null;
      if (preciseTime() > until || response?.kind === 'crashed') return shown;
    }
  } finally {
    networkOf(trial).lead('primary');
  }
}

export const LOG_FAULT_CASES: readonly LogCase[] = [
  {
    id: 'crash-keeps-decisions',
    title: 'The log is killed right after it has answered a write, and started again.',
    kills: true,
    clauses: ['CONTRACT-DURABLE'],
    hint: HINT_SYNC,
    async run(context) {
      const { trial } = context;
      const registers = Array.from({ length: 6 }, () => trial.newRegister());
      for (const register of registers) await trial.write(COORDINATOR, register, 'COMMIT');
      await trial.duringFault(() => trial.crash());
      for (const register of registers) await trial.read({ name: 'child-1', role: 'child' }, register);
      await context.recordFinalState(coordinatorsAndChildren(3), registers);
      checkDurable(context, context.checkHistory());
    },
  },
  {
    id: 'crash-among-writers',
    title: 'The log is killed while many parties write, and started again.',
    kills: true,
    clauses: ['CONTRACT-DURABLE'],
    hint: HINT_SYNC,
    async run(context) {
      await amidRaces(context, () => sleep(40).then(() => context.trial.crash()));
      /** Racing writers can violate the same rules without a crash, so a violation here is not blamed on durability. */
      if (context.checkHistory().length === 0) checkDurable(context, []);
    },
  },
  {
    id: 'power-cut-at-each-sync',
    title: 'The power is cut before, during and after the syncs of a write, and the log is started again each time.',
    kills: true,
    needsPowerLoss: true,
    clauses: ['CONTRACT-DURABLE'],
    hint: HINT_SYNC,
    async run(context) {
      await cutAtSyncs(context, cutsOfAWrite(context.trial));
      checkDurable(context, context.checkHistory());
    },
  },
  {
    id: 'reply-is-lost',
    title: 'The log hears a write and decides, and its reply is lost together with the connection.',
    clauses: HISTORY_CLAUSES,
    hint: HINT_LOST_REPLY,
    notFor: needsNetwork,
    async run(context) {
      const { trial } = context;
      const registers = Array.from({ length: 4 }, () => trial.newRegister());
      const network = networkOf(trial);
      const loseReplies = async () => {
        for (const register of registers) {
          network.become('no replies');
          const written = trial.write(COORDINATOR, register, 'COMMIT');
          await sleep(WRITE_ARRIVES_MS);
          network.cut();
          network.become('open');
          await written;
          await context.write(coordinatorsAndChildren(3), register);
        }
      };
      await requireProxyTraffic(network, () => trial.duringFault(loseReplies));
      await context.recordFinalState(coordinatorsAndChildren(3), registers);
      context.checkHistory();
    },
  },
  {
    id: 'connections-are-cut',
    title: 'Connections to the log end again and again while many parties write.',
    clauses: HISTORY_CLAUSES,
    hint: HINT_LOST_REPLY,
    notFor: needsNetwork,
    async run(context) {
      await amidNetworkFault(context, async (network) => {
        for (let cut = 0; cut < CUTS; cut++) {
          await sleep(20);
          network.cut();
        }
      });
      context.checkHistory();
    },
  },
  {
    id: 'network-stands-still',
    title: 'Nothing gets through to the log for a while, and then everything at once.',
    clauses: HISTORY_CLAUSES,
    hint: HINT_LOST_REPLY,
    notFor: needsNetwork,
    async run(context) {
      await amidNetworkFault(context, async (network) => {
        await sleep(30);
        network.become('still');
        await sleep(PAUSE_MS);
        network.become('open');
      });
      context.checkHistory();
    },
  },
  {
    id: 'settings-keep-promises',
    title: 'The settings of the store are read: they decide what a power failure leaves.',
    clauses: ['CONTRACT-DURABLE'],
    hint: 'change the setting, and run `finality doctor log` again',
    async run(context) {
      const { response } = await context.trial.ask('log.settings', {});
      if (response?.kind === 'error' && response.code !== ERROR_CODES.methodNotFound)
        throw new NotJudged(`its settings could not be read: ${response.message}`);
      const settings = response?.kind === 'answered' ? response.result.settings : [];
      if (settings.length === 0) throw new NotApplicable('it shows no settings');
      for (const { name, value, risk, remedy } of settings.filter(({ unread }) => unread === undefined))
        context.check(
          'CONTRACT-DURABLE',
          risk === undefined,
          `${name} is ${value}${risk === undefined ? '' : `: ${risk}; ${remedy ?? ''}`}`,
        );
      const unread = settings.filter((each) => each.unread !== undefined);
      const [first] = unread;
      if (first !== undefined)
        throw new NotJudged(
          `${unread.map(({ name }) => name).join(', ')} could not be read (${first.unread}): ${first.remedy ?? 'look at it yourself'}`,
        );
    },
  },
  {
    id: 'cut-off-node-says-no-empty',
    title: 'A node is cut off, the others decide, and a party asks the node that was cut off.',
    clauses: HISTORY_CLAUSES,
    hint: 'read by agreement of the nodes, or at the primary: a node that is cut off does not know what it has missed',
    notFor: (trial) => needsNetwork(trial) ?? needsStandby(trial, 'cut'),
    async run(context) {
      const { trial } = context;
      const network = networkOf(trial);
      const cut = standbyCommand(trial, 'cut');
      const registers = [trial.newRegister(), trial.newRegister()];
      const lag = await trial.duringFault(() => standbyLags(trial));
      /** Silence after the cut is a right answer only from a node that spoke before it. */
      if (lag !== null) throw new NotJudged(`the standby does not show a decision even before it is cut off: ${lag}`);
      await trial.duringFault(async () => {
        await cut();
        for (const register of registers) await trial.write(COORDINATOR, register, 'COMMIT');
        network.lead('standby');
        for (const register of registers) await trial.read({ name: 'child-1', role: 'child' }, register);
        network.lead('primary');
        await trial.server?.standby?.heal?.();
      });
      await context.recordFinalState(coordinatorsAndChildren(3), registers);
      context.checkHistory();
    },
  },
  {
    id: 'failover-keeps-decisions',
    title: 'A standby takes over right after the primary has answered a write.',
    clauses: ['CONTRACT-DURABLE'],
    hint: 'answer a write only once the node that may take over has it: replicate synchronously, or by consensus',
    notFor: (trial) => needsNetwork(trial) ?? needsStandby(trial, 'failover'),
    async run(context) {
      const { trial } = context;
      const failover = standbyCommand(trial, 'failover');
      const registers = Array.from({ length: 3 }, () => trial.newRegister());
      /** A standby that takes no reads before it is promoted is given the whole time. */
      await trial.duringFault(() => standbyLags(trial));
      await trial.duringFault(async () => {
        await trial.server?.standby?.cut?.();
        for (const register of registers) await trial.write(COORDINATOR, register, 'COMMIT');
        await failover();
        networkOf(trial).lead('standby');
      });
      await context.recordFinalState(coordinatorsAndChildren(3), registers);
      checkDurable(context, context.checkHistory());
    },
  },
];
