/** The verdict on each property of a draft: proved by views, violated in a concrete search, or neither. */
import type { Property } from '../../properties/property.ts';
import type { ProofResult, ProvedProperty } from '../../properties/results/result.ts';
import type { Slices } from '../explorer/slices.ts';
import type { FoundTrace } from '../explorer/verified.ts';
import { Attempt, idsOf, type ProofSetting, type Summary, type Unproved } from './attempt.ts';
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
}

export interface Proved {
  readonly result: ProofResult;
  readonly traces: readonly FoundTrace[];
}

export function* proving(provable: Provable, mostViews: number): Slices<Proved> {
  const { system, subject, assumptions, settings, beyond, unclaimed } = provable;
  const attempt = new Attempt(
    system.properties.map(({ id }) => id),
    mostViews,
    provable.summarize,
  );
  const lacking = (id: string): readonly ProofSetting[] =>
    settings.filter(({ problems }) => !problems.flatMap(idsOf).includes(id));
  const tried = system.properties.filter(({ id }) => lacking(id).length < settings.length);
  if (beyond !== undefined) for (const { id } of tried) attempt.unproved.set(id, beyond);
  yield* attempt.trying(settings);
  const open = tried.filter((each) => attempt.unproved.has(each.id) && unclaimed(each) === null);
  const found = yield* refuting(system, open, open.length === 0 ? [] : provable.searches);

  function judged(each: Property): Pick<ProvedProperty, 'verdict' | 'remark' | 'view'> {
    const [unproved, excuse] = [attempt.unproved.get(each.id), unclaimed(each)];
    if (tried.includes(each) && unproved === undefined) {
      const remarks = [
        ...(attempt.exercised.has(each.id) ? [] : ['it never comes up under these faults']),
        ...lacking(each.id).map(({ name }) => `with ${name}, it is left to verify`),
      ];
      return { verdict: 'proved', remark: remarks.join('; ') || null, view: null };
    }
    if (excuse !== null) return { verdict: 'not claimed', remark: excuse, view: null };
    if (unproved === undefined) return LEFT;
    if (found.has(each.id)) return { verdict: 'violated', remark: null, view: null };
    return { verdict: 'not proved', remark: unproved.why, view: unproved.view };
  }

  const failures = open.flatMap(({ id }) => found.get(id) ?? []);
  return {
    result: {
      draft: system.name,
      subject,
      assumptions,
      settings: settings.map(({ name }) => ({ name, views: attempt.views.get(name) ?? 0 })),
      invariant: [...attempt.summary.keys()]
        .sort()
        .map((given) => ({ given, states: [...(attempt.summary.get(given) ?? [])].sort() })),
      properties: [
        ...system.properties.map((each) => ({
          property: each.id,
          rule: each.rule,
          required: tried.includes(each) && unclaimed(each) === null,
          ...judged(each),
        })),
        ...provable.own.map((property) => ({
          property,
          rule: "A property of the draft's file.",
          required: false,
          ...LEFT,
        })),
      ],
      failures: failures.map(({ summary }) => summary),
    },
    traces: failures.map(({ trace }) => trace),
  };
}

/** For those who only ask whether these properties are proved. */
export const narrowed = (provable: Provable, ids: readonly string[]): Provable => ({
  ...provable,
  system: { ...provable.system, properties: provable.system.properties.filter(({ id }) => ids.includes(id)) },
  searches: [],
});

const LEFT = { verdict: 'left to verify', remark: null, view: null } as const;
