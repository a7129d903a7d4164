/** The exports that 9ba26207 added: `prove`, and the entry point `./issuer`. */
import { expect, it } from 'vitest';
import {
  type Compensation,
  type CompensationOrder,
  type CompositeOrder,
  createIssuerKeys,
  issueCompensation,
  issueComposite,
} from '../../../extras/production/issuer/issuer.ts';
import { type Proof, type ProofResult, type ProveOptions, prove } from '../../../index.ts';

it('proves the reference', async () => {
  const options: ProveOptions = { allow: 'none' };
  const proof: Proof = await prove(options);
  const result: ProofResult = proof.result;
  expect([result.settings.length, proof.exitCode, proof.traces]).toEqual([1, 0, []]);
});

it('issues a composite and its compensation', () => {
  const { privateKey, publicKey } = createIssuerKeys('shop');
  expect(publicKey).toEqual({ ...privateKey, d: undefined });

  const child = { childId: 'pay', sinkId: 'bank', act: { cents: 900 } };
  const order: CompositeOrder = { compositeId: 'trip', children: [{ ...child, ttlMs: 5_000 }] };
  expect(issueComposite(privateKey, order)).toMatchObject({
    compositeId: 'trip',
    joinRule: 'ALL_REQUIRED',
    children: [{ ...child, handle: { signature: expect.anything() } }],
  });

  const refund: CompensationOrder = { ...child, compositeId: 'refund', parent: 'trip' };
  const compensation: Compensation = issueCompensation(privateKey, refund);
  expect(compensation).toMatchObject({ ...child, compositeId: 'refund', handle: { parent: 'trip' } });
});
