/**
 * Checks each call of an orchestrator against the rules of the contract that the monitors do not cover: order, number of tries, pauses, deadlines and
 * bodies. `services.ts` calls `do`, `undo` or `read` when a call arrives, before the call is counted. A broken rule is reported with its clause, a
 * message, and a `reason`, which is the diagnosis for the report.
 */
import { isDeepStrictEqual } from 'node:util';
import { reason } from '../../../properties/results/reasons/index.ts';
import type { Ledger, StepLedger } from './ledger.ts';
import { diagnoseLateInverse, diagnoseWrongEffectId } from './reasons/calls.ts';
import { diagnoseMissedDeadline } from './reasons/ends.ts';
import { callLabel, type SagaTraceHistory, traceIndexesOf } from './reasons/history.ts';
import { diagnoseStepNotUndone } from './reasons/violations.ts';
import type { SagaRunContext } from './run-context.ts';

/** A saga may end this long after its deadline. */
export const DEADLINE_GRACE_MS = 1_000;
/** A real timer may seem to fire this much too early, as the harness measures it. */
const EARLY_MS = 3;

export type Body = Readonly<Record<string, unknown>>;

export class CallRules {
  private readonly context: SagaRunContext;
  private readonly ledger: Ledger;
  private readonly input: Body;
  private readonly history: SagaTraceHistory;

  constructor(context: SagaRunContext, ledger: Ledger, input: Body, history: SagaTraceHistory) {
    this.history = history;
    this.context = context;
    this.ledger = ledger;
    this.input = input;
  }

  /** Checks the POST of a step. `deadline` is the latest time at which the saga's deadline can lie. */
  do(stepLedger: StepLedger, body: Body, deadline: number): void {
    const { context, ledger } = this;
    const { name } = stepLedger;
    this.checkTries(stepLedger, 'do', name);
    if (stepLedger.isSkipped)
      context.reportViolation(
        'CONTRACT-ORDER',
        `${name} is called, and input.${stepLedger.step.when} is not true`,
        reason('saga/skipped-step-called', { step: name }),
      );
    const isDone = (before?: StepLedger) => before === undefined || before.do.hasGot200 || before.effects.length > 0;
    const early = stepLedger.dependencies.filter((before) => !isDone(ledger.stepNamed(before)));
    if (early.length > 0 && stepLedger.effects.length === 0)
      context.reportViolation(
        'CONTRACT-ORDER',
        `${name} is called, and ${early.join(' and ')} has not taken effect`,
        reason('saga/called-too-soon', { step: name, base: early.join(' and ') }),
      );
    if (context.now() > deadline + DEADLINE_GRACE_MS * context.timeoutFactor)
      context.reportViolation(
        'SAGA-71',
        `${name} is called after the deadline of the saga`,
        diagnoseMissedDeadline(this.history),
      );
    stepLedger.firstPostBody ??= { input: body.input };
    const isPassed = body.input !== undefined || stepLedger.firstPostBody.input !== undefined;
    if (isPassed && !(isDeepStrictEqual(body.input, this.input) && stepLedger.firstPostBody.input !== undefined))
      context.reportViolation(
        'CONTRACT-SERVICES',
        `the POSTs of ${name} do not all carry the input of the saga, unchanged`,
        reason('saga/input-changed', { step: name }, traceIndexesOf(this.history.last('crashed'))),
      );
  }

  read(stepLedger: StepLedger): void {
    this.checkRetryAfter(stepLedger, 'read', `the GET of ${stepLedger.name}`);
  }

  /** Checks the POST of a step's inverse, whose body must have the `id` of the effect. */
  undo(stepLedger: StepLedger, key: string, { id }: Body): void {
    const { context, ledger } = this;
    const { name, effects, step } = stepLedger;
    const inverse = callLabel(name, true);
    this.checkTries(stepLedger, 'undo', inverse);
    if (stepLedger.isSkipped || stepLedger.isReadOnly)
      context.reportViolation(
        'SAGA-16',
        `${inverse} is called, and the step never has an effect`,
        reason('saga/undone-without-effect', { step: name }),
      );
    else if (step.compensation === undefined)
      context.reportViolation('SAGA-17', `${inverse} is called, and the step has none`);
    if (stepLedger.bouncedKeys.has(key))
      context.reportViolation(
        'SAGA-33',
        `${inverse} is called under the key of the one that has bounced`,
        reason('saga/key-of-the-bounce', { step: name }, traceIndexesOf(this.history.last('crashed'))),
      );
    const age = context.now() - (stepLedger.undo.mayHaveActedAt ?? context.now()) - context.graceMs;
    if (age > (step.provider.forgets_keys_after_ms ?? Number.POSITIVE_INFINITY))
      context.reportViolation(
        'SAGA-33',
        `${inverse} is repeated after its key is forgotten, and an earlier try may still act`,
        reason('saga/repeat-after-forgetting', { call: inverse }, traceIndexesOf(this.history.last('crashed'))),
      );
    if (effects.length === 0) return;
    if (!effects.some((each) => each === id))
      context.reportViolation(
        'SAGA-34',
        `${inverse} names ${JSON.stringify(id) ?? 'no id'}, and the effect is "${effects.at(-1)}"`,
        diagnoseWrongEffectId(this.history, stepLedger, id),
      );
    const late =
      context.now() -
      stepLedger.lastEffectAt -
      (step.compensation?.deadline_ms ?? Number.POSITIVE_INFINITY) -
      context.graceMs;
    if (late > 0)
      context.reportViolation(
        'SAGA-35',
        `${inverse} is called ${late} ms after the time in which it is of use`,
        diagnoseLateInverse(this.history, stepLedger),
      );
    const mayAct = (each: StepLedger) =>
      each.do.isOutcomeUnknown && !each.refusesNewEffects && !each.isEffectApplied && !each.isReadOnly;
    for (const { of: later, verb } of ledger.pending)
      if (verb === 'do' && mayAct(later) && later.dependencies.includes(name))
        context.reportViolation(
          'SAGA-41',
          `${inverse} is called while ${later.name}, which builds on it, may still take effect`,
          diagnoseStepNotUndone(this.history, later),
        );
  }

  /** Checks the number of tries since the last restart, and the pause since the last failed one. */
  private checkTries(stepLedger: StepLedger, verb: 'do' | 'undo', called: string): void {
    const { context } = this;
    const { attempts, backoff_ms } = stepLedger.step.retries;
    const { countSinceRestart: inThisLife, failed } = stepLedger[verb];
    if (inThisLife === attempts)
      context.reportViolation(
        'SAGA-53',
        `${called} has more than its ${attempts} tries`,
        reason('saga/too-many-tries', { call: called, attempts }),
      );
    this.checkRetryAfter(stepLedger, verb, called);
    if (failed === undefined) return;
    const pause = context.now() - failed.at;
    if (pause + (context.hasVirtualClock ? 1 : EARLY_MS) < backoff_ms / 2)
      context.reportViolation(
        'SAGA-53',
        `${called} is tried again after ${pause} ms, and the pause is to be ${backoff_ms} ms`,
        reason('saga/pause-too-short', { call: called }),
      );
  }

  private checkRetryAfter(stepLedger: StepLedger, verb: 'do' | 'read' | 'undo', called: string): void {
    const early = stepLedger[verb].retryAfterEndsAt - this.context.now();
    if (early > (this.context.hasVirtualClock ? 0 : EARLY_MS))
      this.context.reportViolation(
        'SAGA-53',
        `${called} is repeated ${early} ms before its Retry-After is over`,
        reason('saga/before-retry-after', { call: called }),
      );
  }
}
