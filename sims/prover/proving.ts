/** The verdict on each property of a draft: proved by views, violated in a search or a seeded run, or neither. */
import type { Tables } from '../../model/composite/changed-transitions.ts';
import type { Property } from '../../properties/property.ts';
import type { ProofResult, ProvedProperty } from '../../properties/results/result.ts';
import type { FoundTrace } from '../model-checker/counterexamples/failure.ts';
import type { Slices } from '../model-checker/slices.ts';
import type { Failure } from '../run/failures/failure.ts';
import { Attempt, idsOf, type ProofSetting, type Summary, type Unproved } from './attempt.ts';
import type { CrossCheck, CrossChecked } from './cross-check.ts';
import { type BoundedSearch, refuting } from './refutation.ts';

export interface Provable extends Pick<ProofResult, 'subject' | 'assumptions'> {
  readonly system: Parameters<typeof refuting>[0];
  /** A property is proved if it is in every setting that has it. One that none has is left to `verify`. */
  readonly settings: readonly ProofSetting[];
  /** Why nothing can be proved of this draft. */
  readonly beyond?: Unproved;
  /** Null if the draft claims the property. */
  readonly unclaimed: (property: Property) => string | null;
  /** The names of properties that the draft's file adds. */
  readonly own: readonly string[];
  readonly summarize: Summary;
  readonly searches: readonly (readonly BoundedSearch[])[];
  readonly crossCheck: CrossCheck;
  /** The transitions that the draft changes, and that none of these tables has been asked for. */
  readonly unreached?: (tables: readonly Tables[]) => readonly string[];
  /** The faults that may reach those. */
  readonly warnings?: (tables: readonly Tables[]) => readonly string[];
  /** The mistakes that keep a handler from being checked. */
  readonly unchecked?: readonly string[] | undefined;
}

export interface Proved {
  readonly result: ProofResult;
  readonly traces: readonly FoundTrace[];
  readonly failures: readonly Failure[];
  /** They record the transitions that came up in the invariants. */
  readonly tables: readonly Tables[];
}

const NOT_CROSS_CHECKED: CrossChecked = { runs: 0, violated: new Map() };
const LEFT = { verdict: 'left to verify', remark: null, view: null } as const;

/** `runs`: the seeded runs of the cross-check. */
export function* proving(provable: Provable, mostViews: number, runs = 0): Slices<Proved> {
  const { system, subject, assumptions, settings, beyond, unclaimed } = provable;
  const attempt = new Attempt(
    system.properties.map(({ id }) => id),
    mostViews,
    provable.summarize,
  );
  const lacking = (id: string): readonly ProofSetting[] =>
    settings.filter(({ problems }) => !problems.flatMap(idsOf).includes(id));
  const tried = system.properties.filter(({ id }) => lacking(id).length < settings.length);
  const required = tried.filter((each) => unclaimed(each) === null);
  if (beyond !== undefined) for (const { id } of tried) attempt.unproved.set(id, beyond);
  yield* attempt.trying(settings);
  const open = required.filter(({ id }) => attempt.unproved.has(id));
  const searched = yield* refuting(system, open, provable.searches);
  const inRuns = runs === 0 ? NOT_CROSS_CHECKED : yield* provable.crossCheck(runs);
  /** Seeded runs check every claim of the draft, also those that the prover leaves to `verify`. */
  const claimed = system.properties.filter((each) => unclaimed(each) === null);
  const refutations = claimed.flatMap(({ id }) => searched.get(id) ?? inRuns.violated.get(id) ?? []);

  function judged(each: Property): Pick<ProvedProperty, 'verdict' | 'remark' | 'view' | 'exercised'> {
    const [unproved, excuse] = [attempt.unproved.get(each.id), unclaimed(each)];
    if (refutations.some(({ summary }) => summary.property === each.id)) {
      const isProvedToo = unproved === undefined && lacking(each.id).length === 0;
      const remark = 'the prover had found a proof, which is a bug of the prover: please report it with this draft';
      return { verdict: 'violated', remark: isProvedToo ? remark : null, view: null };
    }
    if (tried.includes(each) && unproved === undefined) {
      const exercised = attempt.exercised.has(each.id);
      const remarks = [
        ...(exercised ? [] : ['it never comes up under these faults']),
        ...lacking(each.id).map(({ name }) => `with ${name}, it is left to verify`),
      ];
      return { verdict: 'proved', remark: remarks.join('; ') || null, view: null, exercised };
    }
    if (excuse !== null) return { verdict: 'not claimed', remark: excuse, view: null };
    if (unproved !== undefined) return { verdict: 'not proved', remark: unproved.why, view: unproved.view };
    return LEFT;
  }

  const unreached = attempt.tables.length === 0 ? [] : (provable.unreached?.(attempt.tables) ?? []);
  const warnings = unreached.length === 0 ? [] : (provable.warnings?.(attempt.tables) ?? []);
  return {
    result: {
      draft: system.name,
      subject,
      assumptions,
      settings: settings.map(({ name }) => ({ name, views: attempt.views.get(name) ?? 0 })),
      invariant: [...attempt.summary.keys()]
        .sort()
        .map((given) => ({ given, states: [...(attempt.summary.get(given) ?? [])].sort() })),
      seededRuns: inRuns.runs,
      unreached,
      ...(warnings.length > 0 && { warnings }),
      ...(provable.unchecked && { unchecked: provable.unchecked }),
      properties: [
        ...system.properties.map((each) => {
          const verdict = judged(each);
          const isRequired = verdict.verdict === 'violated' || (required.includes(each) && verdict.exercised !== false);
          return { property: each.id, rule: each.rule, required: isRequired, ...verdict };
        }),
        ...provable.own.map((property) => ({
          property,
          rule: "A property of the draft's file.",
          required: false,
          ...LEFT,
        })),
      ],
      failures: refutations.map(({ summary }) => summary),
    },
    tables: attempt.tables,
    traces: refutations.flatMap(({ trace }) => trace ?? []),
    failures: refutations.flatMap(({ failure }) => failure ?? []),
  };
}

/** For those who only ask whether these properties are proved. */
export const narrowed = ({ unreached: _, ...provable }: Provable, ids: readonly string[]): Provable => ({
  ...provable,
  system: { ...provable.system, properties: provable.system.properties.filter(({ id }) => ids.includes(id)) },
  searches: [],
});
