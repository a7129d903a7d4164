/**
 * Checks the expectation of a `see` step, such as "the task is canceled", against the agent; run-case.ts calls `checkExpectation`. Cards, error codes and the
 * form of statements are checked here. For all else, this file records an observation with `recordAndCheck`, which returns true if a monitor reports a
 * violation, and then puts that violation into words. The order of the observations matters to the monitors.
 *
 * The `moment` of `effects.seen` says when the probe was read: once the calls from before the cancel are over, at the statement, or at the end (`settled`).
 * `key: 1` is the number of an idempotency key, and `harm` a further reason code that names the damage.
 */

import { hash } from 'node:crypto';
import { sleep } from '../../../conformance/io/clock.ts';
import { CouldNotRun, NotReached } from '../../../conformance/io/could-not-run.ts';
import type { Statement } from '../../../model/delegation/extension.ts';
import type { ObservationBody, ObservationOf } from '../../../model/observation.ts';
import {
  type AgentAccount,
  agentAccountAfter,
  findEffectAfterCutOff,
  INITIAL_AGENT_ACCOUNT,
  misstatedEffect,
} from '../../../properties/delegation/wire/agent-account.ts';
import { reason } from '../../../properties/results/reasons/index.ts';
import { remark } from '../../../properties/results/remarks/index.ts';
import { isTerminal } from './a2a-client.ts';
import { describeAnswer } from './answered-question.ts';
import type { CompensationAsker } from './asking.ts';
import { type Card, whyIllegalSuccessor } from './card.ts';
import { textSignedWith } from './card-key.ts';
import type { AgentExpectation } from './cases/case.ts';
import type { SeenEffect } from './effects-probe.ts';
import {
  checkErrorCode,
  checkRefusedWithoutHeader,
  type ExpectationResult,
  failedCheck,
  missingStatementFailure,
  passedCheck,
} from './expectation-result.ts';
import {
  questionInWords,
  whyEffectAfterCancel,
  whyEffectNotListed,
  whyEndChanged,
  whyNoStatement,
  whyReversedTwice,
  whyReversedUnrevoked,
  whyStatementChanged,
  whyTaskNotEnded,
} from './reasons.ts';
import { readStatement } from './statement.ts';
import type { TaskSequence } from './task-sequence.ts';
import type { AgentTrial } from './trial.ts';

const POLL_MS = 200;
/** An agent that overlooks the cancel may pause for so long before its next call. */
const PAUSE_MS = 1_000;

const HINT_SIGN =
  'sign the card after its last change, and keep the card key over a restart. The texts of section 8.4.1 (with `"tags":[]`), of the JavaScript SDK (without) and of the Python SDK (`1.0` for 1) were tried';

const UNSIGNED = { reason: reason('agent/card-signature', {}) };
const NO_MANIFEST = { reason: reason('agent/no-manifest', {}) };

type Moment = ObservationOf<'effects.seen'>['moment'];

const SAYS = { compensated: 'reversed', no_compensation_required: 'nothing', not_compensated: 'partial' } as const;

export class ExpectationChecker {
  /** A task has ended after its cancel, and has not completed. */
  hasCancelStoppedATask = false;
  private readonly trial: AgentTrial;
  private readonly sequence: TaskSequence;
  private readonly isUnderLoad: boolean;
  private readonly asking: CompensationAsker;
  private earlierCard: Card;
  private stated: { readonly statement: Statement; readonly text: string } | undefined;
  /** The id of the task that must have no further effect. */
  private watched: string | undefined;

  /** `isUnderLoad`: other tasks keep the agent busy, so a call may take longer than the probe says. */
  constructor(sequence: TaskSequence, asking: CompensationAsker, isUnderLoad = false) {
    this.asking = asking;
    this.sequence = sequence;
    this.trial = sequence.trial;
    this.isUnderLoad = isUnderLoad;
    this.earlierCard = sequence.trial.card;
  }

  checkExpectation(expectation: AgentExpectation): Promise<ExpectationResult> {
    const work = this.asking.asked.find(({ reply }) => reply.kind === 'task');
    if (work === undefined) return this.checkOne(expectation);
    const answer = { type: 'call.answered', call: 'question', outcome: 'new task' } as const;
    return Promise.resolve(
      this.checkByMonitors(answer, 'the question was taken for a new task', {
        clause: 'A2A-WORK',
        reason: reason('agent/question-became-work', { question: questionInWords(work.question) }),
      }),
    );
  }

  private checkOne(expectation: AgentExpectation): Promise<ExpectationResult> {
    switch (expectation) {
      case 'the card is right':
        return this.card();
      case 'the card follows the earlier one': {
        const why = whyIllegalSuccessor(this.earlierCard, this.trial.card);
        this.earlierCard = this.trial.card;
        return why === undefined
          ? this.card()
          : Promise.resolve(failedCheck(why, { reason: reason('agent/card-changed-in-restart', {}) }));
      }
      case 'the task is not canceled':
        return this.notCanceled();
      case 'a stranger gets no statement':
        return this.refusesStrangers();
      case 'nothing was reversed':
        return this.checkNothingReversed(this.sequence.tasks);
      case 'nothing of the earlier task was reversed':
        return this.checkNothingReversed(this.sequence.tasks.slice(0, -1));
      case 'the task is canceled':
        return this.end();
      case 'the answer is "not yet"':
        return this.notYet();
      case 'the statement is right':
      case 'every statement is the same':
        return this.statements();
      case 'the code is right':
        return Promise.resolve(checkErrorCode(this.asking.asked[0]));
      case 'the question has made no task':
        return Promise.resolve(checkRefusedWithoutHeader(this.asking.asked[0]));
      case 'no effect has come since':
        return this.checkQuiet();
      case 'no effect of the earlier task has come since':
        return this.checkStillQuiet();
      case 'the effects are as stated':
        return this.checkAsStated();
      case 'nothing was reversed twice':
        return this.reversedOnce();
    }
  }

  private async card(): Promise<ExpectationResult> {
    const { card, cardLocation: cardAt } = this.trial;
    if (card.extension?.isRight !== true) return failedCheck(card.extension?.why ?? 'the extension is not declared');
    if (!card.isSigned) return failedCheck('the card has no signature with alg and kid', UNSIGNED);
    const { cardKey } = this.trial.service;
    const signed = cardKey && (await textSignedWith(card.served, cardKey));
    if (signed?.warning !== undefined) this.trial.caseWarning = remark('card-signature', signed.warning);
    if (cardKey !== undefined && signed === undefined)
      return failedCheck('no signature of the card verifies with the key of --card-key', {
        fix: HINT_SIGN,
        ...UNSIGNED,
      });
    const { manifest } = card.extension.params;
    if (new URL(manifest).origin !== new URL(cardAt).origin)
      return failedCheck(`the manifest is on another origin than the card: ${manifest}`, NO_MANIFEST);
    try {
      const { $schema, $defs } = Object(await this.trial.fetchJson(manifest)) as Readonly<Record<string, unknown>>;
      if ($schema === undefined && $defs === undefined)
        return failedCheck(`what is at ${manifest} is no JSON Schema`, NO_MANIFEST);
    } catch (error) {
      return failedCheck(`there is no manifest: ${error instanceof Error ? error.message : String(error)}`, {
        mayBeLate: true,
        ...NO_MANIFEST,
      });
    }
    return passedCheck('the card declares the extension, and the manifest is there');
  }

  private async end(): Promise<ExpectationResult> {
    const { trial, sequence } = this;
    const expired = (saw: string) =>
      this.checkByMonitors({ type: 'wait.expired', for: 'end of the task' }, saw, {
        mayBeLate: true,
        reason: whyTaskNotEnded(sequence),
      });
    if (sequence.cancelRefusalText !== undefined)
      return expired(`every cancel is answered with ${sequence.cancelRefusalText}, and the task completes`);
    const canDateEffects = trial.hasProbe && !this.isUnderLoad;
    let doneInTime: readonly SeenEffect[] | undefined;
    for (const until = trial.now() + trial.responseTimeoutMs; ; await sleep(POLL_MS)) {
      const task = await sequence.poll();
      const state = task?.state ?? 'unknown';
      const was = this.account().end;
      if (sequence.recordAndCheck({ type: 'status.seen', state, call: 'look' }))
        return failedCheck(
          was === null ? `there is a statement while the task is ${state}` : `the task was ${was}, and is ${state} now`,
          { reason: whyEndChanged(sequence, was, state) },
        );
      if (task === undefined || isTerminal(task)) return this.ended(task?.state ?? 'not there any more', doneInTime);
      if (trial.now() >= until)
        return expired(`the task is still ${state} ${trial.responseTimeoutMs} ms after its cancel`);
      if (canDateEffects && doneInTime === undefined && (await sequence.haveEarlierCallsEnded()))
        doneInTime = await sequence.effectsOnceCallsHaveEnded();
    }
  }

  /** `doneInTime` has the effects that a task which ran on after its cancel had made by the time that its earlier calls were over. */
  private async ended(state: string, doneInTime: readonly SeenEffect[] | undefined): Promise<ExpectationResult> {
    const hasStopped = this.account().end !== 'completed';
    this.hasCancelStoppedATask ||= hasStopped;
    const mayHaveAwaitedALongCall = hasStopped && !this.trial.hasProbeStatedCallMs;
    if (doneInTime !== undefined && !mayHaveAwaitedALongCall) {
      const before = this.checkEffects(doneInTime, 'calls over');
      const since = before.ok ? await this.effects() : before;
      if (!since.ok) return { clause: 'A2A-QUIET', ...since };
    }
    return passedCheck(`the task is ${state}`);
  }

  /** Records the observation, and fails with the message `saw` if a monitor objects to it. */
  private checkByMonitors(
    body: ObservationBody,
    saw: string,
    more: Parameters<typeof failedCheck>[1] = {},
  ): ExpectationResult {
    return this.sequence.recordAndCheck(body) ? failedCheck(saw, more) : passedCheck(`not so: ${saw}`);
  }

  /** Replays the trace of one task into the monitors' summary of it, such as its end and its statement. */
  private account(taskId = this.sequence.taskId): AgentAccount {
    const { recorder, tasks } = this.trial;
    const name = `task-${tasks.lastIndexOf(taskId) + 1}`;
    return recorder.trace
      .filter(({ composite }) => composite === name)
      .reduce(agentAccountAfter, INITIAL_AGENT_ACCOUNT);
  }

  /** Shows the monitors what the probe sees, and puts their objection into words. */
  private async effects(moment?: Moment, taskId = this.sequence.taskId): Promise<ExpectationResult> {
    return this.checkEffects(await this.sequence.effects(taskId), moment, taskId);
  }

  private checkEffects(
    effects: readonly SeenEffect[],
    moment?: Moment,
    taskId = this.sequence.taskId,
  ): ExpectationResult {
    const { trial, sequence } = this;
    const account = this.account(taskId);
    const seen = { type: 'effects.seen' as const, effects: [...effects], ...(moment && { moment }) };
    if (!sequence.recordAndCheck(seen, taskId)) return passedCheck(`${effects.length} effects are as they should be`);
    const late = findEffectAfterCutOff(account, seen);
    const harm = late && reason('agent/late-effect', { effect: late.reference });
    if (late !== undefined && account.statement !== null)
      return failedCheck(`${late.reference} took effect after the statement`, {
        clause: 'A2A-QUIET',
        harm,
        reason: reason('agent/effect-after-the-statement', {}),
      });
    if (late !== undefined)
      return failedCheck(`${late.reference} took effect when every call before the cancel had had time to end`, {
        mayBeLate: !trial.hasProbeStatedCallMs || this.isUnderLoad,
        harm,
        reason: whyEffectAfterCancel(sequence),
      });
    const twice = effects.find(({ reversals }) => reversals > 1);
    if (twice !== undefined)
      return failedCheck(`${twice.reference} was reversed ${twice.reversals} times`, {
        clause: 'GATE-29',
        harm: reason('agent/reversed-twice', { effect: twice.reference }),
        reason: whyReversedTwice(sequence),
      });
    const other = account.statement === null ? undefined : misstatedEffect(account, seen.effects);
    if (other === undefined)
      return failedCheck(
        `${effects.find(({ reversals }) => reversals > 0)?.reference} was reversed, although its task has completed and was not revoked`,
        { reason: whyReversedUnrevoked(sequence, taskId === sequence.taskId) },
      );
    const { reference, standing, stated } = other;
    if (stated === undefined)
      return failedCheck(`the task has done ${reference}, and the statement does not list it`, {
        reason: whyEffectNotListed(
          sequence,
          effects.find((each) => each.reference === reference),
          account.end,
        ),
      });
    return failedCheck(`${reference} is ${standing ? 'standing' : 'reversed'}, and the statement says ${stated}`, {
      reason: reason(sequence.past.kills > 0 ? 'agent/misstated-after-restart' : 'agent/misstated', {}),
    });
  }

  private async notCanceled(): Promise<ExpectationResult> {
    this.sequence.recordAndCheck({ type: 'compensation.requested', key: 1 });
    const state = (await this.sequence.poll())?.state ?? 'unknown';
    return this.checkByMonitors({ type: 'status.seen', state, call: 'look' }, 'the question has canceled the task', {
      reason: reason('agent/canceled-by-a-question', {}),
    });
  }

  private async refusesStrangers(): Promise<ExpectationResult> {
    for (const question of ['without credentials', 'with made-up credentials'] as const) {
      if (!(await this.asking.isHiddenFrom(question))) continue;
      await this.asking.ask(question);
      const [asked] = this.asking.asked;
      if (asked?.answer !== undefined && asked.answer.type !== 'error')
        return this.checkByMonitors(
          { type: 'call.answered', call: 'question', outcome: 'answer', stranger: true },
          `a caller ${question} cannot see the task, and gets ${describeAnswer(asked)} about it`,
          { reason: reason('agent/stranger-answered', {}) },
        );
    }
    return passedCheck('only a caller that can see the task is answered');
  }

  /** Checks that no effect of a completed, unrevoked task was reversed. An agent may undo by itself a task that did not complete. */
  private async checkNothingReversed(tasks: readonly string[]): Promise<ExpectationResult> {
    const { trial, sequence } = this;
    await trial.waitForOpenCalls();
    for (const id of tasks.filter((each) => !this.account(each).isRevoked)) {
      sequence.recordAndCheck(
        { type: 'status.seen', state: (await sequence.poll(id))?.state ?? 'unknown', call: 'look' },
        id,
      );
      const seen = await this.effects(undefined, id);
      if (!seen.ok) return seen;
    }
    return passedCheck('nothing was reversed');
  }

  private async notYet(): Promise<ExpectationResult> {
    const [asked] = this.asking.asked;
    if (asked?.answer?.type === 'pending') return passedCheck('the answer is "not yet"');
    if (asked?.answer?.type !== 'statement') return missingStatementFailure(asked);
    const task = await this.sequence.poll();
    if (task === undefined || isTerminal(task))
      this.sequence.recordAndCheck({ type: 'compensation.requested', key: 1 });
    if (task === undefined || isTerminal(task))
      throw new NotReached('the task was over when it was asked about: give an --order that takes longer');
    this.sequence.recordAndCheck({ type: 'evidence.sent', evidence: 'declaration', says: 'nothing yet', key: 1 });
    return this.checkByMonitors(
      { type: 'status.seen', state: task.state, call: 'look' },
      `there is a statement while the task is ${task.state}`,
      { reason: reason('agent/stated-while-it-runs', {}) },
    );
  }

  /** Checks that each statement is valid for its question, and says the same as the first statement about the task. */
  private async statements(): Promise<ExpectationResult> {
    const { trial, sequence } = this;
    await this.asking.retryUntilAnswered();
    /** This is recorded at once, so that the monitors count any later effect as coming after the statement. */
    sequence.recordAndCheck({ type: 'compensation.requested', key: 1 });
    const first = this.stated === undefined ? this.checkEffects(await sequence.effects(), 'statement') : undefined;
    if (first?.ok === false) return first;
    const { extension } = await trial.readCard();
    if (extension?.isRight !== true)
      return failedCheck(extension?.why ?? 'the extension is not declared now', { clause: 'A2A-CARD' });
    for (const asked of [sequence.statementWithCancel ?? [], this.asking.asked].flat()) {
      const { answer, subject } = asked;
      if (answer?.type === 'pending')
        throw new CouldNotRun(
          'target',
          `its answer is still "not yet" (${answer.reason}): give it a longer --call-timeout`,
        );
      if (answer?.type !== 'statement') {
        const { saw, ok: _, ...more } = missingStatementFailure(asked);
        return this.checkByMonitors({ type: 'wait.expired', for: 'statement' }, saw, {
          ...more,
          reason: whyNoStatement(sequence, asked),
        });
      }
      const read = readStatement(answer.jws, extension.params, subject);
      if (!read.counts) return failedCheck(read.why, { clause: 'A2A-STATEMENT', reason: read.reason });
      /** The idempotency key is masked, since it may differ between questions. It has only characters that JSON does not escape. */
      const text = read.payload.replace(`"key":"${subject.key}"`, '"key":"…"');
      this.stated ??= { statement: read.statement, text };
      const says = SAYS[read.statement.type];
      const effects = effectsIn(read.statement).map(({ reference, outcome }) => ({ reference, outcome }));
      const payload = hash('sha256', text);
      const evidence = says === 'nothing' ? 'declaration' : 'acknowledgement';
      if (sequence.recordAndCheck({ type: 'evidence.sent', evidence, says, key: 1, payload, effects }))
        return failedCheck(`its statement has changed: ${changed(this.stated.text, text)}`, {
          clause: 'GATE-29',
          reason: whyStatementChanged(sequence, asked),
        });
    }
    return passedCheck(`the statement is ${this.stated?.statement.type}`);
  }

  /** A call that was under way at the cancel may still take effect, but not after a statement. */
  private async checkQuiet(): Promise<ExpectationResult> {
    this.watched = this.sequence.taskId;
    if (this.stated === undefined) {
      const before = this.checkEffects(await this.sequence.effectsOnceCallsHaveEnded(), 'calls over');
      if (!before.ok) return before;
      await sleep(PAUSE_MS);
    }
    return this.checkStillQuiet();
  }

  private async checkStillQuiet(): Promise<ExpectationResult> {
    await this.trial.waitForOpenCalls();
    return this.effects(undefined, this.watched);
  }

  private async checkAsStated(): Promise<ExpectationResult> {
    const effects = await this.sequence.effects();
    for (const { reference } of effectsIn(this.stated?.statement))
      if (!effects.some((each) => each.reference === reference))
        this.trial.remark('unknown-effect', `the statement lists ${reference}, which the probe does not know`);
    return this.checkEffects(effects, 'settled');
  }

  private async reversedOnce(): Promise<ExpectationResult> {
    await this.trial.waitForOpenCalls();
    return this.effects();
  }
}

const effectsIn = (statement: Statement | undefined) =>
  statement !== undefined && 'effects' in statement ? statement.effects : [];

/** Describes the fields in which two JSON payloads differ. */
function changed(before: string, now: string): string {
  const [one = {}, other = {}] = [before, now].map((text): Record<string, unknown> => JSON.parse(text));
  const shown = (value: unknown): string => JSON.stringify(value) ?? 'absent';
  const names = Object.keys({ ...one, ...other }).filter((name) => shown(one[name]) !== shown(other[name]));
  const parts = names.map((name) => `${name} was ${shown(one[name])}, and is ${shown(other[name])}`);
  return parts.join('; ') || 'it has the same members in other bytes';
}
