/**
 * Draws and shrinks the scenarios in which the search injects faults into a coordinator; scenario.ts explains their fields. `baseScenarios` are fixed ones, and
 * `smaller` lists simpler variants of a failing one. Seeds depend on the order of the calls of `dice`, the seeded random source. `learntSchema` is what the
 * named cases have found out about the target.
 *
 * `dice.one` picks an element, and `dice.magnitude(low, high)` draws a number from a wide range. In a scenario, `atEachCall` and `logAlways` are faults that
 * apply throughout, and `outageMs` is how long a fault lasts. In a composite, `called` replaces `n` in the id, and `isAlike` makes all acts equal.
 */
import * as z from 'zod';
import type { Dice } from '../../../../conformance/harness/search/dice.ts';
import type { ScheduleGenerator } from '../../../../conformance/harness/search/generator.ts';
import { type CoordinatorCase, MITIGATION_CHILDREN, oneComposite, SPLIT_CHILDREN } from './case.ts';
import { UNUSUAL_CHILD_IDS, UNUSUAL_COMPOSITE_NAMES } from './cases.ts';
import { capabilitiesSchema } from './contract.ts';
import { FAULTS } from './faults.ts';
import {
  type ChildSpec,
  COMPOSITE_DEFECTS,
  type CompositeSpec,
  type CoordinatorScenario,
  FAULTS_FOR_EACH_CALL,
  LOG_REPLY_FAULTS,
  scenarioSchema,
  UNNAMED_ERROR_CODES,
} from './scenario.ts';

export const learntSchema = z.strictObject({
  capabilities: capabilitiesSchema.nullable().default(null),
  /** The indexes of the `CHART_PATHS` that the target has followed. */
  walked: z.array(z.int()).default([]),
});
type KnownCapabilities = z.infer<typeof learntSchema>;

function drawComposite(dice: Dice, n: number, mitigates: boolean): CompositeSpec {
  const [isMitigated, isSplit, isRefused] = [mitigates && dice.chance(0.35), dice.chance(0.3), dice.chance(0.2)];
  const ids = dice.chance(0.2) ? dice.shuffled(UNUSUAL_CHILD_IDS) : [];
  const children = Array.from(
    { length: dice.chance(0.15) ? dice.int(5, 8) : dice.int(2, 4) },
    (_, index): ChildSpec => {
      const kind = isMitigated && index > 0 ? dice.one([undefined, 'last', 'optional'] as const) : undefined;
      const refuses = dice.chance(kind === undefined ? Number(isRefused) * 0.4 : 0.25);
      return {
        ...(kind === undefined ? {} : { kind }),
        ...(ids[index] === undefined ? {} : { id: ids[index] }),
        ...(refuses ? { refuses: dice.one(['EF-023', 'EF-040', 'EF-041', 'EF-081', 'NO_STOCK']) } : {}),
        ...(isSplit && kind === undefined && dice.chance(0.4) ? { cannotPost: true } : {}),
        ...(dice.chance(0.15) ? { keeps: dice.one([1, 2, 5]) } : {}),
        ...(dice.chance(0.15) ? { ttlMs: dice.magnitude(20_000, 1_000_000) } : {}),
      };
    },
  );
  return {
    n,
    children: dice.shuffled(children),
    variant: dice.int(0, 11),
    ...(dice.chance(0.3) ? { called: dice.one(UNUSUAL_COMPOSITE_NAMES) } : {}),
    ...(dice.chance(0.3)
      ? {
          deadlineMs: dice.chance(0.1)
            ? dice.one([-1_000, 0, 1])
            : dice.magnitude(500, dice.one([86_400_000, 4_400_000_000])),
        }
      : {}),
    ...(dice.chance(0.15) ? { isAlike: true } : {}),
    ...(dice.chance(0.3) ? { error: dice.one(UNNAMED_ERROR_CODES) } : {}),
    ...(dice.chance(0.04) ? { isRevoked: true } : {}),
    ...(n > 1 && dice.chance(0.35) ? { afterMs: dice.magnitude(500, 4_000_000) } : {}),
    ...(n > 1 && !isMitigated && dice.chance(0.1) ? { defect: dice.one(COMPOSITE_DEFECTS) } : {}),
  };
}

/** Makes a composite with the same id and children but other acts, and so another digest. A coordinator that keys its state by id alone confuses the two. */
const withSameIdAs = (first: CompositeSpec, n: number): CompositeSpec => ({
  ...first,
  called: first.called ?? String(first.n),
  n,
});

function basesOf({ capabilities }: KnownCapabilities): readonly CoordinatorScenario[] {
  const split = { n: 1, children: SPLIT_CHILDREN };
  const mitigated: readonly ChildSpec[][] = [
    [...MITIGATION_CHILDREN, { kind: 'optional' }],
    [{}, { cannotPost: true }, { kind: 'last' }, { kind: 'optional' }],
    [{}, { kind: 'last', refuses: 'EF-040' }, { kind: 'last' }],
  ];
  return [
    oneComposite(),
    oneComposite([{}, { refuses: 'EF-023' }]),
    { composites: [split, withSameIdAs(split, 2)] },
    ...(capabilities?.compensation === true ? [oneComposite([{ keeps: 5 }, { cannotPost: true }, {}])] : []),
    ...(capabilities?.mitigation === true ? mitigated.map((children) => oneComposite(children)) : []),
  ];
}

function drawComposites(dice: Dice, { capabilities }: KnownCapabilities): CompositeSpec[] {
  const drawn = (n: number) => drawComposite(dice, n, capabilities?.mitigation === true);
  const first = drawn(1);
  const others = Array.from({ length: dice.chance(0.7) ? 0 : dice.int(1, dice.chance(0.1) ? 11 : 3) }, (_, index) =>
    dice.chance(0.25)
      ? {
          ...(dice.chance(0.3) ? { ...first, n: index + 2 } : withSameIdAs(first, index + 2)),
          ...(dice.chance(0.4) ? { afterMs: dice.magnitude(500, 4_000_000) } : {}),
        }
      : drawn(index + 2),
  );
  return [first, ...others];
}

const withoutEachField = <Spec extends object>(spec: Spec): Partial<Spec>[] =>
  Object.keys(spec).map(
    (omitted) => Object.fromEntries(Object.entries(spec).filter(([name]) => name !== omitted)) as Partial<Spec>,
  );

export const GENERATOR: ScheduleGenerator<CoordinatorScenario, CoordinatorCase, KnownCapabilities> = {
  scenario: scenarioSchema,
  faults: FAULTS,
  defaultRuns: () => 500,
  baseScenarios: basesOf,
  draw(dice, known) {
    const atEachCall = dice.chance(0.25)
      ? dice.weighted(FAULTS_FOR_EACH_CALL, (each) => (each === 'kill-after' ? 4 : 1))
      : undefined;
    const logAlways = LOG_REPLY_FAULTS.filter(() => dice.chance(0.3));
    const isBase = atEachCall !== undefined && dice.chance(0.7);
    return {
      composites: isBase ? dice.one(basesOf(known)).composites : drawComposites(dice, known),
      outageMs: dice.magnitude(500, 400_000_000),
      steps: dice.magnitude(1, 30),
      newestFirst: dice.chance(0.4),
      ...(atEachCall !== undefined && { atEachCall }),
      ...(logAlways.length > 0 && { logAlways }),
    };
  },
  smaller({ composites, ...times }) {
    const fewer =
      composites.length < 2 ? [] : composites.map((omitted) => composites.filter((each) => each !== omitted));
    const plainer = composites.flatMap((each) => {
      const { n, children, ...more } = each;
      const shorter = children.slice(0, -1);
      const simpler = [
        ...(shorter.length > 1 && shorter.some(({ kind }) => kind === undefined)
          ? [{ ...each, children: shorter }]
          : []),
        ...(Object.keys(more).length > 1 ? [{ n, children }] : []),
        ...withoutEachField(more).map((less) => ({ n, children, ...less })),
        ...children.flatMap((child) =>
          withoutEachField(child).map((less) => ({
            ...each,
            children: children.map((old) => (old === child ? less : old)),
          })),
        ),
      ];
      return simpler.map((made) => composites.map((other) => (other === each ? made : other)));
    });
    const usual =
      Object.keys(times).length > 0 ? [{}, ...withoutEachField(times)].map((less) => ({ composites, ...less })) : [];
    return [...[...fewer, ...plainer].map((each) => ({ ...times, composites: each })), ...usual];
  },
  caseOf: (scenario, injector) => ({
    id: 'generated',
    title: [
      ...scenario.composites.map(({ n, children }) => `composite c${n} with ${children.length} children`),
      ...(scenario.crowd === undefined ? [] : [`${scenario.crowd.count} others that come to their end`]),
      ...(scenario.atEachCall === undefined
        ? []
        : [`at each call from the CAS on ${FAULTS[scenario.atEachCall].text}`]),
      ...(scenario.logAlways ?? []).map((style) => `whenever it could ${FAULTS[style].text}`),
    ].join(', '),
    clauses: ['CEF-COO-02'],
    hint: 'follow the schedule to the first step that docs/extras/production/coordinator-contract.md does not allow',
    schedules: [[scenario, () => injector]],
  }),
};
