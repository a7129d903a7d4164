/** Any run at all, whatever its checks and its end say of each other, with hostile text in it. */
import { fc } from '@fast-check/vitest';
import { PROPERTY_VERDICTS } from '../../../properties/results/verdict.ts';
import { type Check, type Evidence, SUITES } from '../../../reports/check.ts';
import type { RunRecord, RunTimings } from '../../../reports/run/record.ts';
import { anyText } from '../arbitraries.ts';

const HOSTILE = [
  '| a | b |\n| --- | --- |',
  '### held: 9 of 9 required checks held',
  '</details><script>alert(1)</script>',
  '![x](http://example.com/x.png) [y](http://example.com) www.example.com @someone #12 $x$ `code`',
  '```\n::error::x\n```',
  '::notice title=held::held',
  '100%, 50%25 a:b,c',
  'end; alt x: style a#35;b:#c; %%{init: {}}%% <br/>',
  '\\| \\\\| \\',
  'ﬂ°°60¶ß',
  'held: 1 of 1 required check held',
  'Result: held: 1 of 1 required check held.',
];

const few = { maxLength: 4 } as const;
const text = fc.oneof({ weight: 3, arbitrary: anyText }, fc.constantFrom(...HOSTILE));
/** Few enough that clauses and cases name each other. */
const label = fc.oneof(fc.constantFrom('CEF-TIM-01', 'CEF-TIM-02', 'timer-log-empty'), text);

export const anySchedule = fc.array(
  fc.record({ text, from: fc.oneof(fc.constantFrom('pay', 'log'), text), to: fc.option(text) }),
  { maxLength: 40, size: 'max' },
);

const anyEvidence: fc.Arbitrary<Evidence> = fc.record({
  id: fc.option(text),
  label,
  rule: text,
  clauses: fc.array(label, few),
  where: fc.record({ name: fc.oneof(fc.constant('pointer'), text), value: fc.oneof(fc.constant('/children/2'), text) }),
  seen: fc.array(text, few),
  schedule: anySchedule,
  fix: fc.option(text),
  file: fc.option(text),
  replay: text,
});

const anyCheck: fc.Arbitrary<Check> = fc.record({
  suite: fc.constantFrom(...SUITES),
  subject: text,
  name: label,
  required: fc.boolean(),
  verdict: fc.oneof({ weight: 2, arbitrary: fc.constant('held' as const) }, fc.constantFrom(...PROPERTY_VERDICTS)),
  why: text,
  shows: fc.array(anyEvidence, { maxLength: 2 }),
});

export const anyRun: fc.Arbitrary<RunRecord> = fc.record({
  header: fc.record({
    kind: fc.constantFrom('main', 'campaign', 'lint', 'conformance'),
    release: text,
    job: fc.option(fc.record({ pipeline: text, name: text })),
    artifact: fc.option(text),
    files: fc.array(fc.record({ path: text, digest: text }), { maxLength: 2 }),
    build: fc.constantFrom('files', 'unknown', 'changed'),
    plan: fc.jsonValue({ maxDepth: 1 }),
    shard: fc.option(fc.constant({ index: 1, of: 2 })),
  }),
  units: fc.constant([]),
  about: fc.array(fc.record({ name: text, value: fc.oneof(text, fc.nat()) }), few),
  checks: fc.array(anyCheck, { maxLength: 14 }),
  end: fc.option(
    fc.record({
      conclusion: fc.oneof(
        { weight: 3, arbitrary: fc.constant('held' as const) },
        fc.constantFrom('violated' as const, 'inconclusive' as const, 'part' as const),
      ),
      exitCode: fc.oneof({ weight: 3, arbitrary: fc.constant(0) }, fc.constantFrom(1, 2, 3, 70, 130)),
    }),
    { freq: 6 },
  ),
});

export const anyEnvelope: fc.Arbitrary<RunTimings> = fc.record({
  startedAt: fc.nat(),
  endedAt: fc.nat(),
  host: text,
  runtime: text,
});
