/**
 * Chooses the reason for a failed check of a sink. The first of these that exists is taken:
 *
 * 1. the first *wrong action*, which is a call or response that no correct sink makes, and which explains whatever follows it
 * 2. an exception that the sink has thrown
 * 3. the reason that the check brings itself
 * 4. what the explainers of the broken rule (`explainers.ts`) find in the history of the child that was asked about last
 *
 * Only the last `MAX_EXAMINED_ACTIONS` are searched for a wrong action. Once one of the `SETUP_RULES` is broken, only 2 is tried.
 */

import type { Reason } from '../../../properties/results/reasons/index.ts';
import type { Exception } from '../../harness/process/targets/target.ts';
import type { Recorder } from '../../harness/runner/recorder.ts';
import type { Provider } from '../../harness/simulated/provider.ts';
import type { TrialCheck } from '../../harness/trial.ts';
import { thrownText } from '../../io/thrown.ts';
import type { SinkResult } from '../../kit/contract/sink-methods.ts';
import { wrongCall } from './calls.ts';
import { ChildHistory, type TrialSnapshot } from './child-history.ts';
import { AFTER_ALL_RESPONSES, isResponse, type Position, type SinkExchange } from './exchange.ts';
import type { Exchanges } from './exchanges.ts';
import { explainersOf } from './explainers.ts';
import { wrongPromise } from './promises.ts';
import { wrongState } from './states.ts';
import { actedWithoutDecision } from './undecided.ts';

/** Only the last actions are examined, since a large case has thousands, and each needs a pass over all exchanges. */
const MAX_EXAMINED_ACTIONS = 600;
const PROVIDER_WRITES: readonly string[] = ['world.post', 'world.reserve', 'world.release'];

/** An action is what a sink does for a child: it responds to a request, or it changes something at the provider. */
const isAction = (exchange: SinkExchange): boolean =>
  exchange.childId !== undefined && (isResponse(exchange) || PROVIDER_WRITES.includes(exchange.method));

/** The sink acts at the end of a request that it responds to, and at the beginning of a call that it makes. */
const positionOfAction = (action: SinkExchange): Position => (isResponse(action) ? action.ended : action.began);

function explainIfWrong(history: ChildHistory, action: SinkExchange): Reason | undefined {
  const withoutDecision = actedWithoutDecision(history, action);
  if (withoutDecision !== undefined) return withoutDecision;
  if (action.kind === 'provider') return wrongCall(history, action);
  return isResponse(action) ? (wrongPromise(history, action) ?? wrongState(history, action)) : undefined;
}

function findFirstWrongAction(trial: TrialSnapshot): Reason | undefined {
  const actions = trial.exchanges.filter(isAction).sort((a, b) => positionOfAction(a) - positionOfAction(b));
  for (const action of actions.slice(-MAX_EXAMINED_ACTIONS)) {
    const found = explainIfWrong(new ChildHistory(trial, action, positionOfAction(action)), action);
    if (found !== undefined) return found;
  }
  return undefined;
}

function explainByLastChild(trial: TrialSnapshot, rule: string): Reason | undefined {
  // DUP (a second effect) fails during the post that makes the effect, so that post names the child.
  const namesSuspect = (each: SinkExchange): boolean =>
    isResponse(each) || (rule === 'DUP' && each.method === 'world.post');
  const last = trial.exchanges.findLast((each) => each.childId !== undefined && namesSuspect(each));
  if (last === undefined) return undefined;
  const history = new ChildHistory(trial, last, AFTER_ALL_RESPONSES);
  for (const explain of explainersOf(rule)) {
    const found = explain(history, last);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The parts of a `Trial` that a diagnosis reads. */
interface DiagnosedTrial {
  readonly recorder: Recorder;
  readonly driver: { readonly service: { readonly provider: Provider }; readonly exchanges: Exchanges };
  readonly incarnations: { readonly wasStarted: boolean; readonly exception?: Exception | undefined };
  readonly capabilities: SinkResult<'initialize'>['capabilities'];
  readonly retryMs: number;
  readonly hasVirtualClock: boolean;
  now(): number;
}

/** A sink that has broken one of these rules ignores the given clock or data folder. Its history would then mislead. */
const SETUP_RULES: readonly string[] = ['CONTRACT-CLOCK', 'CONTRACT-FOLDER'];

export class Diagnosis {
  private readonly trial: DiagnosedTrial;
  private readonly reasonsByRule = new Map<string, Reason | undefined>();

  constructor(trial: DiagnosedTrial) {
    this.trial = trial;
  }

  /** Returns the reason for a failed check. Each rule is diagnosed once, when it is first broken. */
  of({ clause: rule, reason: ownReason }: TrialCheck): Reason | undefined {
    if (!this.reasonsByRule.has(rule) && this.trial.incarnations.wasStarted)
      this.reasonsByRule.set(rule, this.diagnose(rule, ownReason));
    return this.reasonsByRule.get(rule) ?? ownReason;
  }

  get firstWrongAction(): Reason | undefined {
    return findFirstWrongAction(this.snapshot);
  }

  private diagnose(rule: string, ownReason: Reason | undefined): Reason | undefined {
    const isSetupBroken = SETUP_RULES.some((each) => each === rule || this.reasonsByRule.has(each));
    if (isSetupBroken) return this.exception;
    return this.firstWrongAction ?? this.exception ?? ownReason ?? explainByLastChild(this.snapshot, rule);
  }

  private get exception(): Reason | undefined {
    const { exception } = this.trial.incarnations;
    if (exception === undefined) return undefined;
    const facts = { method: exception.method, exception: thrownText(exception), stack: exception.stack.join(', ') };
    return { code: 'sink/throws', facts, events: [] };
  }

  private get snapshot(): TrialSnapshot {
    const { recorder, driver, capabilities, retryMs, hasVirtualClock } = this.trial;
    const postsAtProvider = capabilities.world === true;
    // The diagnosis does not know compensations. It stops at the first one, whose checks bring their own reasons.
    const { all } = driver.exchanges;
    const firstCompensation = all.findIndex(({ method }) => method === 'sink.compensate');
    return {
      exchanges: firstCompensation < 0 ? all : all.slice(0, firstCompensation),
      trace: recorder.trace,
      provider: driver.service.provider,
      nowMs: this.trial.now(),
      retryMs,
      hasVirtualClock,
      canPrepare: capabilities.prepare,
      postsAtProvider,
      reservesAtProvider: postsAtProvider && capabilities.reservesAt !== 'sink',
      trustsOnlyLog: capabilities.decisionTrust !== 'certificate',
    };
  }
}
