/**
 * An order, its payment and its shipment, written for an engine that runs every step *at least* once. If the process dies
 * after a service has acted and before the engine has noted it, the engine runs the step again. Here the second run knows
 * that it is one, and asks the service, or repeats the call under the same key if the service remembers keys.
 */
import type * as services from './services.ts';

/** The functions of services.ts, as steps of the engine, and its clock. */
export type Engine = Pick<typeof services, 'send' | 'read' | 'note' | 'call'> & {
  readonly sleep: (ms: number) => Promise<unknown>;
};

export interface Step {
  readonly step: string;
  readonly class: string;
  readonly provider: {
    readonly remembers_keys: boolean;
    readonly forgets_keys_after_ms?: number;
    readonly status: 'final' | 'provisional' | 'none';
  };
  readonly compensation?: { readonly deadline_ms?: number };
  readonly retries: { readonly attempts: number; readonly backoff_ms: number };
}

export interface Saga {
  readonly saga: string;
  readonly url: string;
  readonly workflow: { readonly deadline_ms: number; readonly steps: readonly Step[] };
}

export type Result =
  { readonly state: 'success' | 'compensated' } | { readonly state: 'escalated'; readonly open: readonly string[] };

/** `since`: when the call was sent that had the effect, or an earlier one. */
type Effect =
  | { readonly is: 'standing'; readonly step: Step; readonly id: string; readonly since: number }
  | { readonly is: 'gone' | 'unknown'; readonly step: Step };

/** YOURS: the steps, each of which builds on those before it. */
const STEPS = ['order', 'payment', 'shipment'];

/** How long a service is asked about a call that may still be on its way. */
const PATIENCE_MS = 5000;

export async function placeOrder(engine: Engine, { saga, url, workflow }: Saga): Promise<Result> {
  const end = (await engine.note()).at + workflow.deadline_ms;
  const effects: Effect[] = [];
  for (const name of STEPS) {
    const step = workflow.steps.find((each) => each.step === name);
    if (step === undefined) throw new Error(`the workflow has no step ${name}`);
    const effect = await take(step);
    if (effect.is === 'unknown') return escalated([...effects, effect]);
    if (effect.is === 'gone') return undoAll();
    effects.push(effect);
  }
  for (const { step } of effects.filter((each) => each.step.class === 'tentative')) {
    const { is } = await ask(step, ['committed', 'reversed']);
    if (is !== 'committed') return is === 'reversed' ? undoAll() : escalated(effects);
  }
  return { state: 'success' };

  async function take(step: Step): Promise<Effect> {
    let since: number | undefined;
    for (let tries = 0; tries < step.retries.attempts; tries++) {
      if (tries > 0) await engine.sleep(step.retries.backoff_ms);
      const latest = Math.min(end, (since ?? end) + lifetimeOf(step));
      const answer = await attempt(step, latest);
      if (answer.is === 'done') return { is: 'standing', step, id: answer.id, since: since ?? answer.at };
      if (answer.is === 'refused') return { is: 'gone', step };
      if (answer.is === 'too late') break;
      if (answer.is === 'unknown') {
        since ??= answer.at;
        if (!step.provider.remembers_keys) break;
      }
    }
    /** It was always "not now": nothing has happened. */
    if (since === undefined) return { is: 'gone', step };
    const state = await ask(step, ['committed', 'reversed', 'absent'], PATIENCE_MS);
    if (state.is === 'committed') return { is: 'standing', step, id: state.id, since };
    return { is: state.is === 'unknown' ? 'unknown' : 'gone', step };
  }

  /** The last effect first, and no further if one cannot be undone, since it builds on the others. */
  async function undoAll(): Promise<Result> {
    for (let last = effects.at(-1); last !== undefined; last = effects.at(-1)) {
      if (!(await undo(last))) return escalated(effects);
      effects.pop();
    }
    return { state: 'compensated' };
  }

  async function undo(effect: Effect): Promise<boolean> {
    const { step } = effect;
    if (effect.is !== 'standing' || (step.class === 'tentative' && (await hasExpired(step)))) return true;
    if (step.compensation === undefined) return false;
    let latest = Math.min(end, effect.since + (step.compensation.deadline_ms ?? Number.POSITIVE_INFINITY));
    for (let tries = 0; tries < step.retries.attempts; tries++) {
      if (tries > 0) await engine.sleep(step.retries.backoff_ms);
      const answer = await attempt(step, latest, effect.id);
      if (answer.is === 'refused' || answer.is === 'too late') return false;
      latest = Math.min(latest, answer.at + lifetimeOf(step));
      /** Accepted is not done. */
      if (answer.is === 'done') return (await ask(step, ['reversed'])).is === 'reversed';
    }
    return (await ask(step, ['reversed'], PATIENCE_MS)).is === 'reversed';
  }

  /**
   * One call of a step, or of its inverse if the `id` of its effect is given. If it may have been sent before a crash and
   * may not be repeated, the answer is `unknown`.
   */
  async function attempt(step: Step, latest: number, id?: string) {
    const call =
      id === undefined
        ? { url: `${url}/${step.step}`, key: `${step.step}-${saga}` }
        : { url: `${url}/${step.step}/inverse`, key: `undo-${step.step}-${saga}`, body: { id } };
    const { at, ...ticket } = await engine.note(true);
    if (at > latest) return { is: 'too late' } as const;
    const notAfter = Math.min(latest, at + lifetimeOf(step));
    const isRepeatable = id !== undefined || step.provider.remembers_keys;
    const answer = await engine.send({ ...call, ...ticket, notAfter, isRepeatable });
    if ('waitMs' in answer && answer.waitMs) await engine.sleep(Math.min(answer.waitMs, end + 1 - at));
    return { ...answer, at };
  }

  /** Asks until the service says one of `clear`, or the time is over. */
  async function ask(step: Step, clear: readonly string[], patienceMs = workflow.deadline_ms) {
    if (step.provider.status === 'none') return { is: 'unknown' } as const;
    const until = Math.min(end, (await engine.note()).at + patienceMs);
    for (;;) {
      const state = await engine.read(`${url}/${step.step}`);
      if (clear.includes(state.is) || (await engine.note()).at > until) return state;
      await engine.sleep(Math.max(step.retries.backoff_ms, state.is === 'unknown' ? (state.waitMs ?? 0) : 0));
    }
  }

  async function hasExpired(step: Step): Promise<boolean> {
    return (await ask(step, ['committed', 'reversed'])).is === 'reversed';
  }
}

/** For how long the service of a step remembers a key. */
const lifetimeOf = ({ provider }: Step): number => provider.forgets_keys_after_ms ?? Number.POSITIVE_INFINITY;

const escalated = (effects: readonly Effect[]): Result => ({
  state: 'escalated',
  open: effects.map(({ step }) => step.step),
});
