import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { TraceCheck } from '../../../extras/incidents/trace-checker/trace-check.ts';
import { traceLinesPage } from '../../../scripts/trace-lines-page.ts';

const read = (name: string) => readFileSync(new URL(`../../../docs/${name}`, import.meta.url), 'utf8');
const examples = [...read('extras/incidents.md').matchAll(/```json[^\n]*\n(.*?)```/gs)]
  .map(([, text = '']) => text)
  .filter((text) => text.includes('composite-finality/trace'));

const violated = (trace: string, trust: 'relay' | 'reread') => {
  const check = new TraceCheck({ trust });
  check.write(new TextEncoder().encode(trace));
  const result = check.end('docs/extras/incidents.md');
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value.composites.flatMap(({ properties }) =>
    properties.filter((each) => each.required && each.verdict === 'violated').map((each) => each.property),
  );
};

describe('docs/generated/trace-lines.md', () => {
  it('has a row for every line of the vocabulary, as `npm run generate -- pages` writes it', () => {
    expect(read('generated/trace-lines.md')).toBe(traceLinesPage());
  });
});

describe('docs/extras/incidents.md', () => {
  it('says what falls in its examples, and that the correct run passes', () => {
    const [transaction = '', saga = '', task = ''] = examples;
    expect(examples).toHaveLength(3);
    expect(violated(transaction, 'relay').sort()).toEqual(['I2w', 'NoSplit', 'T1']);
    expect(violated(transaction.replace('"dropped"', '"posted"'), 'relay')).toEqual([]);
    expect(violated(saga, 'reread').sort()).toEqual(['SAGA-LEAK', 'SAGA-PROOF', 'SAGA-UNKNOWN']);
    expect(violated(task, 'reread').sort()).toEqual(['GATE-LEAK', 'GATE-RELEASE']);
    const { length } = task.split('\n');
    const reversed = `{"seq":5,"at":9,"type":"effect.reversed","composite":"task-3","party":"supplier","role":"organization","count":1}
{"seq":6,"at":9,"type":"evidence.received","composite":"task-3","party":"buyer","role":"delegator","evidence":"acknowledgement","says":"reversed","accepted":true}`;
    const correct = task
      .split('\n')
      .toSpliced(length - 2, 0, reversed)
      .join('\n')
      .replace('"seq":5,"at":9,"type":"budget', '"seq":7,"at":9,"type":"budget');
    expect(violated(correct, 'reread')).toEqual([]);
  });
});
