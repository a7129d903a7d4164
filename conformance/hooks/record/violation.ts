/** A broken duty together with the history that shows it, and the failed check that a report makes of the two. */
import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';
import type { Check } from '../../harness/trial.ts';
import type { History, Order } from './history.ts';
import { type Breach, RULE_OF, reasonFor } from './judge.ts';

export interface Violation {
  readonly breach: Breach;
  readonly order: Order | undefined;
  /** The history as it was then, and the indexes of its events that show the violation. */
  readonly history: History;
  readonly events: readonly number[];
}

/** A call that has not done its work, although nothing has interrupted it. */
export interface FailedCall extends Pick<Violation, 'order' | 'history'> {
  /** A whole sentence. */
  readonly saw: string;
}

export const snapshotOf = (live: History): History => ({ ...live, calls: [...live.calls], events: [...live.events] });

/** Begins the sentence with the place at which a call of the order was held. */
export const withStop = (breach: Breach, order: Order | undefined): Breach =>
  order?.stop === undefined ? breach : { ...breach, saw: `${order.stop}. ${breach.saw}` };

export const checkOf = ({ breach, events }: Violation, circumstances: Circumstances): Check => ({
  clause: RULE_OF[breach.hook],
  ok: false,
  saw: breach.saw,
  reason: reasonFor(breach, circumstances, events),
  after: events.at(-1),
});
