/** One made-up result of every kind, with every verdict in it: what the golden files show. */
import type {
  CampaignResult,
  FailureSummary,
  LintResult,
  MainResult,
  MutantResult,
  ReplayResult,
} from '../../properties/results/result.ts';
import type { TraceResult } from '../../properties/results/trace-result.ts';

export const FAILURE: FailureSummary = {
  id: 'NoSplit-0123456789',
  property: 'NoSplit',
  rule: 'No required child has posted while another required child has lost the reservation that it promised.',
  clauses: ['CEF-JOI-01', 'CEF-THM-01'],
  draft: 'reference+late_prepare=accept',
  scenario: 'crashes',
  seen: ['first at 410 ms: book drops its reservation', 'then at 905 ms: pay POSTS'],
  schedule: [
    { text: 'pay answers PREPARED', from: 'pay', to: null },
    { text: 'book answers PREPARED', from: 'book', to: null },
    { text: "coordinator receives pay's vote PREPARED", from: 'pay', to: 'coordinator' },
    { text: "coordinator receives book's vote PREPARED", from: 'book', to: 'coordinator' },
    { text: 'coordinator CAS COMMIT won', from: 'coordinator', to: 'log' },
    { text: 'coordinator crashed', from: 'coordinator', to: null },
    { text: 'book timer reservation fires', from: 'book', to: null },
    { text: 'book reads nothing (log unreachable)', from: 'book', to: 'log' },
    { text: 'book drops its reservation', from: 'book', to: null },
    { text: 'coordinator restarted', from: 'coordinator', to: null },
    { text: 'coordinator declares COMMITTED', from: 'coordinator', to: null },
    { text: 'coordinator sends COMMIT to pay', from: 'coordinator', to: 'pay' },
    { text: 'pay POSTS', from: 'pay', to: null },
  ],
  steps: 13,
  replay: 'finality replay NoSplit-0123456789',
  run: 1_234,
};

export const SHORT_FAILURE: FailureSummary = {
  ...FAILURE,
  id: 'I2-aaaaaaaaaa',
  property: 'I2',
  rule: 'A child drops its promise only after the log holds ABORT.',
  clauses: ['CEF-THM-I2'],
  draft: 'reference+M-17',
  seen: ['then at 300 ms: pay drops its reservation'],
  schedule: [
    { text: 'pay answers PREPARED', from: 'pay', to: null },
    { text: 'pay drops its reservation', from: 'pay', to: null },
  ],
  steps: 2,
  replay: 'finality replay I2-aaaaaaaaaa',
  run: 3,
};

export const CAMPAIGN: CampaignResult = {
  draft: 'reference+late_prepare=accept',
  composite: 'invoice-4711',
  scenarios: ['calm', 'crashes', 'partitions', 'log outages'],
  seed: '1',
  runs: 200_000,
  requested: 200_000,
  distinct: 187_321,
  events: 15_402_118,
  minimum: 1_000,
  properties: [
    { property: 'T1', required: true, verdict: 'held', violations: 0, exercised: 183_201, unjudged: 0 },
    { property: 'NoSplit', required: true, verdict: 'violated', violations: 17, exercised: 12_004, unjudged: 0 },
    { property: 'I1', required: false, verdict: 'violated', violations: 2, exercised: 90_000, unjudged: 0 },
    { property: 'A3', required: true, verdict: 'not exercised', violations: 0, exercised: 12, unjudged: 0 },
    { property: 'RCPT', required: false, verdict: 'not exercised', violations: 0, exercised: 0, unjudged: 0 },
    { property: 'T2', required: true, verdict: 'not judged', violations: 0, exercised: 150_000, unjudged: 41 },
  ],
  witnesses: [
    { id: 'hold entered', about: 'a child entered HOLD', count: 20_118 },
    { id: 'child won', about: 'a child won the CAS of ABORT', count: 1 },
    { id: 'message lost', about: 'a message was lost', count: 0 },
  ],
  corpus: [
    { id: 'T1-0a1b2c3d4e', property: 'T1', failure: null },
    { id: 'I2-5f6a7b8c9d', property: 'I2', failure: { ...FAILURE, id: 'I2-5f6a7b8c9d', run: null } },
  ],
  failures: [FAILURE],
};

export const REFUSED: LintResult = {
  file: 'examples/invoice-mail.composite.json',
  findings: [
    {
      rule: 'strict-no-prepare',
      clauses: ['CEF-PRE-04', 'AMB-30'],
      level: 'MUST',
      pointer: '/children/2/sink',
      message: 'The required child "mail" cannot prepare, so a strict composite cannot contain it.',
      remedy: 'Send the mail through an outbox that can prepare, or list it as not required.',
    },
    {
      rule: 'document-expiry',
      clauses: ['CEF-DIG-05'],
      level: 'SHOULD',
      pointer: '',
      message: 'The document expires before its last handle.',
      remedy: 'Let it expire with the last handle.',
    },
  ],
};

const mutant = (change: Partial<MutantResult>): MutantResult => ({
  mutation: 'M-17',
  title: 'timer releases without consulting the log',
  draft: 'reference+M-17',
  property: 'I2',
  outcome: 'killed',
  runs: 3,
  atMost: 4,
  failure: SHORT_FAILURE,
  cleanWithoutMutation: true,
  ...change,
});

export const MUTANTS: readonly MutantResult[] = [
  mutant({}),
  mutant({
    mutation: 'M-30',
    title: 'late prepare is accepted',
    draft: 'reference+M-30',
    property: 'NoSplit',
    atMost: 10,
    runs: 1_731,
    failure: { ...FAILURE, draft: 'reference+M-30' },
  }),
  mutant({
    mutation: 'M-34',
    draft: 'reference+M-34',
    property: 'RCPT',
    outcome: 'survived',
    runs: 100_000,
    failure: null,
  }),
  mutant({
    mutation: 'M-47',
    draft: 'reference+M-47',
    property: 'DUP',
    outcome: 'not exercised',
    runs: 100_000,
    failure: null,
    cleanWithoutMutation: false,
  }),
];

export const MAIN: MainResult = {
  lint: [
    { file: 'examples/invoice-strict.composite.json', findings: [], expected: 'accepted' },
    { ...REFUSED, expected: 'refused' },
    { file: 'examples/other.composite.json', findings: [], expected: 'refused' },
  ],
  campaign: CAMPAIGN,
  mutants: MUTANTS,
};

export const TRACE: TraceResult = {
  file: 'log/payments.trace.ndjson',
  lines: 1_204,
  ignoredFields: 3,
  composites: [
    {
      composite: 'C-1',
      properties: CAMPAIGN.properties.map((each) => ({ ...each, lacks: [] })),
      violations: [
        {
          property: 'NoSplit',
          rule: 'No split.',
          binds: 'all parties together',
          clauses: ['CEF-CMP-14'],
          seq: 118,
          seen: FAILURE.seen,
        },
        {
          property: 'I1',
          rule: 'Read COMMIT first.',
          binds: 'child sink',
          clauses: ['CEF-THM-I1'],
          seq: 40,
          seen: ['then at 1 ms: pay POSTS'],
        },
      ],
    },
    {
      composite: 'C-2',
      properties: [
        { property: 'T1', required: true, verdict: 'held', violations: 0, exercised: 2, unjudged: 0, lacks: [] },
      ],
      violations: [],
    },
  ],
  others: {
    composites: 20_000,
    verdicts: [{ property: 'T1', required: true, verdict: 'held', composites: 20_000 }],
  },
};

export const REPLAY: ReplayResult = {
  verdict: 'STILL FAILS',
  id: FAILURE.id,
  property: FAILURE.property,
  rule: FAILURE.rule,
  clauses: FAILURE.clauses,
  recordedDraft: 'reference+late_prepare=accept',
  draft: 'published',
  recordedSteps: 14,
  steps: 13,
  seen: FAILURE.seen,
  schedule: FAILURE.schedule,
  diverged: null,
  alsoViolated: ['T1'],
  full: [
    { at: 0, stimulus: 'coordinator: begin', showed: ['{"type":"composite.issued"}'] },
    { at: 120, stimulus: 'pay: prepare', showed: ['{"type":"reserved"}', '{"type":"prepared"}'] },
  ],
};
