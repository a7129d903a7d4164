/** `docs/generated/task-failures.md`, from the public failures of delegated agents that the gate's machines can express. */
import { DELEGATION_FIELD_CASES, GATE_FIELD_CASES_WITHOUT_SCENARIO } from './delegation-field-cases.ts';

const link = (source: string): string => `[${source.split('/').slice(3).join('/')}](${source})`;

export function taskFailuresPage(): string {
  return `${[
    '# Failures of delegated agents, seen in the field',
    '',
    'Written by `npm run generate -- faults`; `test/sims/systems/delegation/mutants.full.test.ts` plays every row.',
    '',
    'Each row is a draft and a task of `examples/a2a/`: `finality sim examples/a2a/transfers.task.json --draft gate-reference+AG-07`. Its correct twin plays the same schedule',
    'and violates nothing; the last column names the event in which they differ. If no property fails, the behaviour is correct, and flagging it would be a false alarm. The verdicts',
    'follow from the clauses. From AG-11 on, they were written down before the machines existed.',
    '',
    '| | what happened | source | draft | task | violated | event that its twin does not have |',
    '| --- | --- | --- | --- | --- | --- | --- |',
    ...DELEGATION_FIELD_CASES.map(({ id, symptom, source, draft, task = 'purchase', violates, event = '' }) => {
      const falls = violates.length === 0 ? '*nothing*' : violates.join(', ');
      return `| ${[id, symptom, link(source), `\`${draft}\``, task, falls, event].join(' | ')} |`;
    }),
    '',
    'Not expressed:',
    '',
    ...Object.entries(GATE_FIELD_CASES_WITHOUT_SCENARIO).map(([source, why]) => `- ${link(source)}: ${why}.`),
  ].join('\n')}\n`;
}
