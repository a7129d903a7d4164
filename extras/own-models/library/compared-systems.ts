/**
 * Compares two user-defined systems for `finality compare`. Each is verified by the generic engine. For each property whose verdict differs, the
 * counterexample is replayed on both systems.
 *
 * A result's `bounded` says why its search is incomplete, and a property's `excuse` says why it is not required.
 */

import { remarksField } from '../../../properties/results/remarks/index.ts';
import type {
  ComparedProperty,
  ComparedVerdict,
  ComparisonResult,
  VerificationResult,
} from '../../../properties/results/result.ts';
import { changeOfVerdict } from '../../../runs/authors/comparison/difference.ts';
import { boundsText, counterexampleOnBoth } from '../../../runs/authors/comparison/generic/counterexamples.ts';
import type { Pair } from '../../../runs/authors/comparison/options.ts';
import type { StopAndProgressCallbacks } from '../../../runs/authors/judge/plan.ts';
import { verifyWithEnginePlan } from '../../../runs/authors/verification/one-engine.ts';
import type { GenericSystem } from '../../../sims/generic/system.ts';
import { type GenericVerificationOptions, verifyingGeneric } from '../../../sims/generic/verification.ts';

/** Returns undefined after an interruption. */
export async function comparisonOfSystems(
  systems: Pair<GenericSystem>,
  options: GenericVerificationOptions,
  control: StopAndProgressCallbacks,
): Promise<ComparisonResult | undefined> {
  const verified = (system: GenericSystem) =>
    verifyWithEnginePlan(
      system,
      { properties: system.properties, search: (each) => verifyingGeneric(each, options) },
      control,
    );
  const first = await verified(systems[0]);
  const second = first.interrupted ? first : await verified(systems[1]);
  if (second.interrupted) return undefined;
  const [a, b] = [first.result, second.result];
  const all = new Map(systems.flatMap(({ properties }) => properties.map((each) => [each.id, each] as const)));
  const properties = [...all.values()].map(({ id, kind }): ComparedProperty => {
    const verdicts = [verdictOf(id, a, b), verdictOf(id, b, a)] as const;
    // The length of a counterexample to liveness says nothing.
    return { property: id, verdicts, change: changeOfVerdict(verdicts, kind !== 'liveness') };
  });
  const upTo = ({ bounded, depth }: VerificationResult): number | null => (bounded === null ? null : depth);
  const [before, after] = [boundsText(a), boundsText(b)];
  return {
    drafts: [a.draft, b.draft],
    children: 0,
    settings: [
      {
        name: before === after ? before : `${before}; CHANGED to ${after}`,
        states: [a.states, b.states],
        upTo: [upTo(a), upTo(b)],
      },
    ],
    properties,
    schedules: properties.flatMap(({ property, change }) => {
      if (change === 'same') return [];
      return change === 'broken' || change === 'sooner'
        ? counterexampleOnBoth(property, 1, second, systems)
        : counterexampleOnBoth(property, 0, first, systems);
    }),
    ...remarksField(b.remarks ?? []),
  };
}

function verdictOf(id: string, own: VerificationResult, other: VerificationResult): ComparedVerdict {
  const [judged, beside] = [own, other].map(({ properties }) => properties.find(({ property }) => property === id));
  const none = { steps: null, upTo: null, runs: null };
  if (judged === undefined)
    return { ...none, verdict: 'not judged', claimed: beside?.required === true, why: 'it has no such property' };
  const { verdict, required: claimed, excuse } = judged;
  const steps = own.failures.find(({ property }) => property === id)?.steps ?? null;
  const isLost = verdict === 'not exercised' && beside?.verdict !== verdict;
  const why =
    verdict === 'held' || steps !== null ? null : (own.bounded ?? excuse ?? (isLost ? 'it cannot come up' : null));
  return { ...none, verdict, claimed, steps, ...(why !== null && { why }) };
}
