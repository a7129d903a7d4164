/** Any result at all, with hostile text in it. */
import { fc } from '@fast-check/vitest';
import { PROPERTY_IDS } from '../../properties/property.ts';
import type { FailureSummary, MutantResult, PropertyResult, ScheduleStep } from '../../properties/results/result.ts';
import { COULD_NOT_RUN_CAUSES, PROPERTY_VERDICTS } from '../../properties/results/verdict.ts';
import type { Report } from '../../reports/report.ts';

/** All code units, so also control characters, halves of surrogate pairs, and what markup is made of. */
export const anyText: fc.Arbitrary<string> = fc.oneof(
  fc.string({ unit: 'grapheme', maxLength: 40 }),
  fc.string({ unit: fc.nat(0xffff).map((code) => String.fromCharCode(code)), maxLength: 40 }),
  fc.constantFrom(
    '',
    ']]>',
    '<!-- -->',
    '&amp;',
    '"\'<>&',
    'a\r\nb\u0085c\u2028d',
    '\u001b[31m\u0000\ud800\ufffe\u202e',
  ),
);
const count = fc.nat(1_000_000);
const property = fc.constantFrom(...PROPERTY_IDS);
const verdict = fc.constantFrom(...PROPERTY_VERDICTS);
const few = { maxLength: 4 } as const;

const anyStep: fc.Arbitrary<ScheduleStep> = fc.record({ text: anyText, from: anyText, to: fc.option(anyText) });

export const anyFailure: fc.Arbitrary<FailureSummary> = fc.record({
  id: anyText,
  property,
  rule: anyText,
  clauses: fc.array(anyText, few),
  draft: anyText,
  scenario: anyText,
  seen: fc.array(anyText, few),
  schedule: fc.array(anyStep, { maxLength: 60, size: 'max' }),
  steps: fc.nat(30),
  replay: anyText,
  run: fc.option(count),
});

const anyProperty: fc.Arbitrary<PropertyResult> = fc.record({
  property,
  required: fc.boolean(),
  verdict,
  violations: count,
  exercised: count,
  unjudged: count,
});

const anyLint = fc.record({
  file: anyText,
  findings: fc.array(
    fc.record({
      rule: anyText,
      clauses: fc.array(
        fc.nat(99).map((number) => `AMB-${number}` as const),
        few,
      ),
      level: fc.constantFrom('MUST', 'SHOULD'),
      pointer: anyText,
      message: anyText,
      remedy: anyText,
    }),
    few,
  ),
});

const anyCampaign = fc.record({
  draft: anyText,
  composite: anyText,
  scenarios: fc.array(anyText, few),
  seed: anyText,
  runs: count,
  /** Never more than `runs`: an interrupted campaign is a case of its own. */
  requested: fc.constant(0),
  distinct: count,
  events: count,
  minimum: count,
  properties: fc.array(anyProperty, few),
  witnesses: fc.array(fc.record({ id: anyText, about: anyText, count }), few),
  corpus: fc.array(fc.record({ id: anyText, property, failure: fc.option(anyFailure) }), few),
  failures: fc.array(anyFailure, few),
});

const anyMutant: fc.Arbitrary<MutantResult> = fc.record({
  mutation: anyText,
  title: anyText,
  draft: anyText,
  property,
  outcome: fc.constantFrom('killed', 'survived', 'not exercised'),
  runs: count,
  atMost: fc.nat(20),
  failure: fc.option(anyFailure),
  cleanWithoutMutation: fc.boolean(),
});

const anyMain = fc.record({
  lint: fc.array(
    fc
      .tuple(anyLint, fc.constantFrom('accepted' as const, 'refused' as const))
      .map(([lint, expected]) => ({ ...lint, expected })),
    few,
  ),
  campaign: anyCampaign,
  mutants: fc.array(anyMutant, few),
});

const anyTrace = fc.record({
  file: anyText,
  lines: count,
  ignoredFields: count,
  composites: fc.array(
    fc.record({
      composite: anyText,
      properties: fc.array(
        fc.tuple(anyProperty, fc.array(anyText, few)).map(([each, lacks]) => ({ ...each, lacks })),
        few,
      ),
      violations: fc.array(
        fc.record({
          property,
          rule: anyText,
          binds: anyText,
          clauses: fc.array(anyText, few),
          seq: count,
          seen: fc.array(anyText, few),
        }),
        few,
      ),
    }),
    few,
  ),
  others: fc.record({
    composites: count,
    verdicts: fc.array(fc.record({ property, required: fc.boolean(), verdict, composites: count }), few),
  }),
});

const anyReplay = fc.record({
  verdict: fc.constantFrom('FIXED', 'STILL FAILS', 'DIVERGED'),
  id: anyText,
  property,
  rule: anyText,
  clauses: fc.array(anyText, few),
  recordedDraft: anyText,
  draft: anyText,
  recordedSteps: count,
  steps: fc.option(count),
  seen: fc.array(anyText, few),
  schedule: fc.array(anyStep, few),
  diverged: fc.option(fc.record({ step: count, expected: anyText, got: anyText })),
  alsoViolated: fc.array(property, few),
  full: fc.array(fc.record({ at: count, stimulus: anyText, showed: fc.array(anyText, few) }), few),
});

const anyMutationRow = fc.record({
  mutation: anyText,
  title: anyText,
  clauses: fc.array(anyText, few),
  judgedBy: fc.constantFrom('simulator' as const, 'vectors' as const, 'lint' as const),
  draft: fc.option(anyText),
  runs: count,
  kills: fc.array(
    fc.record({
      by: anyText,
      outcome: fc.constantFrom('killed' as const, 'survived' as const, 'not exercised' as const),
      registrySteps: fc.option(fc.nat(20)),
      steps: fc.option(fc.nat(30)),
      run: fc.option(count),
      failure: fc.option(anyFailure),
      acceptedDifference: fc.option(anyText, { freq: 3 }),
      cases: fc.array(anyText, few),
      cleanWithoutMutation: fc.boolean(),
    }),
    few,
  ),
  alsoViolated: fc.array(property, few),
});

const anyMutations = fc.record({
  composite: anyText,
  seed: anyText,
  scenarios: fc.array(anyText, few),
  limit: count,
  rows: fc.array(anyMutationRow, few),
});

const anyVerification = fc.record({
  draft: anyText,
  composite: anyText,
  children: fc.nat(16),
  bounds: fc.array(fc.record({ name: anyText, value: anyText }), few),
  reductions: fc.array(anyText, few),
  order: anyText,
  bounded: fc.option(anyText),
  states: count,
  edges: count,
  changingEdges: count,
  depth: fc.nat(100),
  bytes: count,
  properties: fc.array(fc.record({ property, required: fc.boolean(), excuse: fc.option(anyText), verdict }), few),
  closure: fc.option(anyText),
  coverage: fc.array(
    fc.record({
      role: fc.constantFrom('sink', 'log'),
      states: count,
      statesReached: count,
      transitions: count,
      transitionsTaken: count,
      neverReached: fc.array(anyText, few),
      neverTaken: fc.array(anyText, few),
    }),
    few,
  ),
  failures: fc.array(anyFailure, few),
});

const anyCheckVerdict = fc.oneof(
  fc.constantFrom({ verdict: 'passed' } as const, { verdict: 'failed' } as const),
  fc.record({ verdict: fc.constant('not applicable' as const), why: anyText }),
  fc.record({
    verdict: fc.constant('could not run' as const),
    fault: fc.constantFrom(...COULD_NOT_RUN_CAUSES),
    why: anyText,
  }),
);

export const anyConformance = fc.record({
  target: anyText,
  sink: fc.option(fc.record({ name: anyText, version: anyText, sinkId: anyText })),
  suite: anyText,
  role: fc.constantFrom('sink', 'log'),
  requirements: anyText,
  profile: fc.constantFrom('strict', 'mitigation', null),
  level: fc.constantFrom('MUST', 'SHOULD', 'MAY'),
  clauses: fc.array(
    fc.record({
      clause: anyText,
      level: fc.constantFrom('MUST', 'SHOULD', 'MAY'),
      rule: anyText,
      verdict: anyCheckVerdict,
      cases: fc.array(anyText, few),
    }),
    few,
  ),
  cases: fc.array(
    fc.record({
      id: anyText,
      title: anyText,
      verdict: anyCheckVerdict,
      failed: fc.array(fc.record({ clause: anyText, saw: anyText }), few),
      kept: fc.array(anyText, few),
      violated: fc.array(fc.record({ property, rule: anyText }), few),
      schedule: fc.array(anyStep, few),
      hint: anyText,
    }),
    few,
  ),
  coverage: fc.record({
    paths: fc.tuple(count, count),
    states: fc.tuple(count, count),
    transitions: fc.tuple(count, count),
  }),
  random: fc.option(
    fc.record({
      seed: anyText,
      kept: count,
      runs: fc.nat(100),
      requested: fc.nat(100),
      found: fc.array(
        fc.record({
          id: anyText,
          label: anyText,
          rule: anyText,
          seen: fc.array(anyText, few),
          schedule: fc.array(anyStep, few),
          fix: fc.option(anyText),
          isReproduced: fc.boolean(),
          run: fc.option(count),
        }),
        few,
      ),
      stuck: fc.option(fc.record({ fault: fc.constantFrom(...COULD_NOT_RUN_CAUSES), why: anyText })),
    }),
  ),
  oddities: fc.array(anyText, few),
  unseen: fc.array(anyText, few),
});

/** Of a composite, a sink or a document; `draft-checks.test.ts` has those of drafts. */
export type AnyReport = Exclude<Report, { readonly kind: 'comparison' | 'matrix' | 'findings' | 'proof' }>;

export const anyReport: fc.Arbitrary<AnyReport> = fc.oneof(
  anyMain.map((result) => ({ kind: 'main', result }) as const),
  anyCampaign.map((result) => ({ kind: 'campaign', result }) as const),
  anyLint.map((result) => ({ kind: 'lint', result }) as const),
  anyMutations.map((result) => ({ kind: 'mutations', result }) as const),
  anyTrace.map((result) => ({ kind: 'trace', result }) as const),
  anyReplay.map((result) => ({ kind: 'replay', result }) as const),
  anyVerification.map((result) => ({ kind: 'verification', result }) as const),
  anyConformance.map((result) => ({ kind: 'conformance', result }) as const),
);
