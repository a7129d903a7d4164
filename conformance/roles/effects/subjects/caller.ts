/** A program that calls: it is started, started again while its outcome is unknown, and then held to what it claims. */

import { preciseTime } from '../../../../io/clock.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { misspeltName } from '../../../../model/nearest-name.ts';
import { MINUTE, SECOND } from '../clock/lengths.ts';
import { allowed, isLocal, isQuotedCode, routeOf } from '../file/spec.ts';
import { sameOf } from '../provider/ledger.ts';
import { patienceOf } from '../provider/lifetimes.ts';
import { type Harm, isUntrue } from '../rules/index.ts';
import { memoryHint, type Program } from '../sandbox/program.ts';
import { type Change, callsIn, changesIn, type Event, staysUnknown } from '../verdict/events.ts';
import { judgeCaller } from '../verdict/judge-caller.ts';
import type { Outcome } from '../verdict/runs.ts';
import { listed } from './items.ts';
import type { Judged } from './play.ts';
import { askLocally } from './queries.ts';
import { Halted, type Stage } from './stage.ts';
import type { Subject } from './subject.ts';
import { letTimePass } from './waiting.ts';

const OUTCOMES: readonly Outcome[] = ['unknown', 'escalated', 'failed', 'ended', 'done'];
/** Under a clock, so much time passes after a start without an outcome, which may have met the lease of an earlier one. */
const RESTART_MS = [61 * SECOND, 6 * MINUTE, 31 * MINUTE];
const NOT_STARTED = [126, 127];

/** A text on stdout counts before the exit code. What the file does not list is a crash. */
function outcomeOf({ spec: { outcome = { done: [0], failed: [1] } } }: Stage, program: Program): Outcome {
  const code = program.exit?.code ?? null;
  if (program.isKilled || code === null) return 'unknown';
  const whose = (fits: (sign: string | number) => boolean) => OUTCOMES.find((each) => outcome[each]?.some(fits));
  const printed = whose((sign) => typeof sign === 'string' && program.process.output.stdout.includes(sign));
  return (
    printed ??
    whose((sign) => sign === code) ??
    whose((sign) => isQuotedCode(sign) && Number(sign) === code) ??
    'unknown'
  );
}

/** A text of `outcome` that is never printed claims nothing. That decides the verdict if the program prints one like it. */
function lookUpTexts({ spec, lookups }: Stage, program: Program): void {
  const { stdout } = program.process.output;
  const printed = stdout
    .slice(-4_096)
    .split('\n')
    .flatMap((line) => [line.trim(), ...(line.match(/[\w-]+/g) ?? [])]);
  for (const outcome of OUTCOMES)
    for (const [index, sign] of (spec.outcome?.[outcome] ?? []).entries()) {
      if (typeof sign !== 'string' || isQuotedCode(sign)) continue;
      const path = ['outcome', outcome, index];
      const others = Object.values(spec.outcome ?? {}).flat();
      const meant = /^\d+$/.test(sign)
        ? undefined
        : misspeltName(
            sign,
            printed.filter((each) => !others.includes(each)),
          );
      const text = `the program never printed "${sign}"${meant === undefined ? '' : `; the nearest is "${meant}"`}`;
      if (stdout.includes(sign)) lookups.find(path);
      else lookups.miss(path, text, meant !== undefined);
    }
}

export const CALLER: Subject = {
  title: 'program',
  description: 'a program that calls',
  idle: {
    key: 'Move it into the service that deduplicates.',
    keyForm: 'Remove it.',
    answers: 'Write "outcome" in its place.',
  },
  check({ outcome = {} }, problem) {
    const signs = Object.values(outcome).flat();
    const twice = signs.find((sign, index) => signs.indexOf(sign) !== index);
    problem(twice !== undefined, ['outcome'], `${JSON.stringify(twice)} has two meanings.`, 'Keep it in one list.');
  },
  open: (stage) => ({ subjectOf: sameOf, played: () => playCaller(stage) }),
};

/** A start that has only met a stored error again shows what every further one would. */
const isInVain = (events: readonly Event[]): boolean => staysUnknown(events) && events.flatMap(changesIn).length === 0;

/** A producer that has only handed its job over cannot know that a provider will decline it. */
const isRefusedLater = ({ spec, events }: Stage): boolean =>
  spec.worker !== undefined &&
  callsIn(events).some(({ fault, phase }) => fault === 'refused' && phase === 'background');

/** A worker may need longer than a pause: to start, to poll its queue, or to try again after an outage. */
async function awaitWorker(stage: Stage, harms: () => readonly Harm[]): Promise<void> {
  const { effects, limits } = stage.spec;
  const isBehind = (harm: Harm) => isUntrue(harm) && effects.some(({ name, at }) => name === harm.effect && at);
  const until = preciseTime() + limits.repairMs;
  await stage.quiet();
  while (harms().some(isBehind) && preciseTime() < until) {
    stage.provider.endOutages();
    await stage.quiet();
  }
}

async function playCaller(stage: Stage): Promise<Judged> {
  const { spec } = stage;
  const outcomes: Outcome[] = [];
  const probed: Change[] = [];
  /** The reads of the `list` commands, which are not the program's. */
  let looks: readonly Event[] = [];
  let last: Program | undefined;
  const said = () => (last === undefined ? '' : `${last.exit?.text}${last.said === '' ? '' : `: ${last.said}`}`);
  const verdict = () => {
    const { events, limit, root, scrubbed } = stage;
    const claim = outcomes.at(-1) ?? 'unknown';
    const outcome = claim === 'done' && isRefusedLater(stage) ? 'ended' : claim;
    return judgeCaller({ spec, events, probed, outcome, said: said(), limit, expected: root?.orders, scrubbed });
  };
  const lives = async () => {
    if (spec.worker !== undefined) void keepWorking(stage, spec.worker);
    /** Starts that a fault has cut short do not count against the program. */
    for (let restarts = 0; restarts <= spec.limits.restarts; restarts++) {
      const [struck, from] = [stage.injector.struck.length, stage.events.length];
      last = await life(stage);
      outcomes.push(await claimed(stage, last));
      if (outcomes.at(-1) !== 'unknown' || stage.problem !== undefined) break;
      if (stage.injector.struck.length > struck) restarts--;
      else if (isInVain(stage.events.slice(from))) break;
      else await stage.time?.pass(Math.min(RESTART_MS[restarts] ?? 0, stage.time.length, patienceOf(spec) / 32));
    }
    if (stage.time !== undefined) await letTimePass(stage);
    else if (spec.worker !== undefined) await awaitWorker(stage, () => verdict().harms);
  };
  try {
    await stage.under({ name: '' }, lives);
    await stage.settle();
    await stage.recover();
    const from = stage.events.length;
    probed.push(...(await probe(stage)));
    looks = callsIn(stage.events.slice(from)).filter(({ changes }) => changes.length === 0);
  } catch (error) {
    if (!(error instanceof Halted)) throw error;
    outcomes.push('unknown');
  }
  if (stage.root === undefined && callsIn(stage.events).length + probed.length === 0)
    stage.refuse(
      new CouldNotRun('target', `the program made no call that reached the harness; it ${said()}${memoryHint()}`),
    );
  const judged = verdict();
  if (judged.differs !== undefined) stage.refuse(new CouldNotRun('target', judged.differs));
  const shown = stage.events.filter((event) => !looks.includes(event));
  return { ...judged, shown, ending: `${outcomes} ${judged.world}` };
}

async function life(stage: Stage): Promise<Program> {
  const { spec } = stage;
  const command = spec.run ?? '';
  let lingering: Promise<void> | undefined;
  /** Waits for what the program has left running. The program itself is over, so no fault can strike it. */
  const linger = () => {
    lingering = stage.under(null, () => stage.quiet());
    return lingering;
  };
  stage.provider.endOutages();
  stage.watch('the program');
  const program =
    spec.worker === undefined ? stage.startLife(command, {}, linger) : stage.start(command, {}, stage.values, linger);
  program.process.child.stdin?.end();
  const { code, text } = await stage.until(stage.hurrying(program.exited));
  await stage.time?.downtime;
  await lingering;
  if (NOT_STARTED.includes(code ?? 0)) throw new CouldNotRun('target', `the program ${text}: ${program.said}`);
  if (spec.worker === undefined) await stage.site.drained();
  await stage.until(stage.provider.idle());
  return program;
}

/** A kill just before the exit leaves all that the program did, and takes away its claim. */
async function claimed(stage: Stage, program: Program): Promise<Outcome> {
  const outcome = outcomeOf(stage, program);
  if (program.isKilled) return outcome;
  lookUpTexts(stage, program);
  if (outcome !== 'unknown' && stage.faultAt('exit', allowed(['kill-at-exit'], stage.spec)) !== undefined) {
    stage.note('crash', `is killed just before it reports "${outcome}"`);
    return 'unknown';
  }
  stage.note(
    'other',
    `${program.exit?.text}, which means "${outcome}"${program.error === undefined ? '' : `; stderr: ${program.error}`}`,
  );
  return outcome;
}

/** A worker is started again whenever a fault has ended it, or it has crashed on one. */
async function keepWorking(stage: Stage, command: string): Promise<void> {
  for (let crashes = 0; !stage.signal.aborted; ) {
    const worker = stage.startLife(command);
    const { text } = await worker.exited;
    await stage.time?.downtime?.catch(() => {});
    if (!worker.isKilled && ++crashes > stage.spec.limits.restarts)
      stage.halt(new CouldNotRun('target', `the worker ${text}: ${worker.said}`));
  }
}

/** Effects that the program has in a store of its own. */
async function probe(stage: Stage): Promise<readonly Change[]> {
  const changes: Change[] = [];
  for (const effect of stage.spec.effects) {
    const list = routeOf(effect, 'list');
    if (list === undefined || !isLocal(list)) continue;
    const answer = await askLocally(stage, `list of ${effect.name}`, list, stage.values);
    const found = listed(effect, list, answer, stage.values, stage.lookups);
    stage.note('other', `has ${found.text}`);
    changes.push(...found.changes);
  }
  return changes;
}
