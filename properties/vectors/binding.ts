/**
 * These vectors are cases for a sink's verification of a handle. Each presents one handle to the sink of the child `pay`, and lists the
 * answers that are right. The cases with the answer `ok` fail a sink that refuses everything.
 */
import type { BindingRules } from '../../model/composite/binding-rules.ts';
import { signCompositeHandle } from '../../model/composite/composite-handle.ts';
import { actDigest } from '../../model/composite/digest.ts';
import { type ExpectedBinding, verifyHandle } from '../../model/composite/handle.ts';
import type { Verification } from '../../model/names.ts';
import type { ClauseId } from '../../model/registry/clauses.ts';
import { ACT_MISMATCH, CONSUME_STORE_DOWN, INVALID_HANDLE, STALE_HANDLE } from '../error-codes.ts';
import {
  ACTS,
  bindingExpectedByPay,
  COMPOSITE_ID,
  compositeDigestUnder,
  EXAMPLE_CHILDREN,
  handleForPay,
  NOW,
  PED_KEY,
  PED_KEYS,
} from './composite.ts';
import type { Vector } from './vector.ts';

interface Presented {
  readonly handle: unknown;
  /**
   * This says how the sink's situation differs from the usual one. `act` is the act that is staged at the sink, and `hint` is the act as
   * the coordinator describes it, which the sink must not trust.
   */
  readonly expected?: Partial<ExpectedBinding>;
}

function vector(
  text: string,
  clauses: readonly ClauseId[],
  rightAnswers: readonly Verification[],
  presented: (rules: BindingRules) => Presented,
): Vector {
  return {
    check: 'BIND',
    case: text,
    clauses,
    failureUnder: (rules) => {
      const { handle, expected } = presented(rules);
      const { verification } = verifyHandle(handle, { ...bindingExpectedByPay(rules), ...expected }, PED_KEYS, rules);
      if (rightAnswers.includes(verification)) return undefined;
      return `the sink answers ${verification}, not ${rightAnswers.join(' or ')}`;
    },
  };
}

/** Returns the digest of an attacker's list of children, which has only pay. */
const payAlone = (rules: BindingRules): string => compositeDigestUnder(rules, EXAMPLE_CHILDREN.slice(0, 1));

/** This is an attacker's act: the same payment to another account. */
const elsewhere = { ...ACTS.pay, to: 'account-of-the-attacker' };

/** Returns the handle of the whole composite (EH_C), signed by the issuer of handles (the PED). It is meant for the coordinator. */
const compositeHandle = (rules: BindingRules): unknown =>
  signCompositeHandle(
    {
      handleId: 'handle-of-the-composite',
      issuer: 'ped',
      coordinatorId: 'coordinator',
      compositeId: COMPOSITE_ID,
      compositeDigest: compositeDigestUnder(rules),
      generation: 3,
      expiresAt: NOW + 60_000,
    },
    PED_KEY,
  );

export const BINDING_VECTORS: readonly Vector[] = [
  vector('the handle that was issued for it is accepted', ['CEF-DIG-10', 'CEF-PRE-05'], ['ok'], (rules) => ({
    handle: handleForPay(rules),
  })),
  vector(
    'a handle of the same id and an edited list is refused',
    ['CEF-DIG-14', 'CEF-DIG-16', 'CEF-DIG-17'],
    [INVALID_HANDLE],
    (rules) => ({ handle: handleForPay(rules), expected: { compositeDigest: payAlone(rules) } }),
  ),
  vector(
    'a handle of another id and the same digest is refused',
    ['CEF-DIG-13', 'CEF-DIG-16'],
    [INVALID_HANDLE],
    (rules) => ({
      handle: handleForPay(rules, { compositeId: 'composite-18' }),
    }),
  ),
  vector('a handle of another id and another digest is refused', ['CEF-DIG-16'], [INVALID_HANDLE], (rules) => ({
    handle: handleForPay(rules, { compositeId: 'composite-18', compositeDigest: payAlone(rules) }),
  })),
  vector('a handle for a standalone act is refused', ['CEF-DIG-18'], [ACT_MISMATCH, INVALID_HANDLE], (rules) => ({
    handle: handleForPay(rules, { compositeId: 'none', compositeDigest: actDigest(ACTS.pay) }),
  })),
  vector("another child's handle is refused", ['CEF-DIG-10', 'CEF-DIG-12'], [INVALID_HANDLE], (rules) => ({
    handle: handleForPay(rules, { childId: 'book', sinkId: 'sink-of-book' }),
  })),
  vector('a handle for another act is refused', ['CEF-DIG-11', 'CEF-PRE-03'], [ACT_MISMATCH], (rules) => ({
    handle: handleForPay(rules, { actDigest: actDigest(ACTS.book) }),
  })),
  vector('EH_C is no authority to post', ['CEF-DIG-21', 'CEF-SEC-09'], [INVALID_HANDLE], (rules) => ({
    handle: compositeHandle(rules),
  })),
  vector('a token that is no handle is no authority', ['CEF-SEC-09'], [INVALID_HANDLE], () => ({
    handle: { token_type: 'Bearer', access_token: 'eyJhbGciOiJub25lIn0.e30.', scope: 'pay' },
  })),
  vector('a handle with a changed member is refused', ['CEF-DIG-11'], [INVALID_HANDLE], (rules) => ({
    handle: { ...handleForPay(rules), expiresAt: NOW + 120_000 },
  })),
  vector(
    'the digest follows the pending effect, whatever the coordinator says',
    ['CEF-PRE-01', 'CEF-PRE-02', 'CEF-PRE-23'],
    [ACT_MISMATCH],
    (rules) => ({ handle: handleForPay(rules), expected: { act: elsewhere, hint: ACTS.pay } }),
  ),
  vector('a false hint does not refuse a right effect', ['CEF-PRE-02'], ['ok'], (rules) => ({
    handle: handleForPay(rules),
    expected: { hint: elsewhere },
  })),
  vector('nothing staged has no digest', ['CEF-PRE-01', 'CEF-PRE-03'], [ACT_MISMATCH], (rules) => ({
    handle: handleForPay(rules),
    expected: { act: undefined, hint: ACTS.pay },
  })),
  vector('an expired handle is refused', ['CEF-COD-02'], [STALE_HANDLE], (rules) => ({
    handle: handleForPay(rules, { expiresAt: NOW }),
  })),
  vector('a revoked handle is refused', ['CEF-COD-02'], [STALE_HANDLE], (rules) => ({
    handle: handleForPay(rules),
    expected: { revoked: true },
  })),
  /** The child's current generation is 3. Raising that counter revokes all older handles. */
  vector('a handle of an earlier generation is refused', ['CEF-COD-02'], [STALE_HANDLE], (rules) => ({
    handle: handleForPay(rules, { generation: 2 }),
  })),
  vector('with the consume store down nothing is verified', ['CEF-PRE-06'], [CONSUME_STORE_DOWN], (rules) => ({
    handle: handleForPay(rules),
    expected: { consumeStore: 'down' },
  })),
];
