/** Each failure that the Internet-Draft describes is a plan in `examples/plans`. Here is the end that the draft expects of it. */
import { readdirSync, readFileSync } from 'node:fs';
import { compositeModel } from 'composite-finality/fast-check';
import { expect, test } from 'vitest';

const invoice = compositeModel('examples/invoice-strict.composite.json');
const ALL = ['book', 'notify', 'pay'];

const COMMITTED = { posted: ALL, released: [], receipt: 'EFFECTUATED' };
const ABORTED = { posted: [], released: ALL, receipt: 'ABORTED' };
const SPLIT = { posted: ['notify', 'pay'], released: [] };

const ENDS = {
  'child-rejects': { ...ABORTED, released: ['notify', 'pay'] },
  'act-is-tampered-with': { ...ABORTED, released: ['book', 'notify'] },
  'consume-store-is-down': { ...ABORTED, released: ['book', 'notify'] },
  'vote-misses-the-deadline': ABORTED,
  'coordinator-dies-before-deciding': { ...ABORTED, decidedBy: 'notify', receipt: undefined },
  'coordinator-dies-after-commit': { ...COMMITTED, timedOut: ['book'], receipt: undefined },
  'coordinator-restarts-on-empty-log': { ...ABORTED, decidedBy: 'coordinator' },
  'coordinator-restarts-on-commit': { ...COMMITTED, timedOut: [] },
  'timer-beats-commit': { ...ABORTED, decidedBy: 'notify' },
  'commit-beats-timer': { ...COMMITTED, timedOut: ['notify'] },
  'log-is-unreachable': { ...COMMITTED, held: ['book'], receipt: undefined },
  'operator-aborts': { ...ABORTED, decidedBy: 'operator' },
  'child-aborts-early': { ...ABORTED, decidedBy: 'pay', timedOut: [] },
  'revocation-before-commit': ABORTED,
  'revocation-after-commit': COMMITTED,
  'promise-is-broken': { ...SPLIT, receipt: 'CONTAINED' },
  'compensation-fails': { ...SPLIT, receipt: 'UNKNOWN' },
};

test.each(Object.entries(ENDS))('%s', (name, end) => {
  const run = invoice.run(JSON.parse(readFileSync(`examples/plans/${name}.json`, 'utf8')));
  const all = (type: string) => run.trace.filter((observation) => observation.type === type);
  const parties = (observations: typeof run.trace) => observations.map(({ party }) => party).sort();

  run.assertHolds();
  expect(run.unapplied).toEqual([]);
  expect({
    posted: parties(all('posted')),
    released: parties(all('released')),
    held: parties(all('held')),
    timedOut: parties(all('timer.fired').filter(({ timer }) => timer === 'reservation')),
    decidedBy: all('log.answered').find(({ outcome }) => outcome === 'won')?.party,
    receipt: all('receipt').at(-1)?.state,
  }).toMatchObject(end);
});

test('every plan has its end', () => {
  const files = Object.keys(ENDS).map((name) => `${name}.json`);
  expect(readdirSync('examples/plans').sort()).toEqual(files.sort());
});
