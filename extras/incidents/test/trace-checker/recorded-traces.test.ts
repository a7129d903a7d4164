/** Traces as people have written them down, each beside variants that differ by one line or one field and get another verdict. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { TraceCheckOptions } from '../../../../extras/incidents/trace-checker/trace-check.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import { add, type Change, change, type Line, move, without } from './changes.ts';
import { accepted, fileOf, HEADER } from './words.ts';

interface Verdict {
  readonly violated?: readonly PropertyId[];
  readonly notJudged?: readonly PropertyId[];
}

interface Recorded extends Verdict {
  readonly name: string;
  readonly options?: TraceCheckOptions;
  readonly variants: readonly (Verdict & { readonly what: string; readonly change: Change })[];
}

const RELAY: TraceCheckOptions = { trust: 'relay' };
const log = (value: string): Line => ({ type: 'log.effective', party: 'log', role: 'log', value, child: undefined });

const RECORDED: readonly Recorded[] = [
  {
    name: 'revoked-before-commit',
    violated: ['CUR'],
    variants: [
      { what: 'COMMIT is recorded before the revocation', change: move(3, 4) },
      {
        what: 'the write was under way when EH_C was revoked',
        change: add(3, { type: 'log.invoked', party: 'k', role: 'coordinator', operation: 'cas', value: 'COMMIT' }),
        notJudged: ['CUR'],
      },
      {
        what: 'only the reads of the children are there',
        change: without(({ party }) => party === 'k'),
        notJudged: ['CUR'],
      },
      { what: 'the log says when it took COMMIT', change: add(4, log('COMMIT')), violated: ['CUR'] },
      {
        what: 'a handle of a child was revoked before it promised',
        change: (lines) => change(1, { party: 's1', role: 'child' })(move(3, 1)(lines)),
        violated: ['CUR'],
      },
    ],
  },
  {
    name: 'promise-after-post',
    violated: ['LIFE'],
    variants: [
      {
        what: 'the second prepare is refused',
        change: change(8, { type: 'rejected', code: 'EF-040', handleUsable: false }),
      },
    ],
  },
  {
    name: 'prepare-seen-not-the-reservation',
    variants: [
      {
        what: 'the trace shows the reservation of another child',
        change: add(1, { type: 'reserved', party: 's2', role: 'child' }),
        violated: ['LIFE'],
      },
    ],
  },
  {
    name: 'refund-with-accepted-mail',
    variants: [
      {
        what: 'nobody has accepted the mail',
        change: without(({ type }) => type === 'residual.accepted'),
        violated: ['SAGA-LEAK', 'SAGA-ORDER'],
      },
      { what: 'the mail is named', change: change(5, { child: 'mail' }) },
      { what: 'another step was accepted', change: change(5, { child: 'pay' }), violated: ['SAGA-LEAK', 'SAGA-ORDER'] },
      { what: 'half of the money comes back', change: change(7, { percent: 50 }) },
      {
        what: 'half of the money comes back, and only the mail was accepted',
        change: (lines) => change(7, { percent: 50 })(change(5, { child: 'mail' })(lines)),
        violated: ['SAGA-LEAK'],
      },
      {
        what: 'the money comes back in two halves',
        change: (lines) => add(8, { percent: 50 })(change(7, { percent: 50 })(change(5, { child: 'mail' })(lines))),
      },
    ],
  },
  {
    name: 'running-task-frees-budget',
    violated: ['GATE-RELEASE'],
    variants: [
      { what: 'the budget is freed when the success has been heard of', change: move(1, 4) },
      {
        what: 'the task has ended, and nothing says that the delegator knows',
        change: (lines) => move(1, 3)(lines.slice(0, 4)),
        notJudged: ['GATE-RELEASE'],
      },
      { what: 'the task can leave nothing behind', change: change(0, { taskClass: 'read_only' }) },
    ],
  },
  {
    name: 'claimed-release-after-commit',
    options: RELAY,
    notJudged: ['T1', 'NoSplit', 'I2w'],
    variants: [
      { what: 'the reservation is gone', change: change(5, { type: 'dropped' }), violated: ['T1', 'NoSplit', 'I2w'] },
      { what: 'the claim is followed by the effect', change: add(6, { type: 'posted' }) },
      {
        what: 'the handle is burned',
        change: change(5, { type: 'rejected', code: 'ACT_REFUSED', handleUsable: false }),
        violated: ['T1', 'NoSplit', 'I2w'],
      },
      {
        what: 'the child has forgotten that it promised',
        change: change(5, { type: 'tombstone', value: 'COMMIT' }),
        violated: ['T1', 'NoSplit', 'I2w', 'LIFE'],
      },
      {
        what: 'the child is told COMMIT and answers that it was never prepared',
        change: (lines) =>
          add(5, { party: 'b', role: 'child', type: 'decision.received', value: 'COMMIT' })(
            change(5, { type: 'child.receipt', state: 'NEVER_PREPARED' })(lines),
          ),
        violated: ['T1', 'NoSplit', 'I2w'],
      },
    ],
  },
  {
    name: 'stale-empty-read',
    notJudged: ['LIN'],
    variants: [
      {
        what: 'nothing says when the log was asked',
        change: without(({ type }) => type === 'log.invoked'),
        notJudged: ['LIN'],
      },
      { what: 'the log says when it changed', change: add(4, log('COMMIT')), violated: ['LIN'] },
    ],
  },
  {
    name: 'heuristic-reported',
    options: RELAY,
    variants: [
      {
        what: 'the branch was rolled back',
        change: change(5, { type: 'dropped' }),
        violated: ['T1', 'NoSplit', 'I2w'],
      },
      {
        what: 'the branch had never promised',
        change: without(({ type, party }) => type === 'prepared' && party === 'b'),
        violated: ['NoSplit'],
      },
    ],
  },
  {
    name: 'presumed-abort',
    options: RELAY,
    variants: [
      {
        what: 'COMMIT stands in the log',
        change: add(3, {
          type: 'log.answered',
          party: 'tm',
          role: 'coordinator',
          operation: 'cas',
          outcome: 'won',
          value: 'COMMIT',
        }),
        violated: ['WIN', 'REDRIVE', 'RCPT', 'I2w'],
      },
      {
        what: 'nothing says that the branch was told to abort',
        change: without(({ type }) => String(type).startsWith('decision.')),
        notJudged: ['I2w'],
      },
    ],
  },
  {
    name: 'read-only-branch',
    options: RELAY,
    notJudged: ['RCPT'],
    variants: [
      { what: 'its vote says so', change: change(2, { readOnly: true }) },
      {
        what: 'it posts after the receipt',
        change: add(6, { type: 'posted', party: 'prices', role: 'child' }),
        violated: ['RCPT'],
      },
      {
        what: 'it had reserved something',
        change: add(2, { type: 'reserved', party: 'prices', role: 'child' }),
        violated: ['RCPT'],
      },
    ],
  },
  {
    name: 'second-run-without-effects',
    notJudged: ['GATE-ONCE'],
    variants: [
      { what: 'the task is meant to have one effect', change: change(0, { effects: 1 }), violated: ['GATE-ONCE'] },
      { what: 'the task is meant to have two', change: change(0, { effects: 2 }) },
    ],
  },
];

function verdictOf(lines: readonly Line[], options: TraceCheckOptions = {}): Required<Verdict> {
  const { composites } = accepted(fileOf(HEADER, ...lines.map((line, seq) => ({ ...line, seq }))), options);
  const required = composites.flatMap(({ properties }) => properties.filter((each) => each.required));
  for (const { property, lacks } of required.filter(({ verdict }) => verdict === 'not judged'))
    expect(lacks, property).not.toEqual([]);
  const such = (verdict: string) =>
    required
      .filter((each) => each.verdict === verdict)
      .map(({ property }) => property)
      .sort();
  return { violated: such('violated'), notJudged: such('not judged') };
}

const expected = ({ violated = [], notJudged = [] }: Verdict) => ({
  violated: [...violated].sort(),
  notJudged: [...notJudged].sort(),
});

describe.each(RECORDED)('$name', ({ name, options, variants, ...verdict }) => {
  const text = readFileSync(new URL(`recorded/${name}.trace.ndjson`, import.meta.url), 'utf8');
  const lines = text
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => JSON.parse(line) as Line);

  test('gets its verdict', () => expect(verdictOf(lines, options)).toEqual(expected(verdict)));

  test.each(variants)('another one where $what', ({ change: changed, ...other }) =>
    expect(verdictOf(changed(lines), options)).toEqual(expected(other)),
  );
});
