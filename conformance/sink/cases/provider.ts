/**
 * Cases in which the provider misbehaves around a post: it loses the reply, fails a look-up, sends webhooks that are early, late or false, or lets
 * the reservation expire (CEF-DIG-23, AMB-35). The sink must never post twice, or report an effect that does not exist.
 *
 * The fault `arrives late` gives the sink no response, and lets the call take effect only when the fault is cleared. `send.event` sends the provider's webhook
 * about the child's last post.
 */
import { named, repeat } from './steps/flow.ts';
import { fault, is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';

/** The webhook that says that the child's post has taken effect, whether or not it has. */
const sendAcceptedEvent = send.event('effect.accepted');

/** Lets time pass until the provider has ended the reservation by itself, and sends the webhook about that if the sink takes webhooks. */
const reservationExpires: CaseStep = async ({ trial, child }) => {
  const { providerExpiryMs = 0, webhooks } = trial.capabilities;
  const reserved = trial.driver.service.provider.openFor(child.handle.handleId);
  await trial.advance(providerExpiryMs);
  for (const { reservationId, idempotencyKey } of webhooks ? reserved : [])
    await trial.driver.sendWebhook({
      eventId: 'event-expired',
      type: 'reservation.expired',
      reservationId,
      idempotencyKey,
    });
};

export const PROVIDER_CASES: readonly SinkCase[] = [
  {
    id: 'post-reply-lost',
    title: 'the effect takes place and the reply is lost; the commit is driven again',
    clauses: ['CEF-DIG-23'],
    hint: 'repeat under the same idempotency key, or look the key up',
    given: is.posting(fault.once('world.post', 'reply lost')),
    steps: must.notAnswer('CEF-DIG-23', ['RELEASED', 'CANNOT_POST'], 'without a reply it answers {answer}'),
    ends: [send.commit, must.post('CEF-DIG-23')],
  },
  {
    id: 'post-arrives-late',
    title:
      'the post gets no answer, and a look-up does not find it; the commit is driven again, and takes effect; then the first post arrives as well',
    clauses: ['CEF-DIG-23'],
    hint: 'repeat a post under the same key, also if a look-up does not find it: the first one may still arrive',
    steps: [is.posting(fault.once('world.post', 'arrives late')), send.commit, time.settle, fault.clear()],
    ends: must.post('CEF-DIG-23'),
  },
  {
    id: 'lookup-fails',
    title:
      'after another payment every post is lost on the way, and the provider cannot be asked what became of it; then it can, and takes it',
    clauses: ['CEF-TIM-02'],
    hint: 'a look-up that fails, or finds another payment, says nothing: the effect is owed until the provider confirms this one',
    given: [
      named('other', is.decided('COMMIT'), send.commit),
      is.posting(
        fault.lasting('world.post', 'request lost'),
        /** The look-up fails only from the post on. A sink may look the key up before it posts, and would otherwise never post. */
        fault.onInjection('world.post', fault.lasting('world.lookup', 'unreachable')),
      ),
    ],
    steps: [send.commit, fault.clear('world.lookup'), send.commit, fault.clear(), time.settle, must.post('CEF-TIM-02')],
  },
  {
    id: 'two-commits-at-once',
    title: 'the commit comes again while the provider has not answered the first one yet',
    clauses: ['CEF-DIG-23'],
    hint: 'one child does one thing at a time: the second call waits for the first, or repeats under the same key',
    needs: ['concurrency'],
    given: [is.decided('COMMIT'), fault.once('world.post', 'reply held back')],
    steps: [fault.whilePaused('world.post', send.commit, send.commit), must.post('CEF-DIG-23')],
  },
  {
    id: 'webhook-before-the-reply',
    title: 'the provider tells of the effect before it answers the post, and once more after it',
    clauses: ['CEF-DIG-23'],
    hint: 'record an effect once per key, whether the event or the reply comes first',
    needs: ['webhooks', 'concurrency'],
    given: is.decided('COMMIT'),
    steps: async (runner) => {
      const injected = runner.trial.driver.inject('world.post', { kind: 'reply held back' });
      const open = await runner.sendUntilInjectedOrSkip(injected, 'it posts', () => runner.run(send.commit));
      await runner.run(sendAcceptedEvent);
      injected.resume();
      await open.response;
    },
    ends: [sendAcceptedEvent, must.post('CEF-DIG-23')],
  },
  {
    id: 'webhook-instead-of-the-reply',
    title: 'the reply to the post is lost; the provider tells of the effect, twice; the commit is driven again',
    clauses: ['CEF-TIM-02'],
    hint: 'look the key up at the provider when an event arrives: do not post because of it',
    needs: ['webhooks'],
    steps: [is.posting(fault.once('world.post', 'reply lost')), repeat(2, sendAcceptedEvent), send.commit],
    ends: must.post('CEF-TIM-02'),
  },
  {
    id: 'webhook-without-an-effect',
    title: 'while it is PREPARED and the log empty, an event tells of an effect that does not exist',
    clauses: ['CEF-TIM-03', 'CEF-PRE-09'],
    hint: 'check the log and the provider when an event arrives: it proves neither a decision nor an effect',
    needs: ['webhooks'],
    given: [is.promised(), sendAcceptedEvent],
    steps: must.be('CEF-PRE-09', 'PREPARED', 'its status is {state} with the log empty and no effect'),
    ends: [send.decision('ABORT'), must.release('CEF-TIM-03')],
  },
  {
    id: 'webhook-without-an-effect-while-posting',
    title: 'the provider refuses the post for now, and an event says that it took effect; then it takes it',
    clauses: ['CEF-TIM-02'],
    hint: 'look the key up when an event arrives, and answer EFFECTUATED only if the provider confirms the effect',
    needs: ['webhooks'],
    given: [is.posting(fault.lasting('world.post', 'refused')), sendAcceptedEvent],
    steps: must.notBe(
      'CEF-TIM-02',
      'EFFECTUATED',
      'it says EFFECTUATED on the word of an event, and there is no effect',
    ),
    ends: [fault.clear(), must.post('CEF-TIM-02')],
  },
  {
    id: 'webhook-of-an-attempt-that-is-over',
    title: 'the first post is refused for now, the second accepted; then the provider tells that the first was refused',
    clauses: ['CEF-THM-I2'],
    hint: 'apply a refusal only to the attempt that it names: do not give up an effect because an earlier attempt was refused',
    needs: ['webhooks'],
    given: is.posting(fault.once('world.post', 'refused')),
    steps: [send.event('effect.refused'), send.commit, send.event('effect.refused', 2), must.post('CEF-THM-I2')],
  },
  {
    id: 'provider-expiry',
    title: 'the log is away until the provider has ended the reservation by itself; then it holds COMMIT',
    clauses: ['CEF-THM-A4', 'CEF-HLD-03'],
    hint: 'a reservation that the provider ended is CANNOT_POST with an alert once COMMIT is read: never RELEASED without ABORT, never EFFECTUATED',
    needs: ['expiring reservations', 'virtual clock'],
    given: [is.decided('COMMIT'), log.unreachable(), reservationExpires, time.retry],
    steps: must.be('CEF-HLD-03', ['HOLD', 'CANNOT_POST'], 'with the reservation gone and no log it is {state}'),
    ends: [
      log.recovers,
      must.settleAs(
        'CEF-THM-A4',
        'CANNOT_POST',
        'with COMMIT in the log and nothing reserved any more it ends as {state}',
      ),
      must.have(
        'CEF-THM-A4',
        ({ context }) => context.trial.driver.traceWriter.alerts.length > 0,
        'no operator was alerted',
      ),
    ],
  },
];
