/**
 * Adds up the parts of a run that an earlier release has made. The result is that release's: it judges what the release
 * judged, and its record keeps the name of the release, so that a gate does not take it for a pass.
 */
import type { Role } from '../../conformance/harness/role.ts';
import { caseKey } from '../../conformance/harness/runner/case-record.ts';
import type { Parsed } from '../../model/input.ts';
import type { Property } from '../../properties/property.ts';
import type { RunHeader, RunRecord, RunUnit } from '../../reports/index.ts';
import { isLess } from '../../reports/policy/policy.ts';
import { blockKey, blockValue, readBlock } from '../../sims/run/campaign/block-journal.ts';
import type { FailingRun } from '../../sims/run/campaign/block-result.ts';
import { scenarioOf } from '../../sims/run/campaign/campaign.ts';
import { blocksOf } from '../../sims/run/campaign/parts.ts';
import { draftDigestOf, type ReadPlan } from '../../sims/run/campaign/stored-plan.ts';
import { runWithChoices } from '../../sims/run/run.ts';
import type { SystemKind } from '../../sims/run/systems/kind.ts';
import type { System } from '../../sims/system.ts';
import { badInput } from '../input-error.ts';
import { readAnyPlan } from '../kinds/engines.ts';
import { notice } from '../notices.ts';
import { VERSION } from '../version.ts';

/** The properties in the order in which the blocks of a release count them. A protocol counts its own. */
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
  if (isLess(VERSION, release)) return undefined;
  return COUNTED_SINCE.findLast(([since]) => !isLess(release, since))?.[1];
}

export const canAddUp = ({ release }: RunHeader): boolean => countedBy(release) !== undefined;

/** Refuses parts that cannot be added up, and says whose result it is if they are of an earlier release. */
export function checkRelease(header: RunHeader): void {
  const { release } = header;
  if (!canAddUp(header))
    throw badInput(`the parts are of finality ${release}, and this is ${VERSION}`, 'merge them with that release');
  if (release !== VERSION)
    notice(`note: the parts are of finality ${release}, and so is the result; a gate needs a run of ${VERSION}`);
}

type Named = (draft: string, kind: SystemKind['name'], act?: unknown) => Parsed<System>;

/** The digest of a draft file covers the model of its release, so it is compared only within one release. */
export function readPlanOf({ release, plan }: RunHeader, named: Named): Parsed<ReadPlan> {
  const { draft, kind, written }: Partial<ReadPlan['plan']> = Object(plan);
  if (release === VERSION || typeof written !== 'string' || typeof draft !== 'string' || kind === undefined)
    return readAnyPlan(plan, named);
  const system = named(draft, kind);
  return system.ok ? readAnyPlan({ ...Object(plan), written: draftDigestOf(system.value) }, () => system) : system;
}

interface Campaign extends ReadPlan {
  readonly units: readonly RunUnit[];
}

/** The same campaign with its counters in today's order. Properties that came later are not judged. */
export function migratedCampaign({ release, migratedFrom }: RunHeader, campaign: Campaign): Campaign {
  if (release === VERSION) return campaign;
  const { plan, system } = campaign;
  const ids = system.properties.map(({ id }) => id);
  const counted = (migratedFrom === 3 ? COUNTED_IN_EVENTS_3 : countedBy(release))?.[plan.kind]?.split(/\s+/) ?? ids;
  const reordered = (counts: readonly number[]): readonly number[] => ids.map((id) => counts[counted.indexOf(id)] ?? 0);
  const stored = new Map(campaign.units.map(({ key, value }) => [key, value]));
  const unplayable = new Set<string>();
  /** A violation still counts if its tape no longer shows it; it only has no counterexample then. */
  const isPlayable = ({ run, property, tape }: FailingRun): boolean => {
    const { violations } = runWithChoices(system, plan.act, scenarioOf(plan, run), tape);
    return violations.some((each) => each.property === property) || !unplayable.add(property);
  };
  const units = blocksOf(plan).flatMap((part): readonly RunUnit[] => {
    const key = blockKey({ draft: plan.draft, ...part });
    const block = readBlock(stored.get(key), { ...part, wantHashes: true });
    if (block === undefined) return [];
    const value = blockValue({
      ...block,
      violations: reordered(block.violations),
      exercised: reordered(block.exercised),
      unjudged: reordered(block.unjudged),
      failing: block.failing.filter(isPlayable),
    });
    return [{ key, value }];
  });
  if (unplayable.size > 0)
    notice(
      `note: some runs that violated ${[...unplayable].join(', ')} go another way in this release; they still count`,
    );
  const isLeftOut = (property: Property): boolean => !counted.includes(property.id) || system.isLeftOut(property);
  return { plan, system: Object.assign(Object.create(system), { isLeftOut }), units };
}

/** The role with the suite that the parts have run. If a part lacks one of its own cases, that case stays missing. */
export function roleOfParts(role: Role, suite: string, parts: readonly RunRecord[]): Role {
  if (parts.every(({ header }) => header.release === VERSION)) return role;
  const casesIn = ({ units }: RunRecord) => role.cases.filter(({ id }) => units.some(({ key }) => key === caseKey(id)));
  const isWhole = parts.every((part) =>
    part.about.some(({ name, value }) => name === 'cases' && value === casesIn(part).length),
  );
  const run = new Set(parts.flatMap(casesIn));
  return { ...role, suite, cases: isWhole ? role.cases.filter((each) => run.has(each)) : role.cases };
}
