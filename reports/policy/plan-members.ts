/**
 * The plan of a run holds every option that the result depends on. This table says, for each kind of run, how a policy
 * notices that someone has weakened an option (a field of the plan), or why the option cannot weaken a run.
 *
 * A record can be begun only with a plan whose fields all stand here. So the compiler refuses a new option until
 * someone has decided whether the option can make a run easier.
 *
 * `runs/library/suite-options.ts` says how the options of a suite reach its plan.
 *
 * An older policy must keep its answers. So let a new field add to `atLeast`, `atMost` or `with` of the effort, since
 * a policy does not constrain what it does not name there.
 */

import * as z from 'zod';
import { type Effort, effortSchema, SEEDED_RUNS } from '../../properties/results/effort.ts';
import { warningRulesSchema } from '../../properties/results/remarks/index.ts';
import type { RunHeader, RunRecord } from '../run/index.ts';
import { DISHONEST_COORDINATOR } from '../text/claims.ts';
import {
  atLeast,
  boundsSchema,
  closureSchema,
  effortOfBounds,
  effortOfClosure,
  effortOfDepth,
  effortOfScenarios,
  effortOfSearches,
  effortOfTrust,
  featureIf,
  isEffectsSearch,
  isEffectsTest,
  scenariosSchema,
  withObservedLedger,
  withObservedPastOrders,
} from './member-efforts.ts';

export type PlanFieldTable = Readonly<Record<string, Treatment>>;

/** A field adds to the effort, or is compared in another way, or is harmless, or has fields of its own. */
type Treatment =
  | { readonly effortOf: (value: unknown, record: RunRecord) => Effort }
  | { readonly comparedThrough: 'facts' | 'checks' | 'the normal form of the test' | 'the member effort' }
  | { readonly harmlessBecause: string }
  | { readonly members: PlanFieldTable };

/** The field adds to the effort of a run. A value of another shape, as from an earlier release, adds nothing. */
const compared = <Value>(schema: z.ZodType<Value>, effortOf: (value: Value, record: RunRecord) => Effort) => ({
  effortOf(value: unknown, record: RunRecord): Effort {
    const read = schema.safeParse(value);
    return read.success ? effortOf(read.data, record) : {};
  },
});

const harmless = (reason: string) => ({ harmlessBecause: reason });

/** The record also has the field as a fact, which `POLICY_FACTS` in `policy.ts` lets a policy demand. */
const AS_FACT = { comparedThrough: 'facts' } as const;
/** The field selects checks, and a policy lists the checks that it requires. */
const AS_CHECKS = { comparedThrough: 'checks' } as const;
/** The field comes from the file that describes the test, and `test-changes.ts` notices every edit of that file. */
const AS_TEST = { comparedThrough: 'the normal form of the test' } as const;
/** The plan has a field `effort`, which already includes this one. */
const IN_EFFORT = { comparedThrough: 'the member effort' } as const;

const UNDER_TEST = harmless('it is the code or the design under test, which a pull request may change');
const SEED = harmless('no seed is weaker than another');
const SEARCH_LIMIT = harmless('a search that reaches the limit is not judged');
const REDUCTION = harmless('it changes the cost of a search, and not the verdict');
const DERIVED = harmless('it only describes what follows from other members');

const list = z.array(z.unknown());
const flag = z.boolean().default(false);
/** The command has computed this part of the effort itself, for example from the limits in a user's file. */
const EFFORT = compared(effortSchema, (effort, record) =>
  withObservedPastOrders(withObservedLedger(effort, record), record),
);
/** The corpus is the list of schedules that once failed, and that each run replays first. */
const CORPUS = compared(list, (saved) => atLeast('saved schedules', saved.length));

/** Only the accepted warnings count here, since `standing.ts` disqualifies a run that was told to pass in spite of warnings. */
const WARNING_RULES = compared(warningRulesSchema, ({ accepted }) => ({ acceptedWarnings: accepted }));

/** The plan of `sim` and `main`. */
const CAMPAIGN = {
  warningRules: WARNING_RULES,
  kind: DERIVED,
  draft: AS_FACT,
  /** The digest of the file in which the draft is written. */
  written: UNDER_TEST,
  act: AS_TEST,
  scenarios: compared(scenariosSchema, effortOfScenarios),
  seed: SEED,
  runs: AS_FACT,
  /** How often each property must be exercised. */
  minimum: AS_FACT,
  corpus: CORPUS,
  blockRuns: harmless('it only divides the work'),
};

/** The plans of `test` for every role, including `effects` and `party`, and of `check --system`. */
const CONFORMANCE = {
  role: AS_FACT,
  target: AS_FACT,
  suite: AS_FACT,
  level: AS_FACT,
  digest: UNDER_TEST,
  suiteId: harmless('it only tells two suites of a test runner apart'),
  testSuite: AS_FACT,
  seed: SEED,
  runs: AS_FACT,
  /** No option has asked for the random search, so the search is left out where it does not apply. */
  isDefault: AS_FACT,
  mostFailures: harmless('a search that ends early has played a smaller share of its schedules, which is compared'),
  depth: compared(z.number(), effortOfDepth),
  samples: compared(z.number(), (count, record) => atLeast('samples at depth 3', isEffectsSearch(record) ? count : 0)),
  /** Under `test effects`, `only` lists the saved failures to replay. Elsewhere it names cases, which are checks. */
  only: compared(list, (saved, record) => atLeast('saved schedules', isEffectsTest(record) ? saved.length : 0)),
  corpus: CORPUS,
  probe: compared(z.string(), () => ({ with: ['--probe'] })),
  /** `test effects` leaves some schedules out, unless it has `--all`. */
  isPruned: compared(z.boolean(), (isPruned, record) => featureIf(!isPruned && isEffectsSearch(record), '--all')),
  effort: EFFORT,
  powerLoss: IN_EFFORT,
  realTime: compared(flag, (isReal, record) =>
    featureIf(!isReal && isEffectsTest(record), 'skipped time (see --real-time)'),
  ),
  /** `--contain` cuts the tested program off from the network. */
  isContained: compared(flag, (isContained) => featureIf(isContained, '--contain')),
  cases: AS_CHECKS,
  /** The effects file states nothing to check, so the checks of the run are not judged. */
  lacksCheck: AS_CHECKS,
  canPrepare: AS_TEST,
  subject: DERIVED,
  limitations: DERIVED,
  unseen: DERIVED,
  system: AS_TEST,
  as: compared(z.string(), (role) => ({ with: [`--as ${role}`] })),
  maxStates: IN_EFFORT,
  warningRules: WARNING_RULES,
};

/** The plan of `verify`. One of `act`, `delegation` and `plan` is the document that describes the transaction. */
const VERIFICATION = {
  draft: AS_FACT,
  act: AS_TEST,
  delegation: AS_TEST,
  plan: AS_TEST,
  bounds: AS_FACT,
  warningRules: WARNING_RULES,
  settings: {
    members: {
      runs: compared(z.number(), (runs) => atLeast(SEEDED_RUNS, runs)),
      participants: compared(z.number(), (count) => atLeast('participants', count)),
      closure: compared(closureSchema, effortOfClosure),
      liveness: compared(flag, (isChecked) => featureIf(isChecked, 'closure')),
      deadlock: compared(flag, (isChecked) => featureIf(isChecked, '--deadlock')),
      order: REDUCTION,
      symmetry: REDUCTION,
      deadMessages: REDUCTION,
      packed: REDUCTION,
      searchAlone: REDUCTION,
      mostStates: SEARCH_LIMIT,
      mostGraphStates: SEARCH_LIMIT,
      mostBytes: SEARCH_LIMIT,
    },
  },
};

const comparesComposites = ({ header }: RunRecord): boolean => Object(header.plan).children !== undefined;

const COMPARISON = {
  drafts: AS_FACT,
  draftFile: AS_FACT,
  children: AS_FACT,
  bounds: compared(boundsSchema.optional(), (bounds, record) =>
    bounds === undefined
      ? featureIf(comparesComposites(record), 'a search for each kind of fault (see --allow)')
      : effortOfBounds(bounds),
  ),
  settings: compared(z.array(z.object({ bounds: boundsSchema })), effortOfSearches),
  /** Any other accepted rule is a check that is no longer required. */
  accepted: compared(z.array(z.string()).default([]), (accepted, record) =>
    featureIf(
      comparesComposites(record) && !accepted.includes(DISHONEST_COORDINATOR),
      'a dishonest coordinator (see --accept)',
    ),
  ),
  /** Below its default, the proofs of the two drafts are not compared. */
  mostStates: compared(z.number(), (states) => atLeast('--max-states', states)),
  vectors: compared(flag, (areListed) => featureIf(areListed, '--vectors')),
  sink: { members: { target: AS_FACT, probe: CONFORMANCE.probe, effort: EFFORT } },
  warningRules: WARNING_RULES,
};

/** The plan of `check`. */
const TRACE = {
  trace: AS_FACT,
  draft: compared(z.string().optional(), (draft) => ({
    with: [draft === undefined ? 'the draft that the trace names (see --draft)' : `--draft ${draft}`],
  })),
  trust: compared(z.string().optional(), effortOfTrust),
  named: compared(z.array(z.string()), (ids) => ({ with: ids.map((id) => `--require ${id}`) })),
  rogueCoordinator: compared(flag, (isRogue) =>
    featureIf(!isRogue, 'the rules of an honest coordinator (see --rogue-coordinator)'),
  ),
};

const BUILT_IN = harmless('no option changes it');

export const PLAN_FIELDS = {
  main: CAMPAIGN,
  campaign: CAMPAIGN,
  conformance: CONFORMANCE,
  verification: VERIFICATION,
  comparison: COMPARISON,
  trace: TRACE,
  proof: { draft: AS_FACT, subject: AS_FACT, effort: EFFORT, warningRules: WARNING_RULES },
  lint: { document: AS_FACT, draft: compared(z.string(), (draft) => ({ with: [`--draft ${draft}`] })) },
  replay: { failure: AS_FACT, draft: AS_FACT },
  mutations: {
    act: BUILT_IN,
    scenarios: BUILT_IN,
    seed: SEED,
    ids: AS_CHECKS,
    limit: harmless('a mutation that is not noticed within the limit does not pass'),
    /** The number of failing runs that are shrunk in search of the shortest one. */
    enough: harmless('it only shortens the runs that are shown'),
  },
  matrix: {
    draft: AS_FACT,
    written: UNDER_TEST,
    ids: AS_CHECKS,
    only: AS_CHECKS,
    omissions: AS_CHECKS,
    plan: BUILT_IN,
    participants: compared(z.number(), (count) => atLeast('participants', count)),
    mostStates: SEARCH_LIMIT,
  },
  findings: {},
  command: {},
} satisfies Record<RunHeader['kind'], PlanFieldTable>;

export type PlanKind = keyof typeof PLAN_FIELDS;

/** The names of the fields of `Plan` that `Table` lacks. */
type Unclassified<Table, Plan> = Plan extends object
  ? {
      [Name in keyof Plan]-?: Name extends keyof Table
        ? Table[Name] extends { readonly members: infer Inner }
          ? Unclassified<Inner, Plan[Name]>
          : never
        : Name;
    }[keyof Plan & string]
  : never;

/** If there are such names, no plan has this type, and the compiler's error says what to do. */
type Demand<Names> = [Names] extends [never]
  ? unknown
  : { readonly 'classify this member in reports/policy/plan-members.ts': Names };

/** `Plan`, if all its fields are classified. Unlike the compiler's check of excess properties, this sees through a spread. */
export type Classified<Kind extends PlanKind, Plan> = Plan &
  NoInfer<Demand<Unclassified<(typeof PLAN_FIELDS)[Kind], Plan>>>;

declare const CLASSIFIED: unique symbol;

/** A plan, or a part of one, whose fields were checked before their names were forgotten. Only `classified` makes one. */
export type PlanOf<Kind extends PlanKind> = { readonly [CLASSIFIED]: Kind };

export const classified = <Kind extends PlanKind, Plan extends object>(_kind: Kind, plan: Classified<Kind, Plan>) =>
  plan as Plan & PlanOf<Kind>;
