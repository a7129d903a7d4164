/**
 * The fast-check arbitrary of schedules. A *tape* holds the choices of one simulated run, as a list for each *site* (choice point). It is drawn by running the
 * simulator, so the choices have the same weights as in `finality sim`. Shrinking depends only on the value and its context, so fast-check's `seed` and `path`
 * replay a failure.
 */
import * as fc from 'fast-check';
import type * as z from 'zod';
import { type ChoiceSequence, choiceSequenceSchema } from '../../sims/run/choices.ts';
import { lowerThan } from '../../sims/run/shrinking/delta-debugging.ts';
import type { AnyScenario } from '../../sims/system.ts';
import { Schedule, type SimulatorOfDraft } from './schedule.ts';

/** One way to make the choices of a site smaller. */
type Pass = (choices: readonly number[]) => Iterable<readonly number[]>;

/** From coarse to fine: no choice at all, chunks set to 0 (the choice without a fault) or deleted, single choices lowered. */
const PASSES: readonly Pass[] = [
  () => [[]],
  function* (choices) {
    for (let size = Math.ceil(choices.length / 2); size >= 1; size = Math.floor(size / 2)) {
      for (let from = 0; from < choices.length; from += size) {
        if (choices.slice(from, from + size).some((choice) => choice !== 0))
          yield [...choices].fill(0, from, from + size);
        yield choices.toSpliced(from, size);
      }
    }
  },
  function* (choices) {
    for (const [at, choice] of choices.entries()) for (const lower of lowerThan(choice)) yield choices.with(at, lower);
  },
];

/** What `shrink` returns: a `Stream` in fast-check 4, and any iterator in fast-check 5, which has no `stream`. */
type Shrinks<Value> = ReturnType<fc.Arbitrary<Value>['shrink']>;
const asShrinks: <Value>(values: Generator<fc.Value<Value>>) => Shrinks<Value> =
  Reflect.get(fc, 'stream') ?? ((values) => values);

export class Schedules<Id extends string, Scenario extends AnyScenario> extends fc.Arbitrary<Schedule<Id, Scenario>> {
  readonly #simulatorOf: SimulatorOfDraft;
  readonly #scenarios: readonly Scenario[];
  readonly #schema: z.ZodType<Scenario>;

  constructor(simulatorOf: SimulatorOfDraft, scenarios: readonly Scenario[], schema: z.ZodType<Scenario>) {
    super();
    this.#simulatorOf = simulatorOf;
    this.#scenarios = scenarios;
    this.#schema = schema;
  }

  /** The schedule of a scenario, by name or whole, and a tape: for fast-check's `examples`, or to run one that was stored as JSON. */
  of({
    scenario,
    tape,
  }: {
    readonly scenario: string | Scenario;
    readonly tape: ChoiceSequence;
  }): Schedule<Id, Scenario> {
    const found =
      typeof scenario === 'string'
        ? this.#scenarios.find(({ name }) => name === scenario)
        : this.#schema.parse(scenario);
    if (found === undefined)
      throw new RangeError(
        `no scenario ${String(scenario)}; use ${this.#scenarios.map(({ name }) => name).join(', ')}`,
      );
    const sites = this.#simulatorOf().sitesOf(found);
    const unknown = Object.keys(tape).find((site) => !sites.includes(site));
    if (unknown !== undefined) throw new RangeError(`the document has no site "${unknown}"; use ${sites.join(', ')}`);
    return new Schedule(this.#simulatorOf, found, choiceSequenceSchema.parse(tape));
  }

  generate(random: fc.Random): fc.Value<Schedule<Id, Scenario>> {
    const scenario = this.#scenarios[random.nextInt(0, this.#scenarios.length - 1)] as Scenario;
    const int32 = (): number => random.nextInt(-(2 ** 31), 2 ** 31 - 1);
    const tape = this.#simulatorOf().draw(scenario, `${int32()}/${int32()}`);
    return new fc.Value(new Schedule(this.#simulatorOf, scenario, tape), 0);
  }

  canShrinkWithoutContext(value: unknown): value is Schedule<Id, Scenario> {
    return value instanceof Schedule;
  }

  /** The context is the pass that gave the schedule. Shrinking goes on there, and then goes round all others. */
  shrink(schedule: Schedule<Id, Scenario>, context: unknown): Shrinks<Schedule<Id, Scenario>> {
    return asShrinks(this.#smaller(schedule, typeof context === 'number' ? context : 0));
  }

  *#smaller({ scenario, tape }: Schedule<Id, Scenario>, first: number): Generator<fc.Value<Schedule<Id, Scenario>>> {
    const simulator = this.#simulatorOf();
    const candidate = (of: Scenario, smaller: ChoiceSequence, pass: number): fc.Value<Schedule<Id, Scenario>> =>
      new fc.Value(new Schedule(this.#simulatorOf, of, simulator.consumed(of, smaller)), pass);
    for (const simpler of simulator.simpler(scenario)) yield candidate(simpler as Scenario, tape, first);
    const sites = simulator.sitesOf(scenario);
    const passes = PASSES.length * sites.length;
    for (let done = 0; done < passes; done++) {
      const pass = (first + done) % passes;
      const site = sites[pass % sites.length] as string;
      const choices = tape[site] ?? [];
      if (choices.length === 0) continue;
      for (const smaller of (PASSES[Math.floor(pass / sites.length)] as Pass)(choices))
        yield candidate(scenario, { ...tape, [site]: smaller }, pass);
    }
  }
}
