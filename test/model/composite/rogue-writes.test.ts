/** A dishonest coordinator gets evidence only for the value that the log holds. */
import { compositeModel } from 'composite-finality/fast-check';
import { describe, expect, test } from 'vitest';
import { PLAIN_SEARCH } from '../../../sims/model-checker/search/options.ts';
import { explore } from '../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import { assemblyOf } from '../../sims/model-checker/exports.ts';

const liarUnder = (trust: string) => `reference+coordinator=rogue+decision_trust=${trust}`;

describe('one lie and an outage of the log', () => {
  test.each([
    ['cannot', 'certificate', false],
    ['can', 'relay', true],
  ] as const)('%s break Theorem 1 under decision_trust=%s', (_, trust, isViolated) => {
    const assembly = assemblyOf({ draft: liarUnder(trust), property: 'T1', bounds: { rogueActs: 1, logOutages: 1 } });
    const { ended, violated } = explore(new StateSpace(assembly), { ...PLAIN_SEARCH, symmetry: true });
    expect([ended, violated.length > 0]).toEqual(['complete', isViolated]);
  });
});

test('a head whose own COMMIT is overtaken by its lie ABORT certifies ABORT', () => {
  const invoice = compositeModel('examples/invoice-strict.composite.json', { draft: liarUnder('certificate') });
  const ownWrite = invoice.run([]).trace.find(({ type, value }) => type === 'log.invoked' && value === 'COMMIT');
  const { trace } = invoice.run([
    { fault: 'log request lost', party: 'coordinator', nth: 1 },
    { fault: 'rogue writes ABORT', atMs: Number(ownWrite?.at) + 1 },
  ]);
  const valuesOf = (wanted: string) => trace.filter(({ type }) => type === wanted).map(({ value }) => value);
  expect(trace.filter(({ outcome }) => outcome === 'won')).toMatchObject([{ party: 'coordinator', value: 'ABORT' }]);
  expect(valuesOf('certificate.accepted')).toEqual(['ABORT', 'ABORT', 'ABORT']);
});
