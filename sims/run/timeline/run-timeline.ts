/**
 * This file turns a failing run into a timeline, which is the data from which a report draws its sequence diagram. The timeline has the
 * events of the failing act up to the violation, the parties' states after each step, and the point of no return if the system knows it.
 */
import { namedTimeline } from '../../../properties/party-names.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { violationTimeline } from '../../../properties/timeline.ts';
import type { AnyScenario, System } from '../../system.ts';
import { ReplayedChoices } from '../choices.ts';
import { type RunViolation, type SimulatedRunRecord, traceUntilViolation } from '../run.ts';
import { noReturnInTimeline } from './no-return.ts';
import { machinesForTimeline, type StatesAfterStep } from './party-states.ts';

export function runTimeline<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  run: SimulatedRunRecord<Act, Scenario>,
  violation: RunViolation,
): Timeline {
  const trace = traceUntilViolation(run, violation);
  /** Several acts may run side by side. The field `composite` of an observation names its act. */
  const failingAct = trace.at(-1)?.composite;
  const traceOfAct = trace.filter(({ composite }) => composite === failingAct);
  const states = partyStatesUpTo(violation.at, system, run);
  const timeline = violationTimeline(traceOfAct, {
    property: system.properties.find(({ id }) => id === violation.property),
    properties: system.properties,
    // `judgement` has the settings of the monitors, such as the draft's switches.
    judgement: system.judgement,
    clock: 'ms',
    ...(states.some(({ parties }) => parties.length > 0) && { machines: machinesForTimeline(states) }),
    // The first observation of each step gets the step's stimulus as its reason.
    reasons: new Map(run.steps.map(({ from, stimulus }) => [from, stimulus])),
  });
  const noReturn = system.noReturn?.(run, traceOfAct);
  const named = namedTimeline(timeline, system.names);
  return noReturn === undefined ? named : { ...named, noReturn: noReturnInTimeline(timeline.events, noReturn) };
}

/**
 * Returns the states of the parties after each step, up to the step that contains the observation `lastSeq`, and for the act of that
 * observation. A recording has no states, so the run is made again. A simulation tells its narrator of each stimulus before any party
 * reacts to it, and at that moment the parties are in their states after the previous step.
 */
export function partyStatesUpTo<Act, Scenario extends AnyScenario>(
  lastSeq: number,
  system: System<Act, Scenario>,
  { act, scenario, tape, trace, steps }: SimulatedRunRecord<Act, Scenario>,
): readonly StatesAfterStep[] {
  /** The acts first appear in the trace in the order of their indexes. */
  const actNames = [...new Set(trace.map(({ composite }) => composite))];
  const actIndex = actNames.indexOf(trace[lastSeq]?.composite ?? '');
  const simulation = system.simulation(act, scenario);
  const states: StatesAfterStep[] = [];
  let nextStep = 0;
  simulation.narrator = {
    stimulus: () => {
      const endOfPreviousStep = steps[nextStep++]?.from ?? trace.length;
      const isComplete = (states.at(-1)?.to ?? 0) > lastSeq;
      if (!isComplete) states.push({ to: endOfPreviousStep, parties: simulation.partyStates(actIndex) });
    },
  };
  simulation.run(new ReplayedChoices(tape, simulation.choicePoints));
  return states;
}
