/**
 * Judges the mutations that need no run. One kind changes how digests and handles are computed (the *binding*), and
 * must fail some fixed test vectors. The other kind changes a composite's document, and must break a lint rule.
 */

import { BINDING_MUTATIONS } from '../../../model/composite/binding-mutations.ts';
import { REFERENCE_BINDING } from '../../../model/composite/binding-rules.ts';
import type { CompositeDocument } from '../../../model/composite/composite-document.ts';
import type { ExpectedVerdict } from '../../../model/registry/index.ts';
import { DOCUMENT_MUTATIONS } from '../../../properties/lint/document-mutations.ts';
import { lint } from '../../../properties/lint/index.ts';
import type { KillResult, MutationRowResult } from '../../../properties/results/result.ts';
import { judgeVectors } from '../../../properties/vectors/index.ts';
import { whyRegistryDiffers } from './expectations.ts';

export function judgeMutationByVectors(expected: ExpectedVerdict): MutationRowResult {
  const mutation = BINDING_MUTATIONS.find((each) => each.id === expected.id);
  if (mutation === undefined) throw new RangeError(`no vectors for ${expected.id}`);
  const broken = judgeVectors({ ...REFERENCE_BINDING, ...mutation.change });
  const passesWithoutMutation = judgeVectors(REFERENCE_BINDING).length === 0;
  return staticRow(expected, mutation.title, mutation.clauses, passesWithoutMutation, (by) =>
    broken.filter(({ check }) => check === by).map((each) => `${each.case}: ${each.seen}`),
  );
}

export function judgeMutationByLint(expected: ExpectedVerdict, document: CompositeDocument): MutationRowResult {
  const mutation = DOCUMENT_MUTATIONS.find((each) => each.id === expected.id);
  if (mutation === undefined) throw new RangeError(`no document for ${expected.id}`);
  const findings = lint(mutation.mutate(document));
  return staticRow(
    expected,
    mutation.title,
    mutation.clauses,
    // The original document passes if it breaks no rule of the level MUST.
    lint(document).every(({ level }) => level !== 'MUST'),
    (by) => findings.filter(({ rule }) => rule === by).map(({ pointer, message }) => `${pointer}: ${message}`),
  );
}

function staticRow(
  { id, judgedBy, caughtBy }: ExpectedVerdict,
  title: string,
  clauses: readonly string[],
  passesWithoutMutation: boolean,
  failedCases: (by: string) => readonly string[],
): MutationRowResult {
  const kills = caughtBy.map(({ by }): KillResult => {
    const cases = failedCases(by);
    const outcome = cases.length > 0 ? 'killed' : 'survived';
    return {
      by,
      outcome,
      registrySteps: null,
      steps: null,
      run: null,
      failure: null,
      acceptedDifference: whyRegistryDiffers(id, by),
      cases,
      cleanWithoutMutation: passesWithoutMutation,
    };
  });
  return { mutation: id, title, clauses, judgedBy, draft: null, runs: 0, kills, alsoViolated: [] };
}
