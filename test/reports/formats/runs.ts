/** Runs of the sample results, and of a sink with every verdict in it: what the golden files show. */

import type { ConformanceResult, FailureSummary } from '../../../properties/results/result.ts';
import { checksOf, conclusionOf } from '../../../reports/checks.ts';
import type { Report } from '../../../reports/report.ts';
import { factsOfReport } from '../../../reports/run/about.ts';
import type { RunRecord, RunTimings } from '../../../reports/run/record.ts';
import { exitCode } from '../../../runs/exit-code.ts';
import { CAMPAIGN, MAIN, REFUSED } from '../sample.ts';

const LATE: FailureSummary['schedule'] = [
  { text: 'sends prepare', from: 'coordinator', to: 'pay' },
  { text: 'answers PREPARED', from: 'pay', to: 'coordinator' },
  { text: 'log is away', from: 'log', to: null },
  { text: 'timer fires: reads nothing', from: 'pay', to: 'log' },
  { text: 'drops its reservation', from: 'pay', to: 'provider' },
];

export const SINK: ConformanceResult = {
  target: 'stdio:python3 sink.py',
  role: 'sink',
  sink: { name: 'Zahlwerk', version: '2.1', sinkId: 'https://sink.example/pay' },
  suite: '0.3',
  requirements: 'draft-das-composite-execution-finality-01',
  profile: 'strict',
  level: 'MUST',
  clauses: [
    {
      clause: 'CEF-TIM-06',
      level: 'MUST',
      rule: 'A timer never releases by itself: the child asks the log first.',
      verdict: { verdict: 'failed' },
      cases: ['timer-log-away'],
    },
    {
      clause: 'CEF-BND-02',
      level: 'MUST',
      rule: 'What is posted is what was bound.',
      verdict: { verdict: 'passed' },
      cases: ['nothing-staged'],
    },
    {
      clause: 'CEF-LOG-03',
      level: 'MUST',
      rule: 'A decision is read from the log.',
      verdict: { verdict: 'could not run', fault: 'target', why: 'it did not start again' },
      cases: ['crash-after-post'],
    },
    {
      clause: 'CEF-OPS-01',
      level: 'SHOULD',
      rule: 'An operator sees every hold.',
      verdict: { verdict: 'not applicable', why: 'it has no operators' },
      cases: [],
    },
  ],
  cases: [
    {
      id: 'timer-log-away',
      title: 'The timer fires while the log is away.',
      verdict: { verdict: 'failed' },
      failed: [{ clause: 'CEF-TIM-06', saw: 'the reservation was gone after 900 ms, without an ABORT in the log' }],
      kept: [],
      violated: [],
      schedule: LATE,
      hint: 'Enter HOLD when the log cannot be read, and ask again.',
    },
    {
      id: 'nothing-staged',
      title: 'Nothing is posted that was not staged.',
      verdict: { verdict: 'passed' },
      failed: [],
      kept: ['CEF-BND-02'],
      violated: [],
      schedule: [],
      hint: '',
    },
    {
      id: 'crash-after-post',
      title: 'It dies after the post and before its record.',
      verdict: { verdict: 'could not run', fault: 'target', why: 'it did not start again' },
      failed: [],
      kept: [],
      violated: [],
      schedule: [],
      hint: '',
    },
  ],
  coverage: { paths: [12, 40], states: [9, 14], transitions: [20, 61] },
  random: null,
  oddities: [],
  unseen: ['what it holds with the provider: it has no probe'],
};

export function runOf(report: Report, artifact: string | null): RunRecord {
  const checks = checksOf(report);
  return {
    header: {
      kind: report.kind,
      release: '0.1.0',
      job: null,
      build: 'files',
      artifact,
      files: [],
      plan: { sample: true },
      shard: null,
    },
    units: [],
    about: factsOfReport(report),
    checks,
    end: { conclusion: conclusionOf(checks), exitCode: exitCode(report) },
  };
}

const campaign = runOf({ kind: 'campaign', result: CAMPAIGN }, 'examples/invoice-strict.composite.json');

export const SAMPLES: Readonly<Record<string, RunRecord>> = {
  campaign,
  main: runOf({ kind: 'main', result: MAIN }, null),
  lint: runOf({ kind: 'lint', result: REFUSED }, REFUSED.file),
  sink: runOf({ kind: 'conformance', result: SINK }, 'sink.py'),
  /** Everything that was judged holds, and then it was killed. */
  killed: { ...campaign, checks: campaign.checks.filter(({ verdict }) => verdict === 'held'), end: null },
  held: {
    ...campaign,
    checks: campaign.checks.filter(({ verdict }) => verdict === 'held'),
    end: { conclusion: 'held', exitCode: 0 },
  },
};

export const ENVELOPE: RunTimings = {
  startedAt: 1_790_000_000_000,
  endedAt: 1_790_000_012_300,
  host: 'runner-7',
  runtime: 'v22.0.0',
};
