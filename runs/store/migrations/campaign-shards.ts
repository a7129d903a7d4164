/**
 * Lets today's release merge the shards ("parts") that an earlier release has made. The result is that release's: it
 * judges what the release judged, and its record keeps the release's number, so that a gate does not take it for a
 * pass.
 *
 * A shard of a simulation stores blocks of runs, each with lists of counters. A counter's position says which property
 * it counts. That order depends on the release, and for the oldest records on their format (`migratedFrom`, "events
 * 3"). If a release counted `T1 I1` and today's order is `T1 NoSplit I1`, its list `[2, 5]` becomes `[2, 0, 5]`. The three lists count
 * the runs that have violated a property, that have put it to the test (`exercised`), and that could not judge it (`unjudged`).
 *
 * `suite-shards.ts` does the same job for the shards of a test suite.
 */
import { isObject } from '../../../conformance/io/values.ts';
import type { Parsed } from '../../../model/input.ts';
import type { Property } from '../../../properties/property.ts';
import type { RunHeader, RunUnit } from '../../../reports/index.ts';
import { isBelowMinimum } from '../../../reports/policy/policy.ts';
import { blockKey, blockValue, readBlock } from '../../../sims/run/campaign/block-journal.ts';
import type { FailingRun } from '../../../sims/run/campaign/block-result.ts';
import { scenarioOf } from '../../../sims/run/campaign/campaign.ts';
import { blocksOf } from '../../../sims/run/campaign/parts.ts';
import { draftDigestOf, type ReadPlan } from '../../../sims/run/campaign/stored-plan.ts';
import { runWithChoices } from '../../../sims/run/run.ts';
import type { SystemKind } from '../../../sims/run/systems/kind.ts';
import type { System } from '../../../sims/system.ts';
import { badInput } from '../../input-error.ts';
import { readAnyPlan } from '../../kinds/engines.ts';
import { notice } from '../../notices.ts';
import { VERSION } from '../../version.ts';

/** For each kind of simulated system, the ids of its properties in the order in which the blocks of a release count them. */
type Counted = Readonly<Partial<Record<SystemKind['name'], string>>>;

const COUNTED_IN_EVENTS_3: Counted = {
  composite: `T1 NoSplit I1 I2 I1w I2w I3 I4 A1 A2 A3 WIN REDRIVE RCPT DUP EXTRA BIND CUR LIFE DURA LIN HOLD CODES OPS
    FENCE COVER NO-TIMEOUT-RELEASE CLOSE TB T2`,
};

const COUNTED_IN_EVENTS_4: Counted = {
  composite: `T1 NoSplit I1 I2 I1w I2w I3 I4 A1 A2 A3 WIN REDRIVE RCPT DUP EXTRA BIND CUR LIFE DURA LIN HOLD CODES OPS
    CAUSE FENCE COVER NO-TIMEOUT-RELEASE ANSWER CLOSE TB T2`,
  'delegated task': `GATE-LEAK GATE-RELEASE GATE-TIMEOUT GATE-DOUBLE GATE-ONCE GATE-APPROVAL GATE-KEY GATE-REPEAT
    GATE-BIND GATE-MIX GATE-DURA GATE-FINAL GATE-LATE GATE-SURF GATE-SKIP GATE-IDREV GATE-WRITEOFF GATE-ALERT
    GATE-ASK GATE-ANSWER GATE-CLOSE`,
  saga: `SAGA-LEAK SAGA-SUCCESS SAGA-DOUBLE SAGA-PHANTOM SAGA-UNKNOWN SAGA-KEY SAGA-ORDER SAGA-PROOF
    SAGA-INVARIANT SAGA-VERSION SAGA-STATE SAGA-PERMIT SAGA-MANUAL SAGA-DUTIES SAGA-CONTAINED
    SAGA-DISCHARGED SAGA-CLOSE JRN`,
};

/** Each order holds from its release until that of the next row. A release that changes the properties adds a row. */
const COUNTED_SINCE: readonly (readonly [release: string, counted: Counted])[] = [['0.1.0', COUNTED_IN_EVENTS_4]];

/** Undefined for a later release: its counters may stand for properties that are unknown here. */
export function countedBy(release: string): Counted | undefined {
  if (isBelowMinimum(VERSION, release)) return undefined;
  return COUNTED_SINCE.findLast(([since]) => !isBelowMinimum(release, since))?.[1];
}

export const canMergeShardsOfRelease = ({ release }: RunHeader): boolean => countedBy(release) !== undefined;

/** Refuses parts that cannot be added up, and says whose result it is if they are of an earlier release. */
export function checkRelease(header: RunHeader): void {
  const { release } = header;
  if (!canMergeShardsOfRelease(header))
    throw badInput(`the parts are of finality ${release}, and this is ${VERSION}`, 'merge them with that release');
  if (release !== VERSION)
    notice(`note: the parts are of finality ${release}, and so is the result; a gate needs a run of ${VERSION}`);
}

type FindSystem = (draft: string, kind: SystemKind['name'], act?: unknown) => Parsed<System>;

/**
 * Reads the plan of a simulation. Its field `written` is the digest of the draft file, which `readAnyPlan` compares with
 * the present file's. That digest also covers the release's own model, so it could never match for another release. The
 * present digest is then put in its place, which turns the comparison off.
 */
export function readPlanOf({ release, plan }: RunHeader, findSystem: FindSystem): Parsed<ReadPlan> {
  if (release === VERSION || !hasDraftDigest(plan)) return readAnyPlan(plan, findSystem);
  const system = findSystem(plan.draft, plan.kind);
  return system.ok ? readAnyPlan({ ...plan, written: draftDigestOf(system.value) }, () => system) : system;
}

/** `readAnyPlan` checks the rest of the plan. */
function hasDraftDigest(plan: unknown): plan is Pick<ReadPlan['plan'], 'draft' | 'kind' | 'written'> {
  return (
    isObject(plan) && typeof plan.written === 'string' && typeof plan.draft === 'string' && plan.kind !== undefined
  );
}

interface Campaign extends ReadPlan {
  readonly units: readonly RunUnit[];
}

/** The ids of the properties in the order of the record's counters, or undefined if no order is listed for this kind of system. */
function counterOrderOf({ release, migratedFrom }: RunHeader, kind: SystemKind['name']): readonly string[] | undefined {
  const counted = migratedFrom === 3 ? COUNTED_IN_EVENTS_3 : countedBy(release);
  return counted?.[kind]?.split(/\s+/);
}

/** The same campaign with its counters in today's order. Properties that came later are not judged. */
export function migratedCampaign(header: RunHeader, campaign: Campaign): Campaign {
  if (header.release === VERSION) return campaign;
  const { plan, system } = campaign;
  const ids = system.properties.map(({ id }) => id);
  // A user's own protocol brings its properties with it, so their order does not depend on the release.
  const counted = counterOrderOf(header, plan.kind) ?? ids;
  const reordered = (counts: readonly number[]): readonly number[] => ids.map((id) => counts[counted.indexOf(id)] ?? 0);
  const stored = new Map(campaign.units.map(({ key, value }) => [key, value]));
  const notReproduced = new Set<string>();
  /** Replays the recorded random choices (`tape`). If they no longer violate the property, the violation counts without a counterexample. */
  const reproduces = ({ run, property, tape }: FailingRun): boolean => {
    const { violations } = runWithChoices(system, plan.act, scenarioOf(plan, run), tape);
    const isViolated = violations.some((each) => each.property === property);
    if (!isViolated) notReproduced.add(property);
    return isViolated;
  };
  const units = blocksOf(plan).flatMap((part): readonly RunUnit[] => {
    const key = blockKey({ draft: plan.draft, ...part });
    // The blocks of a campaign are stored with a hash of each run, and a block is read only in the form in which it was stored.
    const block = readBlock(stored.get(key), { ...part, wantHashes: true });
    if (block === undefined) return [];
    const value = blockValue({
      ...block,
      violations: reordered(block.violations),
      exercised: reordered(block.exercised),
      unjudged: reordered(block.unjudged),
      failing: block.failing.filter(reproduces),
    });
    return [{ key, value }];
  });
  if (notReproduced.size > 0)
    notice(
      `note: some runs that violated ${[...notReproduced].join(', ')} go another way in this release; they still count`,
    );
  const isLeftOut = (property: Property): boolean => !counted.includes(property.id) || system.isLeftOut(property);
  /** The system has methods on its prototype, which a spread would lose. */
  return { plan, system: Object.assign(Object.create(system), { isLeftOut }), units };
}
