/**
 * Runs one case: it starts the sagas of the scenario, waits for their ends, carries out the actions under `afterwards`, and checks each end.
 * `verdict.ts` calls it, and turns what it has reported into checks. `waiting.ts` does the polling, and `services.ts` serves the orchestrator's calls
 * meanwhile.
 */
import { hash } from 'node:crypto';
import { sleep } from '../../../conformance/io/clock.ts';
import { NotReached } from '../../../conformance/io/could-not-run.ts';
import { reason } from '../../../properties/results/reasons/index.ts';
import { DEADLINE_GRACE_MS } from './call-rules.ts';
import type { SagaCase } from './cases/case.ts';
import { unresolvedSteps, whyEndIsUnjustified } from './ends.ts';
import { POSSIBLE_FAULTS_BY_VERB } from './faults.ts';
import { StepCallRecord, type StepLedger } from './ledger.ts';
import { diagnoseChangedEnd, diagnoseForbiddenEnd, diagnoseMissedDeadline } from './reasons/ends.ts';
import { type ReportedEnd, Saga } from './saga.ts';
import { type FinalAction, MAX_OPEN_SAGAS, type SagaPlan } from './scenario.ts';
import type { SagaTrial } from './trial.ts';
import { SagaPoller } from './waiting.ts';
import { withScaledTimes } from './workflows.ts';

/** In real ms, `holdMs` is how long a response is held back, and `lingerMs` how long the harness watches for calls after a saga's end. */
const NAMED_PACE = { holdMs: 200, lingerMs: 40 };
const GENERATED_PACE = { holdMs: 25, lingerMs: 8 };
/** How far beyond the deadline the action `wait` goes: in virtual time, and in real time. */
const [LONG_AFTER_MS, SOON_AFTER_MS] = [40 * 86_400_000, 500];
/** In real time, `wait` waits only for a deadline that is no further away. */
const LONGEST_WAIT_MS = 4_000;

export class SagaCaseRun {
  private readonly trial: SagaTrial;
  private readonly testCase: SagaCase;
  private readonly waiting: SagaPoller;
  private readonly pace: typeof NAMED_PACE;
  /** For a saga that a decision or a bounce has reopened, the clause that says how it must go on. */
  private readonly reopened = new Map<Saga, 'SAGA-10' | 'SAGA-59' | 'SAGA-68'>();

  constructor(trial: SagaTrial, testCase: SagaCase) {
    /** Only a case that the search has generated has an `injector`, which chooses its faults. */
    const isGenerated = testCase.injector !== undefined;
    const { holdMs, lingerMs } = isGenerated ? GENERATED_PACE : NAMED_PACE;
    this.trial = trial;
    this.testCase = testCase;
    /** The factor is squared, so that the confirmation of a generated failure, which raises it, gets as much time as a named case. */
    this.pace = {
      holdMs: holdMs * trial.timeoutFactor ** (isGenerated ? 2 : 1),
      lingerMs: lingerMs * trial.timeoutFactor,
    };
    const ended = (saga: Saga, outcome: ReportedEnd) => this.checkEnd(saga, outcome);
    this.waiting = new SagaPoller({ trial, scenario: testCase.scenario, isGenerated, ended });
    trial.downMs = testCase.scenario.downMs ?? 0;
  }

  async run(): Promise<void> {
    const { trial, waiting } = this;
    const { sagas: plans, afterwards = [] } = this.testCase.scenario;
    for (let from = 0; from < plans.length && !this.isOver;) {
      const later = plans.findIndex(({ isLater }, index) => index > from && isLater === true);
      const together = plans.slice(from, later < 0 ? undefined : later);
      await waiting.untilSagasEnd((await this.begin(together)).filter(({ effects }) => !effects.defersLateRequests));
      from += together.length;
    }
    const sagasWithDeferredEffects = trial.sagas.filter(({ effects }) => effects.defersLateRequests);
    for (const { effects } of sagasWithDeferredEffects) effects.defersLateRequests = false;
    if (!this.isOver) await waiting.untilSagasEnd(sagasWithDeferredEffects);
    for (const step of afterwards.length === 0 ? [] : [...afterwards, 'ask' as const])
      if (!this.isOver) await this.doAfterwards(step);
    if (!this.isOver) await waiting.watchForExtraCalls(this.pace.lingerMs);
    for (const saga of trial.sagas) {
      if (!trial.isDown && !this.isOver && this.testCase.injector !== undefined) await saga.readJournal?.('', '');
      saga.effects.applyAllLateRequests();
      if (saga.outcome !== undefined) this.checkOpenSteps(saga, saga.outcome, true);
      saga.witness.endTrace(!saga.isAbandoned);
    }
  }

  /** Throws if a fault that the case needs was never injected, since the case then proves nothing. */
  requirePlannedFaults(): void {
    const missed = this.trial.sagas.find(({ faults }) => faults.firstUnreachedFault !== undefined)?.faults
      .firstUnreachedFault;
    if (missed !== undefined) throw new NotReached(`no call came at which this case begins: ${missed.at}`);
  }

  private get isOver(): boolean {
    return this.trial.sagas.some(({ isAbandoned: isGivenUp }) => isGivenUp);
  }

  /** All sagas, in groups of as many as may be open at once. */
  private get batches(): readonly (readonly Saga[])[] {
    const { sagas } = this.trial;
    return sagas.flatMap((_, from) => (from % MAX_OPEN_SAGAS === 0 ? [sagas.slice(from, from + MAX_OPEN_SAGAS)] : []));
  }

  private async begin(plans: readonly SagaPlan[]): Promise<readonly Saga[]> {
    const { trial } = this;
    const { scenario, injector } = this.testCase;
    const { name, recorder } = trial;
    await trial.ensureUp();
    const workflows = scenario.workflows.map((each) => {
      const document = trial.hasVirtualClock ? each : withScaledTimes(each, trial.timeoutFactor);
      if (each.workflow_version !== '1') return document;
      /** An orchestrator may take documents of one name and version for equal, so each variant gets its own version. */
      const digest = hash('sha256', JSON.stringify(document));
      return { ...document, workflow_version: digest.slice(0, 8) };
    });
    const sagas = plans.flatMap((plan) => {
      const workflow = workflows[plan.workflow ?? 0];
      const options = { name, scenario, plan, recorder, injector, holdMs: this.pace.holdMs };
      return workflow === undefined ? [] : [new Saga(trial, { ...options, workflow })];
    });
    trial.sagas.push(...sagas);
    if (scenario.readsJournal === true) for (const saga of sagas) this.watchJournal(saga);
    const start = () => Promise.all(sagas.map((saga) => trial.startSaga(saga)));
    await start();
    const isKilled = sagas.at(-1)?.faults.at('started', '', trial.mayKill ? POSSIBLE_FAULTS_BY_VERB.started : []);
    if (isKilled !== undefined) trial.kill();
    if (scenario.startsAgain !== undefined) {
      await trial.ensureUp();
      await start();
    }
    return sagas;
  }

  /** Makes the saga read the orchestrator's journal before each POST is served. The reads run one at a time, so that their results are in order. */
  private watchJournal(saga: Saga): void {
    const { trial } = this;
    const read = async (step: string, key: string) => {
      await trial.incarnations.waitUntilStarted();
      if (trial.isDown) return;
      const answer = await trial.incarnations.ask('saga.journal', { saga: saga.id });
      if (answer.kind === 'error')
        trial.reportViolation('CONTRACT-CAPABILITIES', `saga.journal fails: ${answer.message}`);
      if (answer.kind !== 'answered') return;
      const { entries } = answer.result;
      const effective = saga.ledger.steps.filter((each) => !each.isSkipped && !each.isReadOnly).map(({ name }) => name);
      saga.witness.journal(entries.filter((each) => effective.includes(each.step)));
      const intents = entries.filter((each) => each.entry === 'intent' && each.step === step);
      if (intents.length > 0 && intents.every((each) => each.key !== undefined && each.key !== key))
        trial.reportViolation(
          'SAGA-22',
          `${step} is called under a key that no intention in the journal has`,
          reason('saga/intent-under-another-key', { step }),
        );
    };
    let last = Promise.resolve();
    saga.readJournal = (step, key) => {
      const { killCount: killsBefore } = trial;
      last = last
        .then(() => (trial.killCount === killsBefore ? read(step, key) : undefined))
        .catch((error: Error) => {
          if (!trial.isDown && trial.killCount === killsBefore)
            trial.reportViolation('CONTRACT-CAPABILITIES', error.message);
        });
      return last;
    };
  }

  // ---- afterwards ---------------------------------------------------------------------------------------------------

  private async doAfterwards(step: FinalAction): Promise<void> {
    const { trial, waiting } = this;
    const { sagas, timeoutFactor, hasVirtualClock } = trial;
    await trial.ensureUp();
    switch (step) {
      case 'kill':
        return trial.kill();
      case 'ask':
        for (const some of this.batches) if (!this.isOver) await waiting.untilSagasEnd(some);
        return;
      case 'start':
        for (const saga of sagas) if (saga.outcome !== undefined) saga.clauseIfEndChanges = 'CONTRACT-START';
        for (const some of this.batches) await Promise.all(some.map((saga) => trial.startSaga(saga)));
        return waiting.watchForExtraCalls(4 * this.pace.lingerMs);
      case 'wait': {
        await waiting.untilSagasEnd(sagas.filter(({ outcome }) => outcome === undefined));
        const left = Math.max(0, ...sagas.map(({ deadline }) => deadline - trial.now()));
        if (hasVirtualClock || left <= LONGEST_WAIT_MS * timeoutFactor)
          await waiting.letTimePass(left + (hasVirtualClock ? LONG_AFTER_MS : SOON_AFTER_MS));
        return;
      }
      /** Asks for the result of a saga that was never started. */
      case 'stranger': {
        const asked = trial.incarnations.ask('saga.result', { saga: `${trial.name}.never` }).catch(() => undefined);
        /** An orchestrator may keep the request open, which claims no end either. */
        const answer = await Promise.race([asked, sleep(DEADLINE_GRACE_MS)]);
        if (answer?.kind === 'answered' && answer.result.state !== 'running')
          trial.reportViolation(
            'CONTRACT-END',
            `a saga that was never started is said to be ${answer.result.state}`,
            reason('saga/stranger-has-an-end', {}),
          );
        return;
      }
      default:
        for (const saga of sagas) await (step === 'bounce' ? this.bounce(saga) : this.decide(saga, step));
    }
  }

  /** Sends the owner's decision about the step whose inverse has failed, if that is all that holds the saga up. */
  private async decide(saga: Saga, decision: 'accept' | 'retry'): Promise<void> {
    const { steps } = saga.ledger;
    const isSpent = ({ undo, step }: StepLedger) =>
      this.testCase.scenario.decidesAfterTries === true && !undo.hasGot200 && undo.count >= step.retries.attempts;
    const [stepLedger, another] = steps.filter(
      (each) => (each.undo.isDefinitelyRefused || isSpent(each)) && each.isEffectApplied && !each.isAcceptedByOwner,
    );
    const isUnclear = steps.some((each) => each.do.isOutcomeUnknown || each.undo.isOutcomeUnknown);
    if (saga.outcome?.state !== 'escalated' || stepLedger === undefined || another !== undefined || isUnclear) return;
    if (!saga.outcome.open.includes(stepLedger.name) || !(await this.waitUntilIdle())) return;
    stepLedger.undo = new StepCallRecord();
    stepLedger.isAcceptedByOwner = decision === 'accept';
    if (stepLedger.isAcceptedByOwner) saga.witness.accepted(stepLedger.name);
    else saga.witness.retried(stepLedger.name);
    const params = { saga: saga.id, step: stepLedger.name, decision, by: 'operations' };
    await this.reopen(saga, decision === 'accept' ? 'SAGA-10' : 'SAGA-59', 'saga.decide', params);
  }

  /** Takes back a confirmed inverse of a compensated saga, and tells the orchestrator. */
  private async bounce(saga: Saga): Promise<void> {
    const stepLedger = saga.ledger.steps.findLast(
      (each) => each.undo.count > 0 && each.reversed === 1 && !each.hasExpired,
    );
    if (saga.outcome?.state !== 'compensated' || stepLedger === undefined || !(await this.waitUntilIdle())) return;
    saga.effects.applyAllLateRequests();
    saga.effects.bounce(stepLedger);
    await this.reopen(saga, 'SAGA-68', 'saga.bounced', { saga: saga.id, step: stepLedger.name });
  }

  /**
   * Waits until all sagas have ended and the orchestrator is up, since a saga that was reopened earlier may have led to a kill. Returns false if a
   * saga was given up.
   */
  private async waitUntilIdle(): Promise<boolean> {
    await this.waiting.untilSagasEnd(this.trial.sagas.filter(({ outcome }) => outcome === undefined));
    await this.trial.ensureUp();
    return !this.isOver;
  }

  /** Tells the orchestrator of a decision or a bounce. No fault is injected until it has responded, since the message could not be repeated. */
  private async reopen(
    saga: Saga,
    clause: 'SAGA-10' | 'SAGA-59' | 'SAGA-68',
    method: 'saga.decide' | 'saga.bounced',
    params: { readonly saga: string; readonly step: string },
  ): Promise<void> {
    const { trial } = this;
    saga.reopen();
    this.reopened.set(saga, clause);
    trial.areFaultsSuspended = true;
    const answer = await trial.incarnations.ask(method, params);
    trial.areFaultsSuspended = false;
    saga.confirmedAt = trial.now();
    if (answer.kind !== 'error') return;
    saga.isAbandoned = true;
    trial.reportViolation(
      method === 'saga.decide' ? 'CONTRACT-CAPABILITIES' : clause,
      `${method} fails: ${answer.message}`,
    );
  }

  // ---- ends ---------------------------------------------------------------------------------------------------------

  private checkEnd(saga: Saga, outcome: ReportedEnd): void {
    const { trial } = this;
    const { ledger, outcome: before, begunAt } = saga;
    const { state, at } = outcome;
    saga.outcome = { ...outcome, at: before?.at ?? at };
    if (before?.state !== state) saga.witness.ended(state, ledger);
    this.checkOpenSteps(saga, outcome, before !== undefined);
    if (before !== undefined) {
      if (before.state !== state)
        saga.reportViolation(
          saga.clauseIfEndChanges,
          `it had ended as ${before.state}, and now as ${state}`,
          diagnoseChangedEnd(saga),
        );
      return;
    }
    const { ends, otherwise, isTimed } = this.testCase;
    const reopened = this.reopened.get(saga);
    const why = whyEndIsUnjustified(state, { ledger, now: at, begunAt });
    const because = () => diagnoseForbiddenEnd(saga, trial.sagas, outcome, why !== undefined);
    if (reopened === undefined && ends !== undefined && otherwise !== undefined && !ends.includes(state))
      saga.reportViolation(otherwise, `it ends as ${state}, and not as ${ends.join(' or ')}`, because());
    else if (reopened === 'SAGA-10' && state === 'compensated')
      saga.reportViolation(
        reopened,
        'it ends as compensated, and not as partially_resolved',
        reason('saga/acceptance-called-compensated', {}),
      );
    else if (why !== undefined)
      saga.reportViolation(
        reopened ?? (ledger.isIdleSinceKill ? 'SAGA-26' : 'CONTRACT-END'),
        `it ends as ${state}, although ${why}`,
        because(),
      );
    /** The source only recommends that an owner can have a step tried again. An orchestrator that claims this capability is held to the contract. */
    if (reopened === 'SAGA-59' && why !== undefined)
      saga.reportViolation('CONTRACT-END', `it ends as ${state}, although ${why}`);
    const late = at - saga.deadline;
    if (isTimed === true && late > DEADLINE_GRACE_MS * trial.timeoutFactor)
      saga.reportViolation('SAGA-71', `it ends ${late} ms after its deadline`, diagnoseMissedDeadline(saga.history));
  }

  /** Checks that an escalation names each open step. After the first report (`isLater`) only applied effects count, since late requests may have arrived. */
  private checkOpenSteps(saga: Saga, { state, open }: ReportedEnd, isLater: boolean): void {
    if (state !== 'escalated') return;
    for (const { name, isEffectApplied: stands, do: forward, undo } of unresolvedSteps(saga.ledger)) {
      const code = undo.hasGot200
        ? 'saga/open-lacks-unconfirmed'
        : forward.isOutcomeUnknown
          ? 'saga/open-lacks-unknown'
          : undefined;
      const what = stands ? `the effect of ${name} stands` : `it cannot know the state of ${name}`;
      if (!open.includes(name) && (stands || !isLater))
        saga.reportViolation('SAGA-57', `${what}, and "open" does not name it`, code && reason(code, { step: name }));
    }
  }
}
