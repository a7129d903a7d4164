/**
 * This is the whole of `finality prove`. It attempts the proofs, searches for a counterexample to each claimed property that is not
 * proved, cross-checks all with seeded runs, and gives each property its verdict.
 */

import type { Tables } from '../../model/composite/changed-transitions.ts';
import type { Property } from '../../properties/property.ts';
import { remarksField } from '../../properties/results/remarks/index.ts';
import { remarksOfUnreached } from '../../properties/results/remarks/of-models.ts';
import type { ProofResult, ProvedProperty } from '../../properties/results/result.ts';
import type { FoundTrace } from '../model-checker/counterexamples/failure.ts';
import type { Slices } from '../model-checker/slices.ts';
import type { Failure } from '../run/failures/failure.ts';
import { type Attempt, attempting, type ProofSetting, type Summary, type Unproved } from './attempt.ts';
import type { CrossCheck, CrossChecked } from './cross-check.ts';
import { propertyIdsOf } from './problem.ts';
import { type BoundedSearch, refuting } from './refutation.ts';

/** A system describes one draft to the prover in this form. A draft is one version of a model's rules. */
export interface Provable extends Pick<ProofResult, 'subject' | 'assumptions'> {
  /** The system has the draft's name and all its properties. */
  readonly system: Parameters<typeof refuting>[0];
  /** A property is proved if it is proved in every setting that has it. A property that no setting has is left to `verify`. */
  readonly settings: readonly ProofSetting[];
  /** If this is given, views cannot model the draft, and this says why. No proof is attempted then. */
  readonly beyond?: Unproved;
  /** Says why the draft does not claim a property, or returns null if it does. */
  readonly unclaimed: (property: Property) => string | null;
  /** These are the names of the properties that a user's draft file adds. They are all left to `verify`. */
  readonly own: readonly string[];
  readonly summarize: Summary;
  /** These are the rounds of bounded searches for a counterexample, from the smallest to the largest. */
  readonly searches: readonly (readonly BoundedSearch[])[];
  readonly crossCheck: CrossCheck;
  /** Names the transitions that the draft changes, and that no proof has taken. A proof says nothing about those. */
  readonly unreached?: (tables: readonly Tables[]) => readonly string[];
  /** Names further faults under which those transitions might be taken. */
  readonly warnings?: (tables: readonly Tables[]) => readonly string[];
  /** These mistakes in a user's file keep some event handler from being checked. They are passed on to the result. */
  readonly unchecked?: readonly string[] | undefined;
}

export interface Proved {
  readonly result: ProofResult;
  /** The model checker's counterexamples are saved as traces, and those of seeded runs as failure files. */
  readonly traces: readonly FoundTrace[];
  readonly failures: readonly Failure[];
  /** These are the machines' tables, which record the transitions that the proofs have taken. */
  readonly tables: readonly Tables[];
}

type Verdict = Pick<ProvedProperty, 'verdict' | 'remark' | 'view' | 'exercised'>;

const NOT_CROSS_CHECKED: CrossChecked = { runs: 0, violated: new Map() };
const LEFT_TO_VERIFY = { verdict: 'left to verify', remark: null, view: null } as const;

export function* proving(provable: Provable, maxViews: number, crossCheckRuns = 0): Slices<Proved> {
  const { system, subject, assumptions, settings, beyond } = provable;
  const attemptedIds = system.properties.map(({ id }) => id).filter((id) => isAttempted(provable, id));
  const attempt = yield* attempting(settings, beyond === undefined ? attemptedIds : [], maxViews, provable.summarize);
  if (beyond !== undefined) for (const id of attemptedIds) attempt.unproved.set(id, beyond);

  const claimed = system.properties.filter((property) => provable.unclaimed(property) === null);
  const claimedButUnproved = claimed.filter(({ id }) => attempt.unproved.has(id));
  const refutedBySearch = yield* refuting(system, claimedButUnproved, provable.searches);
  /** Seeded runs check every claimed property, including those that are proved or left to `verify`. */
  const crossChecked = crossCheckRuns === 0 ? NOT_CROSS_CHECKED : yield* provable.crossCheck(crossCheckRuns);
  const refutations = claimed.flatMap(({ id }) => refutedBySearch.get(id) ?? crossChecked.violated.get(id) ?? []);

  function resultOf(property: Property): ProvedProperty {
    const { id, rule } = property;
    const isRefuted = refutations.some(({ summary }) => summary.property === id);
    const verdict = verdictOn(property, provable, attempt, isRefuted);
    const needsProof = attemptedIds.includes(id) && claimed.includes(property) && verdict.exercised !== false;
    return { property: id, rule, required: isRefuted || needsProof, ...verdict };
  }

  const unreached = attempt.tables.length === 0 ? [] : (provable.unreached?.(attempt.tables) ?? []);
  const warnings = unreached.length === 0 ? [] : (provable.warnings?.(attempt.tables) ?? []);
  const neverRan = `no proof has reached these changes of the draft: ${unreached.join(', ')}`;
  const remarks = unreached.length === 0 ? [] : remarksOfUnreached(neverRan, warnings);
  return {
    result: {
      draft: system.name,
      subject,
      assumptions,
      settings: settings.map(({ name }) => ({ name, views: attempt.viewCounts.get(name) ?? 0 })),
      invariant: [...attempt.summary.keys()]
        .sort()
        .map((given) => ({ given, states: [...(attempt.summary.get(given) ?? [])].sort() })),
      seededRuns: crossChecked.runs,
      unreached,
      ...(warnings.length > 0 && { warnings }),
      ...remarksField(remarks),
      ...(provable.unchecked && { unchecked: provable.unchecked }),
      properties: [
        ...system.properties.map(resultOf),
        ...provable.own.map((property) => ({
          property,
          rule: "A property of the draft's file.",
          required: false,
          ...LEFT_TO_VERIFY,
        })),
      ],
      failures: refutations.map(({ summary }) => summary),
    },
    tables: attempt.tables,
    traces: refutations.flatMap(({ trace }) => trace ?? []),
    failures: refutations.flatMap(({ failure }) => failure ?? []),
  };
}

const settingsWithout = ({ settings }: Provable, id: string): readonly ProofSetting[] =>
  settings.filter(({ problems }) => !problems.flatMap(propertyIdsOf).includes(id));

const isAttempted = (provable: Provable, id: string): boolean =>
  settingsWithout(provable, id).length < provable.settings.length;

/** A counterexample outranks a proof. A property that is proved is reported as proved even if the draft does not claim it. */
function verdictOn(property: Property, provable: Provable, attempt: Attempt, isRefuted: boolean): Verdict {
  const unproved = attempt.unproved.get(property.id);
  const skippedSettings = settingsWithout(provable, property.id);
  if (isRefuted) {
    const isProvedToo = unproved === undefined && skippedSettings.length === 0;
    const remark = 'the prover had found a proof, which is a bug of the prover: please report it with this draft';
    return { verdict: 'violated', remark: isProvedToo ? remark : null, view: null };
  }
  if (isAttempted(provable, property.id) && unproved === undefined) {
    const exercised = attempt.exercised.has(property.id);
    const remarks = [
      ...(exercised ? [] : ['it never comes up under these faults']),
      ...skippedSettings.map(({ name }) => `with ${name}, it is left to verify`),
    ];
    return { verdict: 'proved', remark: remarks.join('; ') || null, view: null, exercised };
  }
  const whyUnclaimed = provable.unclaimed(property);
  if (whyUnclaimed !== null) return { verdict: 'not claimed', remark: whyUnclaimed, view: null };
  if (unproved !== undefined) return { verdict: 'not proved', remark: unproved.why, view: unproved.view };
  return LEFT_TO_VERIFY;
}

/** Narrows a proof for a caller that only asks whether these properties are proved, and wants no counterexamples. */
export const narrowed = ({ unreached: _, ...provable }: Provable, ids: readonly string[]): Provable => ({
  ...provable,
  system: { ...provable.system, properties: provable.system.properties.filter(({ id }) => ids.includes(id)) },
  searches: [],
});
