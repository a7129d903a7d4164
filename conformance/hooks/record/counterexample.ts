/** A broken duty together with the history that shows it, and the failed check that a report makes of the two. */
import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';
import type { Check } from '../../harness/trial.ts';
import type { History, Order } from './history.ts';
import { RULE_OF, reasonFor, type Violation } from './violation.ts';

export interface Counterexample {
  readonly violation: Violation;
  readonly order: Order | undefined;
  /** The history as it was then, and the indexes of its events that show the violation. */
  readonly history: History;
  readonly events: readonly number[];
}

/** A call that has not done its work, although nothing has interrupted it. */
export interface FailedCall extends Pick<Counterexample, 'order' | 'history'> {
  /** A whole sentence. */
  readonly saw: string;
}

export const snapshotOf = (live: History): History => ({ ...live, calls: [...live.calls], events: [...live.events] });

/** Begins the sentence with the place at which a call of the order was held. */
export const withPauseText = (violation: Violation, order: Order | undefined): Violation =>
  order?.pauseText === undefined ? violation : { ...violation, saw: `${order.pauseText}. ${violation.saw}` };

export const checkOf = ({ violation, events }: Counterexample, circumstances: Circumstances): Check => ({
  clause: RULE_OF[violation.hook],
  ok: false,
  saw: violation.saw,
  reason: reasonFor(violation, circumstances, events),
  after: events.at(-1),
});
