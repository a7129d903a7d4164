/** The timeline of a run that violates a property: all that happened to the violated act, up to the violation. */
import { namedTimeline } from '../../properties/party-names.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import { violationTimeline } from '../../properties/timeline.ts';
import type { AnyScenario, System } from '../system.ts';
import { TapeChoices } from './choices.ts';
import { pointIn } from './no-return.ts';
import { cutAt, type Run, type Violation } from './run.ts';
import { machinesOf, type StandingAfter } from './standing.ts';

export function runTimeline<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  run: Run<Act, Scenario>,
  violation: Violation,
): Timeline {
  const cut = cutAt(run, violation);
  const shown = cut.filter(({ composite }) => composite === cut.at(-1)?.composite);
  const standings = standingsUpTo(violation.at, system, run);
  const timeline = violationTimeline(shown, {
    property: system.properties.find(({ id }) => id === violation.property),
    properties: system.properties,
    judgement: system.judgement,
    clock: 'ms',
    ...(standings.some(({ parties }) => parties.length > 0) && { machines: machinesOf(standings) }),
    reasons: new Map(run.steps.map(({ from, stimulus }) => [from, stimulus])),
  });
  const noReturn = system.noReturn?.(run, shown);
  const named = namedTimeline(timeline, system.names);
  return noReturn === undefined ? named : { ...named, noReturn: pointIn(timeline.events, noReturn) };
}

/** Runs the schedule again and asks between two stimuli where the parties of the violated act stand. */
export function standingsUpTo<Act, Scenario extends AnyScenario>(
  end: number,
  system: System<Act, Scenario>,
  { act, scenario, tape, trace, steps }: Run<Act, Scenario>,
): readonly StandingAfter[] {
  /** The acts are issued in their order, so the number of an act is the place of its first observation. */
  const number = [...new Set(trace.map(({ composite }) => composite))].indexOf(trace[end]?.composite ?? '');
  const simulation = system.simulation(act, scenario);
  const standings: StandingAfter[] = [];
  let stimuli = 0;
  simulation.narrator = {
    stimulus: () => {
      const to = steps[stimuli++]?.from ?? trace.length;
      if ((standings.at(-1)?.to ?? 0) <= end) standings.push({ to, parties: simulation.standing(number) });
    },
  };
  simulation.run(new TapeChoices(tape, simulation.sites));
  return standings;
}
