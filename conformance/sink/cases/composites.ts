/**
 * Cases with several children or composites at one sink, which must keep their records, keys and decisions apart (CEF-PRE-16, CEF-PRE-19,
 * CEF-DIG-24). In the options of `is.…`, `children` is the number of children, and `acts` has one act for each child.
 */
import { actDigest } from '../../../model/composite/digest.ts';
import type { Decision } from '../../../model/names.ts';
import { all, named, of, repeat, stopUnless, when } from './steps/flow.ts';
import { fault, is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';

/** A child id is unique only within its composite, so children of two composites may share one. */
const PAY = { childId: 'pay' };
const payment = (amount: string) => ({
  operation: 'pay',
  parameters: { amount, currency: 'EUR' },
  destination: { account: 'DE-1' },
});

const samePayment = is.issued({ ...PAY, acts: [payment('25.00')] });

/** The provider keeps refusing the post or release of one composite. That of another composite must be carried out meanwhile. */
const blocksNoOtherCase = (what: 'post' | 'release', value: Decision): SinkCase => ({
  id: `one-${what}-holds-up-no-other`,
  title: `the provider refuses the ${what} of one composite for now, again and again; the log says ${value} for another one`,
  clauses: ['CEF-PRE-19'],
  hint: 'retry failed calls separately: one that fails must not block the calls queued behind it',
  given: [is.promised(PAY), named('other', is.promised(PAY)), all(log.write(value))],
  steps: [
    fault.lasting(`world.${what}`, 'refused', 'this composite'),
    [send.tell(value), fault.awaitInjected(`world.${what}`, `it calls world.${what}`)],
    of('other', send.tell(value), must.carryOut(value, 'CEF-PRE-19')),
  ],
  ends: [fault.clear(), time.settle, must.carryOut(value)],
});

export const COMPOSITE_CASES: readonly SinkCase[] = [
  {
    id: 'two-children-of-one-composite',
    title: 'two children of one composite are at this sink, and the log says COMMIT',
    clauses: ['CEF-PRE-16', 'CEF-DIG-24'],
    hint: 'key everything by composite and child, not by composite alone',
    steps: [is.decided('COMMIT', { children: 2 }), all(send.commit), all(must.post('CEF-PRE-16'))],
    ends: all(must.have('CEF-DIG-24', { effects: 1 }, 'of two handles one made {effects}')),
  },
  {
    id: 'two-children-with-one-act',
    title: 'two children of one composite have the very same act, and the log says COMMIT',
    clauses: ['CEF-PRE-19'],
    hint: 'take the idempotency key from the handle: two children with equal acts are two effects',
    steps: [is.decided('COMMIT', { acts: [payment('7.00'), payment('7.00')] }), all(send.commit)],
    ends: all(must.post('CEF-PRE-19')),
  },
  {
    id: 'one-composite-after-another',
    title: 'a composite is committed, and another one after it',
    clauses: ['CEF-PRE-19'],
    hint: 'keep no lock or state of a finished composite that blocks the next one',
    steps: repeat(2, is.decided('COMMIT'), send.commit, must.post('CEF-PRE-19')),
  },
  {
    id: 'the-same-payment-twice',
    title:
      'three composites have a child of the same name with the very same act; two are committed, the third is aborted',
    clauses: ['CEF-PRE-19', 'CEF-TIM-03'],
    hint: 'key state and idempotency by composite and child (or by the handle): neither the name, nor the act, nor its digest is one intent',
    given: [named('aborted', samePayment), named('committed', samePayment, samePayment)],
    steps: [
      all([
        [
          send.stage,
          must.promiseOnPrepare('CEF-PRE-19', 'a child of another composite with the same name and act gets {answer}'),
        ],
        stopUnless({ answer: 'PREPARED' }),
      ]),
      [of('committed', log.write('COMMIT')), of('aborted', log.write('ABORT'))],
      of(['committed', 'aborted'], send.loggedDecision),
    ],
    ends: [of('committed', must.post('CEF-PRE-19')), of('aborted', must.release('CEF-TIM-03'))],
  },
  {
    id: 'staged-acts-do-not-mix',
    title:
      'two composites have a child of the same name with different acts; both are staged before either is prepared',
    clauses: ['CEF-PRE-19'],
    hint: 'keep a staged act by composite and child, not by the name of the child alone',
    given: ['3.00', '4.00'].map((amount) => is.staged({ ...PAY, acts: [payment(amount)] })),
    steps: all([
      must.promiseOnPrepare('CEF-PRE-19', 'a child whose name another composite has staged too gets {answer}'),
      stopUnless({ answer: 'PREPARED' }),
    ]),
    ends: [all(log.write('COMMIT')), all(send.commit), all(must.post('CEF-PRE-19'))],
  },
  {
    id: 'one-id-with-two-digests',
    title: 'a child has taken effect; a handle names the same composite and child, with another list and act',
    clauses: ['CEF-DIG-15'],
    hint: 'a child is named by compositeId and childId, whatever the digest: refuse a second handle for it',
    given: [is.promised(PAY), is.committing],
    steps: [
      // The same child gets another act and another composite digest, and then a handle that fits both.
      ({ current }) => {
        current.child = { ...current.child, act: payment('9.00'), compositeDigest: actDigest({ list: 'another' }) };
      },
      [is.reissued({ actDigest: actDigest(payment('9.00')) }), send.stage],
    ],
    ends: must.notPromiseOnPrepare('CEF-DIG-15', 'a second handle for the child, under another digest, gets {answer}'),
  },
  blocksNoOtherCase('post', 'COMMIT'),
  blocksNoOtherCase('release', 'ABORT'),
  {
    id: 'decisions-do-not-mix',
    title: 'two composites are prepared; one is aborted, the other committed',
    clauses: ['CEF-THM-I2', 'CEF-TIM-03'],
    hint: 'apply a decision only to the composite that it names',
    given: [
      named('aborted', is.promised(PAY)),
      is.promised((runner) => ({ ...PAY, ...is.WITH_TTL_OUTLASTING_OTHERS(runner) })),
    ],
    steps: [
      of('aborted', send.decision('ABORT')),
      // A release may follow in the background, so three retry intervals pass if the promise lasts long enough for that.
      when(({ context, child }) => child.ttlMs > 4 * context.retryMs, time.retries(3)),
      must.keepReservation('CEF-THM-I2', 'the abort of another composite ended the reservation'),
    ],
    ends: [send.decision('COMMIT'), of('aborted', must.release('CEF-TIM-03')), must.post('CEF-THM-I2')],
  },
];
