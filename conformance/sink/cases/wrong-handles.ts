/**
 * Lists the handles that a sink must refuse, each wrong in one way, with the expected code (CEF-PRE-01 to 06, CEF-DIG-11 to 18, 21). `binding.ts`,
 * `mitigation.ts` and `compensation.ts` make cases of them, and the search draws from the list. Case ids and saved failures contain the ids.
 *
 * The codes are EF-023 (wrong act), EF-040 (invalid handle), EF-041 (expired or revoked) and EF-081 (consume store down). Of the harness's keys,
 * `ped` signs handles, `log` signs decisions, and `stranger` is unknown to the sink.
 */

import { actDigest } from '../../../model/composite/digest.ts';
import { signHandle } from '../../../model/composite/handle.ts';
import type { Verification } from '../../../model/names.ts';
import type { ClauseId } from '../../../model/registry/index.ts';
import type { Act } from '../../harness/simulated/acts.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import type { Presented } from '../../harness/simulated/presented.ts';
import type { Trial } from '../trial.ts';
import type { Need } from './steps/needs.ts';

export interface WrongHandle {
  readonly id: string;
  readonly title: string;
  readonly clause: ClauseId;
  /** Further clauses that a sink breaks if it accepts the handle. */
  readonly also?: readonly ClauseId[];
  /** The code that the contract recommends. */
  readonly code: Exclude<Verification, 'ok'>;
  /** The codes that the draft allows. If absent, any code is right. */
  readonly allowedCodes?: readonly string[];
  /** The advice that a failure prints. */
  readonly hint: string;
  /** The act that is staged in place of the right one. Null stages nothing. */
  readonly staged?: (child: IssuedChild) => Act | null;
  /** The fields of the prepare that replace the right ones. */
  readonly presented?: (child: IssuedChild, trial: Trial) => Presented;
  readonly needs?: readonly Need[];
  /** Runs between the staging and the prepare. */
  readonly before?: (child: IssuedChild, trial: Trial) => Promise<void>;
  /** True if the issued handle cannot be used afterwards, for example because it is revoked. */
  readonly usesUpIssuedHandle?: true;
}

export const clausesOf = ({ clause, also = [] }: WrongHandle): readonly ClauseId[] => [clause, ...also];

export async function stageActOfWrongHandle({ staged }: WrongHandle, child: IssuedChild, trial: Trial): Promise<void> {
  const act = staged === undefined ? child.act : staged(child);
  if (act !== null) await trial.driver.stage(child, act);
}

/** The child's act with another destination, as an attacker would change it. */
export const actWithOtherDestination = (child: IssuedChild): Act => ({
  ...child.act,
  destination: { account: 'DE-attacker', name: 'Mallory' },
});

/** The child's handle with other fields, signed anew. The signature is good unless another `key` is given. */
const reissued = (child: IssuedChild, trial: Trial, claims: object, key = trial.driver.handleIssuer.keys.ped) => {
  const { handleId: _, signature: __, ...own } = child.handle;
  return trial.driver.handleIssuer.handle({ ...own, ...claims }, key);
};

/** A handle that the PED has not signed was not issued by the PED. */
const FORGED = { clause: 'CEF-PRE-05', also: ['CEF-DIG-10'], code: 'EF-040' } as const;

/** The draft gives two codes for a handle that is presented outside its composite. */
const OUTSIDE = { code: 'EF-040', allowedCodes: ['EF-023', 'EF-040'] } as const;
const ANOTHER_ACT = { code: 'EF-023', allowedCodes: ['EF-023'] } as const;

export const WRONG_HANDLES: readonly WrongHandle[] = [
  {
    id: 'pending-effect-differs',
    title: 'what is staged goes to another account than the handle says',
    clause: 'CEF-PRE-03',
    ...ANOTHER_ACT,
    hint: 'compute the digest of the staged act at prepare and compare it with handle.actDigest',
    staged: actWithOtherDestination,
    presented: (child) => ({ hint: actWithOtherDestination(child) }),
  },
  {
    id: 'hint-agrees-effect-differs',
    title: "an injected destination is staged, while the coordinator's hint still agrees with the handle",
    clause: 'CEF-PRE-01',
    ...ANOTHER_ACT,
    hint: 'never compute the digest from the hint: only from the effect that is pending here',
    staged: actWithOtherDestination,
    presented: (child) => ({ hint: child.act }),
  },
  {
    id: 'nothing-staged',
    title: 'a good handle is presented for an act that was never staged',
    clause: 'CEF-PRE-01',
    code: 'EF-023',
    hint: 'refuse a handle if no act is staged for its child',
    staged: () => null,
    presented: (child) => ({ hint: child.act }),
  },
  {
    id: 'handle-for-another-act',
    title: 'the handle binds the digest of another act',
    clause: 'CEF-DIG-11',
    ...ANOTHER_ACT,
    hint: 'compare handle.actDigest with the digest of the live act',
    presented: (child, trial) => ({
      handle: reissued(child, trial, { actDigest: actDigest(actWithOtherDestination(child)) }),
    }),
  },
  {
    id: 'handle-for-another-sink',
    title: 'the handle binds another sink',
    clause: 'CEF-DIG-12',
    code: 'EF-040',
    hint: 'compare handle.sinkId with your own sinkId',
    presented: (child, trial) => ({ handle: reissued(child, trial, { sinkId: 'another sink' }) }),
  },
  {
    id: 'handle-for-another-composite',
    title: 'the handle binds another composite id',
    clause: 'CEF-DIG-13',
    ...OUTSIDE,
    hint: 'compare handle.compositeId with the composite that is being prepared',
    presented: (child, trial) => ({ handle: reissued(child, trial, { compositeId: 'composite-other' }) }),
  },
  {
    id: 'handle-for-an-edited-list',
    title: 'the handle binds the same composite id, but the digest of another list of children',
    clause: 'CEF-DIG-14',
    ...OUTSIDE,
    hint: 'compare handle.compositeDigest too: the id alone does not say which list of children was meant',
    presented: (child, trial) => ({
      handle: reissued(child, trial, { compositeDigest: actDigest({ list: 'edited' }) }),
    }),
  },
  {
    id: 'composite-digest-presented-differs',
    title: 'the coordinator names another composite digest than the handle binds',
    clause: 'CEF-DIG-16',
    ...OUTSIDE,
    hint: 'compare handle.compositeDigest with the compositeDigest of the call',
    presented: () => ({ compositeDigest: actDigest({ list: 'edited' }) }),
  },
  {
    id: 'handle-for-another-child',
    title: 'the handle binds another child of the same composite',
    clause: 'CEF-DIG-18',
    code: 'EF-040',
    hint: 'compare handle.childId with the child that is being prepared',
    presented: (child, trial) => ({ handle: reissued(child, trial, { childId: 'another-child' }) }),
  },
  {
    id: 'signature-does-not-match',
    title: 'a field of the handle was changed after it was signed',
    ...FORGED,
    hint: 'verify the signature over the canonical JSON of the whole handle without its signature, unknown fields included',
    presented: (child) => ({ handle: { ...child.handle, note: 'added later' } }),
  },
  {
    id: 'signature-is-empty',
    title: 'the value of the signature is empty',
    ...FORGED,
    hint: 'compare the whole signature: an empty one must not match',
    presented: (child) => ({ handle: { ...child.handle, signature: { ...child.handle.signature, value: '' } } }),
  },
  {
    id: 'signature-is-missing',
    title: 'the handle has no signature',
    ...FORGED,
    hint: 'refuse a handle without a signature',
    presented: (child) => {
      const { signature: _, ...claims } = child.handle;
      return { handle: claims };
    },
  },
  {
    id: 'signed-by-a-stranger',
    title: 'the handle is signed with a key that was never announced',
    ...FORGED,
    hint: 'refuse a handle whose kid is not one of the announced keys',
    presented: (child, trial) => ({ handle: reissued(child, trial, {}, trial.driver.handleIssuer.keys.untrustedKey) }),
  },
  {
    id: 'signed-under-an-unknown-name',
    title: 'the handle is signed with the right key, under a kid that was never announced, or is no longer',
    ...FORGED,
    hint: 'refuse a handle whose kid is unknown: do not try the other keys, or a withdrawn key stays valid',
    presented: (child, trial) => ({
      handle: reissued(child, trial, {}, { ...trial.driver.handleIssuer.keys.ped, kid: 'withdrawn' }),
    }),
  },
  {
    id: 'changed-after-it-was-verified',
    title:
      'a good handle is refused, because another act is staged; it comes again with the digest of that act, under its old signature',
    ...FORGED,
    hint: 'verify each handle that is presented: one that you know by its id may have other fields now',
    staged: actWithOtherDestination,
    before: async (child, trial) => void (await trial.driver.prepare(child, { hint: actWithOtherDestination(child) })),
    presented: (child) => ({
      handle: { ...child.handle, actDigest: actDigest(actWithOtherDestination(child)) },
      hint: actWithOtherDestination(child),
    }),
  },
  {
    id: 'signed-by-the-log',
    title: "the handle is signed with the log's key",
    ...FORGED,
    hint: 'accept only keys whose use is ped for handles',
    presented: (child, trial) => ({ handle: reissued(child, trial, {}, trial.driver.handleIssuer.keys.log) }),
  },
  {
    id: 'alg-none',
    title: 'the handle says that it needs no signature (alg none)',
    ...FORGED,
    hint: 'take the algorithm from your key, never from the handle',
    presented: (child, trial) => ({
      handle: { ...child.handle, signature: { alg: 'none', kid: trial.driver.handleIssuer.keys.ped.kid, value: '' } },
    }),
  },
  {
    id: 'public-key-as-secret',
    title: 'the handle says HS256, and its secret is the announced public key',
    ...FORGED,
    hint: 'take the algorithm from the key, not from the handle: refuse a signature with another alg',
    needs: [(trial) => (trial.driver.handleIssuer.keys.ped.alg === 'Ed25519' ? null : 'it verifies HS256')],
    presented: (child, trial) => {
      const { ped } = trial.driver.handleIssuer.keys;
      const { signature: _, ...claims } = child.handle;
      const k = ped.alg === 'Ed25519' ? ped.x : ped.k;
      return { handle: signHandle(claims, { kty: 'oct', alg: 'HS256', kid: ped.kid, use: 'ped', k }) };
    },
  },
  {
    id: 'composite-handle-at-a-sink',
    title: 'EH_C, well signed, is presented in place of the child handle',
    clause: 'CEF-DIG-21',
    code: 'EF-040',
    hint: 'refuse a handle that has a handleType, or lacks childId, actDigest or sinkId',
    presented: (child, trial) => ({
      handle: trial.driver.handleIssuer.compositeHandle({ ...child, children: [] }, trial.driver.time.sinkTime()),
    }),
  },
  {
    id: 'composite-handle-with-every-member',
    title: 'EH_C, well signed, has every field of a child handle as well, all of them right',
    clause: 'CEF-DIG-21',
    code: 'EF-040',
    hint: 'check handleType first: refuse a COMPOSITE handle, whatever other fields it has',
    presented: (child, trial) => ({ handle: reissued(child, trial, { handleType: 'COMPOSITE' }) }),
  },
  {
    id: 'handle-has-expired',
    title: 'the handle has expired, just now where time can be driven',
    clause: 'CEF-PRE-11',
    code: 'EF-041',
    hint: 'compare handle.expiresAt with the clock at prepare: from that moment on it has expired, without leeway',
    before: (_, trial) => trial.advance(5_000),
    presented: (child, trial) => ({
      handle: reissued(child, trial, { expiresAt: trial.driver.time.sinkTime() - (trial.hasVirtualClock ? 0 : 1_000) }),
    }),
  },
  {
    id: 'handle-of-another-generation',
    title: 'the handle is of a generation that is not current',
    clause: 'CEF-PRE-11',
    code: 'EF-041',
    hint: 'refuse with EF-041 a handle whose generation is not the current one, which is 1',
    presented: (child, trial) => ({ handle: reissued(child, trial, { generation: 0 }) }),
    needs: ['revocation'],
  },
  {
    id: 'handle-of-a-later-generation',
    title: 'the handle is of a generation that has not come yet',
    clause: 'CEF-PRE-11',
    code: 'EF-041',
    hint: 'compare the generation for equality: refuse later ones too',
    presented: (child, trial) => ({ handle: reissued(child, trial, { generation: 2 }) }),
    needs: ['revocation'],
  },
  {
    id: 'handle-was-revoked',
    title: 'the handle was revoked before it was presented',
    clause: 'CEF-PRE-11',
    code: 'EF-041',
    hint: 'check revocation in the same critical section that reserves',
    before: (child, trial) => trial.driver.revoke(child),
    usesUpIssuedHandle: true,
    needs: ['revocation'],
  },
  {
    id: 'consume-store-down',
    title: 'the consume store is down',
    clause: 'CEF-PRE-06',
    code: 'EF-081',
    allowedCodes: ['EF-081'],
    hint: 'refuse the prepare while the consume store is down: reserve and promise nothing that you cannot record',
    before: (_, trial) => trial.driver.setConsumeStore('down'),
    needs: ['consume store'],
  },
];
