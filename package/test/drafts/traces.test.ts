/** `check --draft`: a recorded trace is judged by a draft's claims and by its own properties. */
import { describe, expect, test } from 'vitest';
import { always, check, type DraftInput, defineDraft, leadsTo, sometimes } from '../../index.ts';

type Line = readonly [party: string, type: string, more?: object];

const issued = { children: ['a', 'b'].map((child) => ({ child, required: true })), joinRule: 'ALL_REQUIRED' };
const ended = { quiet: true, assumptions: { A4: true, A5: true, A6: true, A7: true } };
const PROMISED: readonly Line[] = [
  ['coordinator', 'composite.issued', issued],
  ['a', 'prepared'],
  ['b', 'prepared'],
];
const COMMITTED: readonly Line[] = [...PROMISED, ['log', 'log.effective', { value: 'COMMIT' }], ['a', 'posted']];
const SPLIT: readonly Line[] = [...COMMITTED, ['b', 'released'], ['b', 'dropped']];

async function verdicts(lines: readonly Line[], draft: DraftInput): Promise<Readonly<Record<string, string>>> {
  const trace = lines.map(([party, type, more], seq) => {
    const role = party.length === 1 ? 'child' : party;
    return { seq, at: seq, composite: 'C', party, role, type, ...more };
  });
  const { result } = await check([{ format: 'composite-finality/trace', version: 1 }, ...trace], { draft });
  const required = result.composites[0]?.properties.filter((each) => each.required) ?? [];
  return Object.fromEntries(required.map(({ property, verdict }) => [property, verdict]));
}

test('a property of a claim that the draft does not make does not count', async () => {
  expect(await verdicts(SPLIT, { extends: 'reference', claims: ['atomicity'] })).toMatchObject({ T1: 'violated' });
  expect(await verdicts(SPLIT, { extends: 'reference', claims: ['effects'] })).not.toHaveProperty('T1');
});

describe("a draft's own properties", () => {
  const draft = defineDraft({
    extends: 'reference',
    properties: {
      kept: always(({ child, log }) => !(log[0]?.matches('COMMIT') && child.some((each) => each.matches('RELEASED')))),
      proven: always(
        ({ child, log }) => !child.some((each) => each.matches('EFFECTUATED')) || log[0]?.value === 'COMMIT',
      ),
      spreads: leadsTo(
        ({ child }) => child.some((each) => each.matches('EFFECTUATED')),
        ({ child }) => child.every((each) => each.matches('EFFECTUATED')),
      ),
      holds: sometimes(({ child }) => child.some((each) => each.hasTag('in_hold'))),
      unseen: always(({ head }) => head.every((each) => !each.matches('STALLED'))),
    },
  });

  test('hold on a trace that keeps them', async () => {
    const judged = await verdicts([...COMMITTED, ['b', 'held'], ['b', 'posted']], draft);
    expect(judged).toMatchObject({ kept: 'held', proven: 'held', spreads: 'held', holds: 'held' });
  });

  test('are violated by a trace that breaks them', async () => {
    const judged = await verdicts([...SPLIT, ['engine', 'run.ended', ended]], draft);
    expect(judged).toMatchObject({ kept: 'violated', spreads: 'violated' });
  });

  test('are not judged where the trace does not show enough', async () => {
    const judged = await verdicts([...PROMISED, ['a', 'posted']], draft);
    expect(judged).toMatchObject({ proven: 'not judged', spreads: 'not judged', unseen: 'not judged' });
  });
});
