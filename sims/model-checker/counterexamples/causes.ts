/**
 * A timeline draws an arrow from each event's cause to that event. The simulator records causes, but the model checker's
 * observations have none, so this file derives them from a path. Within a step, each observation causes the next one. The
 * first observation of a delivery is caused by the step that has put the message into the network.
 */
import type { Observation } from '../../../model/observation.ts';
import { withCauses } from '../../../properties/derived-causes.ts';
import { withoutMessages } from '../state/channel.ts';
import type { LocalState } from '../state/state.ts';
import { deliveryName } from '../successors/action.ts';
import type { ActionLabel } from '../successors/successors.ts';
import { type PathStates, type TracedPath, traceToViolation } from './path.ts';

/** Returns the trace up to the violation. An observation's `cause` is the `seq` of an earlier observation. */
export function traceWithCauses(path: TracedPath, states: PathStates): readonly Observation[] {
  const causes = new Map<number, number>();
  /** For each delivery that has become possible, the last observation of the step that has sent its message. */
  const senders = new Map<string, number>();
  for (const [index, step] of path.steps.entries()) {
    // A delivery to the second coordinator has a suffix in its name, so only the beginning is compared.
    const sender = [...senders].findLast(([delivery]) => keyOf(step).startsWith(delivery))?.[1];
    for (const [position, { seq }] of step.observations.entries()) {
      const cause = position > 0 ? seq - 1 : sender;
      if (cause !== undefined) causes.set(seq, cause);
    }
    // A step without observations passes its own cause on. The cause of the first step is the prologue.
    const last = step.observations.at(-1)?.seq ?? sender ?? (index === 0 ? 0 : undefined);
    if (last !== undefined) for (const delivery of newDeliveries(states, index)) senders.set(keyOf(delivery), last);
  }
  // A cause that follows from the observations alone, such as the start of a timer that fires, takes precedence.
  return withCauses(traceToViolation(path)).map((observation) => {
    const cause = observation.cause ?? causes.get(observation.seq);
    return cause === undefined ? observation : { ...observation, cause };
  });
}

const keyOf = ({ child, name }: ActionLabel): string => `${child} ${name}`;

/** Returns the deliveries of the messages that are in the network after a step, and were not before it. */
function newDeliveries({ space, vectors }: PathStates, stepIndex: number): readonly ActionLabel[] {
  const [before, after] = [vectors[stepIndex], vectors[stepIndex + 1]];
  if (before === undefined || after === undefined) return [];
  const { machines, assembly } = space;
  const oldLocals = space.localStatesIn(before);
  return space.localStatesIn(after).flatMap((local, child) => {
    const old = oldLocals[child] as LocalState;
    const toChild = machines.toChild
      .messagesOf(withoutMessages(local.toChild, old.toChild))
      .flatMap((message) => machines.eventsAtChild(message, local.kind, local.revoked))
      .map((event) => deliveryName(event, 'child'));
    const toLeg = machines.toLeg
      .messagesOf(withoutMessages(local.toLeg, old.toLeg))
      .flatMap((message) => assembly.eventsAtLeg(message))
      .map((event) => deliveryName(event, 'leg'));
    return [...toChild, ...toLeg].map((name) => ({ name, child }));
  });
}
