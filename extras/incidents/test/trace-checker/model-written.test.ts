/**
 * The folders of extras/incidents/test/corpus/traces. `blind/`: traces by a model that had read the documentation only, of what goes wrong in shops, banks and sagas, and of histories that
 * are odd and right. `reported/`: public failures, model-written from the report alone; `-right` is how it should
 * have gone. `relatives/`: other handles, lists that change, a log that forgets, refunds in part, and words without facts.
 * A trace has all lines of a sort or none (docs/extras/incidents.md), so a right one stays right without any of them.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { TraceCheckOptions } from '../../../../extras/incidents/trace-checker/trace-check.ts';
import type { ObservationType } from '../../../../model/observation.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import type { TraceResult } from '../../../../properties/results/trace-result.ts';
import type { PropertyVerdict } from '../../../../properties/results/verdict.ts';
import { inCorpus } from '../../../../test/corpus.ts';
import { KNOWN } from '../../../../test/known.ts';
import { type Line, without } from './changes.ts';
import { TWINS } from './twins.ts';
import { accepted, fileOf } from './words.ts';

interface Expected {
  readonly trust?: 'relay';
  readonly violated?: readonly PropertyId[];
  /** What follows from the same facts. */
  readonly also?: readonly PropertyId[];
  readonly notJudged?: readonly PropertyId[];
}

const read = (file: string): string => readFileSync(inCorpus(`traces/${file}`), 'utf8');

const TRACES = ['blind', 'reported', 'relatives'].flatMap((folder) => {
  const all = JSON.parse(read(`${folder}/expected.json`)) as Readonly<Record<string, Expected>>;
  return Object.entries(all).map(([name, expected]) => {
    const [header = '', ...lines] = read(`${folder}/${name}.trace.ndjson`).trim().split('\n');
    return { folder, name, ...expected, header, lines: lines.map((line) => JSON.parse(line) as Line) };
  });
});
type Trace = (typeof TRACES)[number];
const isRight = ({ violated, notJudged, name }: Trace): boolean =>
  violated === undefined && (notJudged === undefined || TWINS[name] === undefined);

function judged({ header, trust }: Trace, lines: readonly Line[]): TraceResult['composites'] {
  const options: TraceCheckOptions = trust === undefined ? {} : { trust };
  return accepted(fileOf(header, ...lines.map((line, seq) => ({ ...line, seq }))), options).composites;
}

function having(verdict: PropertyVerdict, composites: TraceResult['composites']): readonly PropertyId[] {
  const counting = composites.flatMap(({ properties }) => properties.filter(({ required }) => required));
  return [...new Set(counting.filter((each) => each.verdict === verdict).map(({ property }) => property))].sort();
}

const sorted = (...ids: readonly (readonly PropertyId[])[]): readonly PropertyId[] => ids.flat().sort();

for (const trace of TRACES)
  describe(`traces/${trace.folder}/${trace.name}`, KNOWN, () => {
    const { name, lines, violated = [], also = [], notJudged = [] } = trace;

    test(violated.length > 0 ? `breaks ${violated}` : 'breaks nothing', () => {
      const composites = judged(trace, lines);
      expect(having('violated', composites)).toEqual(sorted(violated, also));
      expect(having('not judged', composites)).toEqual(sorted(notJudged));
      for (const { verdict, lacks, property } of composites.flatMap(({ properties }) => properties))
        if (verdict === 'not judged') expect(lacks, property).not.toEqual([]);
    });

    const twin = TWINS[name];
    if (twin !== undefined)
      test('and its correct twin does not', () => {
        const composites = judged(trace, twin(lines));
        expect(having('violated', composites)).toEqual([]);
        expect(having('not judged', composites).filter((id) => [...violated, ...notJudged].includes(id))).toEqual([]);
      });
  });

test('every wrong history has a correct twin', () => {
  const wrong = TRACES.filter((trace) => !isRight(trace)).map(({ name }) => name);
  const isPaired = (name: string) => name in TWINS || TRACES.some((other) => other.name === `${name}-right`);
  expect(wrong.filter((name) => !isPaired(name))).toEqual([]);
});

test('of several composites only the wrong one is blamed', () => {
  const [mixed] = TRACES.filter(({ name }) => name === 'three-orders-one-lost');
  if (mixed === undefined) throw new Error('the trace is gone');
  const blamed = judged(mixed, mixed.lines).filter((composite) => having('violated', [composite]).length > 0);
  expect(blamed.map(({ composite }) => composite)).toEqual(['order-2']);
});

/** Sorts of lines that a recorder may not have, as docs/extras/incidents.md lists them. */
const SORTS: Readonly<Record<string, readonly ObservationType[]>> = {
  'what happened in the world': [
    'posted',
    'dropped',
    'cannot.post',
    'compensation.posted',
    'step.committed',
    'inverse.committed',
    'effect.committed',
    'effect.reversed',
  ],
  promises: ['reserved', 'prepared', 'rejected', 'tombstone', 'prepare.received'],
  'accesses to the log': ['log.invoked', 'log.answered', 'certificate.accepted'],
  messages: ['prepare.sent', 'vote.received', 'decision.sent', 'decision.received'],
  'what parties say of themselves': ['child.receipt', 'released', 'alert', 'receipt'],
};

describe.each(Object.entries(SORTS))('a right history without the lines of "%s"', (_sort, types) => {
  const isOfSort = ({ type }: Line): boolean => (types as readonly unknown[]).includes(type);
  /** A read-only vote is known from its own line only, and the end of a run says that what is not there did not happen. */
  const isNeeded = (line: Line): boolean => (line.readOnly === true && isOfSort(line)) || line.type === 'run.ended';

  test.each(TRACES.filter((trace) => isRight(trace) && trace.lines.some(isOfSort) && !trace.lines.some(isNeeded)))(
    '$name breaks nothing',
    (trace) => expect(having('violated', judged(trace, without(isOfSort)(trace.lines)))).toEqual([]),
  );
});
