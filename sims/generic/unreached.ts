/**
 * Reports the *idle* handlers after a complete search: the transitions of a machine that no schedule has triggered, and that the pass therefore does
 * not cover. If the model shows a `mistake`, such as an event that no party sends, the run is inconclusive. For the other handlers, a few seeded runs
 * try whether one more fault, such as lost messages, would reach them, and a warning says so.
 *
 * `withFurtherFaults` gives variants of the model with one more fault each. `idleHandlers` reads what the model's machines have done so far, so it
 * must be called after the runs.
 */

import { handlerMatchesEvent } from '../../model/machine/handlers.ts';
import { type Model, SystemRefused, type UntriggeredHandler } from '../../model/system/model.ts';
import { type Remark, remark } from '../../properties/results/remarks/index.ts';
import { SeededChoices } from '../run/choices.ts';
import { CompiledModel } from './compiled.ts';
import { GENERIC_SCENARIOS } from './scenario.ts';
import { GenericSimulator } from './simulator.ts';
import { NO_MONITORS } from './system.ts';

export interface Unreached {
  /** The texts of the mistakes that keep a handler from ever being checked. They make the run inconclusive. */
  readonly unchecked: readonly string[];
  /** The handlers that have those mistakes. */
  readonly mistaken: readonly UntriggeredHandler[];
  readonly warnings: readonly Remark[];
}

/** The number and length of the seeded runs that try whether one more fault reaches a handler. */
const PROBE = { runs: 40, maximumEvents: 200 };
const MOST_NAMED = 6;

const keyOf = ({ role, name }: UntriggeredHandler): string => `${role} ${name}`;

/** Returns the keys of the handlers that are still idle after some runs of a model. */
function idleAfterRuns(model: Model): readonly string[] {
  const compiled = new CompiledModel(model, NO_MONITORS);
  const limits = { maximumEvents: PROBE.maximumEvents, capacity: model.network.capacity };
  const simulators = GENERIC_SCENARIOS.map((scenario) => new GenericSimulator(compiled, { ...scenario, ...limits }));
  try {
    for (let run = 0; run < PROBE.runs; run++) simulators[run % simulators.length]?.run(new SeededChoices(`1/${run}`));
  } catch (error) {
    /** The author has not asked for this fault, so the system need not be fit for it. */
    if (!(error instanceof SystemRefused)) throw error;
  }
  return model.idleHandlers?.().map(keyOf) ?? [];
}

/** Maps each handler that one more fault reaches to that fault, as the author would write it. */
function faultsReaching(
  model: Model,
  handlers: readonly UntriggeredHandler[],
): ReadonlyMap<UntriggeredHandler, string> {
  const faults = new Map<UntriggeredHandler, string>();
  for (const variant of model.withFurtherFaults?.() ?? []) {
    const left = handlers.filter((each) => !faults.has(each));
    const harsher = left.length === 0 ? undefined : variant.model();
    if (harsher === undefined) continue;
    const stillIdle = idleAfterRuns(harsher);
    for (const handler of left) if (!stillIdle.includes(keyOf(handler))) faults.set(handler, variant.fault);
  }
  return faults;
}

function warningOf(handlers: readonly UntriggeredHandler[], fault: string | undefined): Remark {
  const names = handlers.slice(0, MOST_NAMED).map(keyOf).join(', ');
  const more = handlers.length > MOST_NAMED ? ` and ${handlers.length - MOST_NAMED} more` : '';
  const advice =
    fault === undefined ? 'if that is meant, list their events in `unreachable`' : `\`${fault}\` would reach them`;
  const text = `no schedule triggers these handlers, so they are not checked: ${names}${more}; ${advice}`;
  return remark(fault === undefined ? 'never-ran' : 'needs-more-faults', text);
}

export function unreachedIn({ model, tables }: CompiledModel): Unreached {
  const idle = model.idleHandlers?.() ?? [];
  /** A computed action may send an event that the machine's definition does not show. The handler is then no mistake. */
  const hasOccurred = ({ event }: UntriggeredHandler): boolean =>
    tables.events.all.some(({ type }) => handlerMatchesEvent(event, type));
  const mistaken = idle.filter((each) => each.mistake !== undefined && !hasOccurred(each));
  const others = idle.filter((each) => !mistaken.includes(each));
  const faults = faultsReaching(model, others);
  const reachedBy = (fault: string | undefined) => others.filter((each) => faults.get(each) === fault);
  return {
    mistaken,
    unchecked: [...new Set(mistaken.flatMap(({ mistake }) => mistake ?? []))],
    warnings: [...new Set(others.map((each) => faults.get(each)))].map((fault) => warningOf(reachedBy(fault), fault)),
  };
}
