/** docs/reference/formats.md states every limit on input, with the value that the readers use. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MOST_STEPS } from '../../../../extras/sagas/model/plan.ts';
import { LIMITS } from '../../../../model/input.ts';

const PAGE = readFileSync(new URL('../../../../docs/reference/formats.md', import.meta.url), 'utf8');
const ALL = { ...LIMITS, simulatedSteps: MOST_STEPS };

/** How the row of each limit begins. */
const ROWS: Readonly<Record<keyof typeof ALL, string>> = {
  documentBytes: 'a document',
  yamlBytes: 'a YAML document',
  yamlValues: 'values of a YAML document',
  failureBytes: 'a failure file',
  draftBytes: 'a draft',
  traceLineBytes: 'a line of a trace',
  gzipRatio: 'the compression ratio',
  recordLineBytes: 'a line of a record',
  savedRecordBytes: 'a record that was saved',
  nesting: 'levels of nesting',
  idLength: 'characters of an id',
  children: 'children of a composite',
  workflowSteps: 'steps of a workflow',
  simulatedSteps: 'steps with an effect',
  stepDependencies: 'steps that a step',
  taskEffects: 'effects of a task',
  openComposites: 'composites that are open',
};

const UNITS: Readonly<Record<string, number>> = { KiB: 2 ** 10, MiB: 2 ** 20 };

test('the table of limits is that of the code', () => {
  const section = PAGE.split('\n## ').find((each) => each.startsWith('Limits')) ?? '';
  const stated = [...section.matchAll(/^\| (.+) \| ([\d,]+) ?(\w*) \|$/gm)].map(
    ([, what = '', count = '', unit = '']) => [
      Object.entries(ROWS).find(([, row]) => what.startsWith(row))?.[0] ?? what,
      Number(count.replaceAll(',', '')) * (UNITS[unit] ?? 1),
    ],
  );
  expect(Object.fromEntries(stated)).toEqual(ALL);
});
