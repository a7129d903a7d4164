/**
 * Bundles what a test of a program needs to know of the role that it takes: the role's parties (`seats`), the system's state graph, the tests, and a
 * `Comparison` for each run. The expensive search runs when something first asks for it.
 *
 * An *observer* is a machine that watches the parties. It reads a role's state through the event `step.ROLE`, and its context through `context.ROLE`.
 */
import { hasHandlerForEvent } from '../../../model/machine/handlers.ts';
import { modelPropertiesOf } from '../../../model/system/claims.ts';
import type { RoleDefinition, SystemDefinition } from '../../../model/system/definition.ts';
import { Comparison, type RoleInSystem } from './comparison.ts';
import { ModelParty, PartyMachine, type Seat, seatsOf } from './model-party.ts';
import { type PartyPath, transitionsIn } from './paths.ts';
import { fieldsReadBy } from './read-fields.ts';
import { type SearchedSystem, type SearchLimits, searchSystem } from './search.ts';
import { STATE_FIELD } from './state.ts';
import type { PartyTest, Stimulus } from './stimulus.ts';
import { Suite } from './suite.ts';

export class TestedRole {
  readonly system: SystemDefinition;
  readonly name: string;
  readonly definition: RoleDefinition;
  readonly seats: readonly Seat[];
  private readonly limits: SearchLimits;
  private readonly machines = new Map<string, PartyMachine>();
  private searchedSystem: SearchedSystem | undefined;
  private chosenSuite: Suite | undefined;
  private knownFields: readonly string[] | undefined;

  /** The system must have a role of this name. */
  constructor(system: SystemDefinition, name: string, limits: SearchLimits) {
    const roles = system.roles as Readonly<Record<string, RoleDefinition>>;
    this.system = system;
    this.name = name;
    this.definition = roles[name] as RoleDefinition;
    this.seats = seatsOf(roles, name);
    this.limits = limits;
  }

  /** Throws `SystemRefused` for a mistake in the model, as does everything that uses the search. */
  get searched(): SearchedSystem {
    this.searchedSystem ??= searchSystem(this.system, this.name, this.limits);
    return this.searchedSystem;
  }

  get suite(): Suite {
    this.chosenSuite ??= new Suite(this.searched.graph, this.seats.length, this.limits.seed);
    return this.chosenSuite;
  }

  /** The fields that the context has in some state that was searched. */
  get fields(): readonly string[] {
    const { graph } = this.searched;
    this.knownFields ??= [
      ...new Set(graph.transitions.flatMap(({ party, to }) => Object.keys(graph.viewOf(party, to).context))),
    ];
    return this.knownFields;
  }

  /** Maps each field of the role that a property or an observer reads to its name. */
  readFields(): ReadonlyMap<string, string> {
    const { properties, observers = {}, time } = this.system;
    const observed = Object.entries(observers).flatMap(([name, machine]) => {
      const ofState = hasHandlerForEvent(machine, `step.${this.name}`) ? [STATE_FIELD] : [];
      const ofContext = hasHandlerForEvent(machine, `context.${this.name}`) ? this.fields : [];
      return [...ofState, ...ofContext].map((field) => [field, name] as const);
    });
    const claims = modelPropertiesOf(properties as never, time !== undefined);
    return new Map([...observed, ...fieldsReadBy(claims, this.searched.graph, this.name)]);
  }

  /** `fields` replaces the fields that the search has found, and so avoids the search. */
  inSystem(fields: readonly string[] = this.fields): RoleInSystem {
    return { definition: this.definition, isFifo: this.system.network?.order === 'fifo', fields };
  }

  machineOf(party: string): PartyMachine {
    const seat = this.seats.find(({ id }) => id === party) as Seat;
    const machine = this.machines.get(party) ?? new PartyMachine(this.definition, seat);
    this.machines.set(party, machine);
    return machine;
  }

  /** Returns the transitions of the role's machine that none of its parties has taken in a test so far. */
  untakenTransitions(): readonly string[] {
    const byParty = this.seats.flatMap(({ id }) => this.machineOf(id).behaviour.coverage?.().transitions ?? []);
    return [...(byParty[0]?.keys() ?? [])].filter((name) => !byParty.some((taken) => taken.get(name)));
  }

  comparisonFor(party: string): Comparison {
    return new Comparison(this.machineOf(party), this.inSystem());
  }

  /** Turns a path into a test. Timers after the machine's end are left out: the engine still fires them, but a program has no such timer any more. */
  testOf(path: PartyPath): PartyTest {
    const transitions = transitionsIn(path).map((each) => this.suite.transition(each));
    const { id } = this.seats[transitions[0]?.party ?? 0] as Seat;
    const model = new ModelParty(this.machineOf(id), this.definition);
    const stimuli: Stimulus[] = [];
    for (const { stimulus } of transitions) {
      if (model.hasEnded && stimulus.kind === 'timer') continue;
      model.take(stimulus);
      stimuli.push(stimulus);
    }
    return { party: id, stimuli };
  }
}
