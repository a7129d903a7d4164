/**
 * The table of faults that can hit an orchestrator's call to a service, and `FaultPlan`, which says which fault a call gets. In a row, `effect` says
 * whether the request is carried out `now`, `late` or `never`. `reply` is what the caller gets: a status, or the real response (`'true'`). A fault
 * that `lasts` hits the retries too, and `weight` is how often the search draws it. `alias` copies a row that all roles share.
 *
 * Saved schedules contain the names, so never rename a row. Add new rows at the end, since seeded draws follow the order.
 */
import * as z from 'zod';
import { alias, type CallFault, type CommonFault } from '../../../conformance/harness/search/faults.ts';
import type { Injector } from '../../../conformance/harness/search/injector.ts';

export interface ServiceFault extends CallFault<'busy'> {
  /** The fault lasts only for calls under the same key. */
  readonly isStored?: true;
}

const shared = (name: CommonFault, weight?: number) => alias(name, undefined, weight);
const errorReply = (reply: number, effect: 'now' | 'late' | 'never', weight: number): ServiceFault => {
  const when = { now: 'after the effect', late: 'and the request is still on its way', never: 'without an effect' };
  return { effect, reply, weight, text: `the reply was ${reply}, ${when[effect]}` };
};
const stored = (effect: 'now' | 'never'): ServiceFault => {
  const { text, ...rest } = errorReply(500, effect, 0.4);
  return { ...rest, lasts: true, isStored: true, text: `${text}, and is stored under the key` };
};

const ROWS = {
  'kill-after': shared('kill-after', 2),
  'reply-lost': shared('reply-lost', 2),
  'error-before': shared('error-before', 2),
  refused: shared('refused'),
  'kill-before': shared('kill-before', 2),
  pending: { effect: 'late', reply: 'true', weight: 2, text: 'it was accepted, and carried out later' },
  late: shared('late', 1.5),
  down: shared('down'),
  kill: alias('kill-before', 'the caller was killed'),
  'gateway-timeout': errorReply(504, 'now', 0.6),
  'key-busy': { effect: 'late', reply: 'busy', text: 'the key was in use by a request that was still running' },
  throttled: shared('throttled', 0.7),
  'request-lost': shared('request-lost'),
  'reply-slow': shared('reply-slow'),
  'error-after': errorReply(500, 'now', 0.4),
  'bad-gateway': errorReply(502, 'now', 0.4),
  'error-stored': stored('now'),
  'kill-late': shared('kill-late'),
  'never-done': { effect: 'never', reply: 'true', weight: 0.5, text: 'it was accepted, and never carried out' },
  'gateway-timeout-late': errorReply(504, 'late', 0.5),
  'error-instead': errorReply(500, 'never', 0.3),
  'bad-gateway-instead': errorReply(502, 'never', 0.3),
  'gateway-timeout-instead': errorReply(504, 'never', 0.3),
  'error-stored-instead': stored('never'),
  deaf: shared('deaf', 0.5),
  unreachable: shared('partition', 0.5),
  'kill-at-reply': shared('kill-at-reply', 0.5),
  'reply-cut': shared('reply-cut', 0.4),
} as const satisfies Readonly<Record<string, ServiceFault>>;
export type SagaFaultName = keyof typeof ROWS;
export const FAULTS: Readonly<Record<SagaFaultName, ServiceFault>> = ROWS;

const NAMES = Object.keys(FAULTS) as [SagaFaultName, ...SagaFaultName[]];

/** Recognizes a busy key, and any error status but 503. Some schedules leave these out, so that the other faults meet more often. */
export const isUnusualAnswer = ({ reply }: ServiceFault): boolean =>
  reply === 'busy' || (typeof reply === 'number' && reply !== 503);

/** A call to a service, or a moment at which the orchestrator can be killed: after a saga's start, or in a pause between two calls. */
export type Verb = 'do' | 'read' | 'undo' | 'started' | 'waits';

const POSTED = NAMES.filter((name) => name !== 'kill');

export const POSSIBLE_FAULTS_BY_VERB: Readonly<Record<Verb, readonly SagaFaultName[]>> = {
  do: POSTED.filter((name) => name !== 'pending' && name !== 'never-done'),
  undo: POSTED,
  read: [
    'error-before',
    'kill-before',
    'down',
    'request-lost',
    'kill-after',
    'throttled',
    'error-instead',
    'bad-gateway-instead',
    'gateway-timeout-instead',
    'kill-at-reply',
    'reply-cut',
  ],
  started: ['kill'],
  waits: ['kill'],
};

export const plannedCallFaultSchema = z.strictObject({
  at: z.string().max(200).describe('As in "undo payment#2". A * stands for any step, "* *" for any call to a service.'),
  fault: z.enum(NAMES),
  isOptional: z.boolean().optional().describe('A right orchestrator may never make this call.'),
});
export type PlannedCallFault = z.infer<typeof plannedCallFaultSchema>;

/** Says which fault hits each call of one saga: one that its scenario plans, or else one that the search's `injector` chooses. */
export class FaultPlan {
  private readonly saga: string;
  private readonly left: Set<PlannedCallFault>;
  private readonly injector: Injector<string> | undefined;
  private readonly counts = new Map<string, number>();

  constructor(saga: string, planned: readonly PlannedCallFault[], injector?: Injector<string>) {
    this.saga = saga;
    this.left = new Set(planned);
    this.injector = injector;
  }

  /** Counts a call, and returns its fault. `offered` are the faults that are possible there. */
  at(verb: Verb, step: string, offered: readonly SagaFaultName[]): SagaFaultName | undefined {
    const call = `${verb} ${step}`.trim();
    const isCall = verb !== 'started' && verb !== 'waits';
    const ids = [call, ...(isCall ? [`${verb} *`, '* *'] : [])].map((name) => {
      const count = (this.counts.get(name) ?? 0) + 1;
      this.counts.set(name, count);
      return `${name}#${count}`;
    });
    /** A generated scenario is drawn before its calls are known, so it may plan a fault that is not possible there. */
    const isPossible = (fault: SagaFaultName) => this.injector === undefined || offered.includes(fault);
    const planned = [...this.left].find(({ at, fault }) => ids.includes(at) && isPossible(fault));
    if (planned === undefined)
      return offered.length === 0 ? undefined : this.injector?.at(`${this.saga} ${call}`, offered);
    this.left.delete(planned);
    return planned.fault;
  }

  /** The first fault that the case needs, and whose call has not come. */
  get firstUnreachedFault(): PlannedCallFault | undefined {
    return [...this.left].find(({ isOptional }) => isOptional !== true);
  }
}
