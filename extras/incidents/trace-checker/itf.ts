/**
 * This file writes a trace in the Informal Trace Format of Apalache and Quint, for `finality export itf`. The result has one state for each
 * *registry step*, which is one party's reaction to one event. Its variables hold the real effects and reservations, and not what a party
 * reports. The format writes an integer as `{"#bigint": "…"}`.
 *
 * A child is `FRESH` until it votes, and `childStateAfter` gives its state after a line. `log.effective` says that the log's value has really
 * changed.
 */
import { childOf, type Observation } from '../../../model/observation.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';
import { childStateAfter, FRESH } from '../../../properties/states-in-words.ts';

const TYPES = { step: 'Int', action: 'Str', log: 'Str', receipt: 'Str', children: 'Str -> Str' } as const;

/** `inWords` gives the sentence for a step. If the trace has several composites, the variables show the one that the trace ends with. */
export function itfOf(
  trace: readonly Observation[],
  description: string,
  inWords: (observation: Observation) => string,
): object {
  const composite = trace.at(-1)?.composite;
  const stepStarts = new Set(registrySteps(trace));
  const children = new Map<string, string>();
  const known = { log: 'EMPTY', receipt: 'NONE' };
  const states: object[] = [];
  let action = 'nothing yet';
  let written = 'EMPTY';
  for (const [index, observation] of trace.entries()) {
    if (stepStarts.has(index)) {
      action = inWords(observation);
      known.log = written;
    }
    if (observation.composite === composite) {
      applyObservation(observation, known, children);
      /** The log changes before the writer gets its answer, and both are one step. */
      if (observation.type === 'log.effective' && observation.foreign !== true) written = observation.value;
    }
    /** The consequences of a step overwrite that step's state, until the next step begins. */
    const at = states.length === 0 || stepStarts.has(index) ? states.length : states.length - 1;
    states[at] = stateOf(at, action, known, children);
  }
  return {
    '#meta': {
      format: 'ITF',
      'format-description': 'https://apalache-mc.org/docs/adr/015adr-trace.html',
      description,
      varTypes: TYPES,
    },
    vars: Object.keys(TYPES),
    states,
  };
}

function stateOf(
  index: number,
  action: string,
  { log, receipt }: { readonly log: string; readonly receipt: string },
  children: ReadonlyMap<string, string>,
) {
  return {
    '#meta': { index },
    step: { '#bigint': String(index) },
    action,
    log,
    receipt,
    children: { '#map': [...children] },
  };
}

function applyObservation(
  observation: Observation,
  known: { log: string; receipt: string },
  children: Map<string, string>,
): void {
  const child = childOf(observation);
  switch (observation.type) {
    case 'composite.issued':
      for (const each of observation.children) children.set(each.child, FRESH);
      return;
    case 'receipt':
      known.receipt = observation.state;
      return;
    default: {
      if (child === undefined) return;
      const state = childStateAfter(observation, children.get(child));
      if (state !== undefined) children.set(child, state);
    }
  }
}
