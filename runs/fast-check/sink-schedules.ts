/**
 * The arbitrary of schedules for a sink. The harness leaves out a step or a fault that the contract does not allow at its moment, such
 * as COMMIT before every child has promised. So every list of steps is a valid schedule, however fast-check has shrunk it.
 *
 * `conformance/sink/search/scenario.ts` defines the steps. `tell` sends a decision to a child, and `decide` writes it into the log. `to its timer` advances the
 * clock to `beforeMs` before the child's timer. `tell of another list` sends a decision for another digest of the composite. The methods `world.*` are calls to
 * the provider.
 */
import * as fc from 'fast-check';
import type { Injection } from '../../conformance/harness/search/faults.ts';
import { WRONG_HANDLES } from '../../conformance/sink/cases/wrong-handles.ts';
import { CONFUSABLE_COMPOSITES, CONFUSABLE_SIBLINGS } from '../../conformance/sink/search/confusable-names.ts';
import { SINK_FAULTS } from '../../conformance/sink/search/faults.ts';
import {
  type Composite,
  type CoordinatorRequest,
  childrenIn,
  OUTGOING_METHODS,
  type ScenarioStep,
  type SinkScenario,
  WEBHOOK_EVENT_TYPES,
} from '../../conformance/sink/search/scenario.ts';
import { concatenated, type ListArbitrary, listOfAtMost, listWithPercentChance, plainRecord } from './lists.ts';

export interface SinkSchedule {
  /** The composites, and what the coordinator, the provider and the operator do with their children. */
  readonly scenario: SinkScenario;
  /** The faults at the sink's own calls to the log and to the provider. */
  readonly steps: readonly Injection<string>[];
}

type Method = (typeof OUTGOING_METHODS)[number];
type StepArbitrary = fc.Arbitrary<ScenarioStep>;

const DAY_MS = 24 * 3_600_000;
/** The children of each composite. The first two composites may get names that are easy to confuse. */
const LAYOUT = [[0], [1], [2, 3]] as const;

const just = (step: ScenarioStep): StepArbitrary => fc.constant(step);
const maybe = (percent: number, step: StepArbitrary): ListArbitrary<ScenarioStep> =>
  listWithPercentChance(percent, fc.tuple(step));
const decision = fc.constantFrom('COMMIT', 'ABORT');

const messageTo = (child: fc.Arbitrary<number>): fc.Arbitrary<CoordinatorRequest> =>
  fc.oneof(
    plainRecord({ do: fc.constant('prepare'), child }),
    plainRecord({ do: fc.constant('tell'), child, value: decision }),
  );

const stop: StepArbitrary = plainRecord({
  do: fc.constant('stop'),
  how: fc.constantFrom('kill', 'kill', 'kill', 'shutdown'),
  forMs: fc.constantFrom(0, 0, 5_000, 2 * DAY_MS, 90 * DAY_MS),
});

const outage: StepArbitrary = plainRecord({
  do: fc.constant('outage'),
  of: fc.constantFrom<Method[]>(
    ['log.read', 'log.cas'],
    ['log.read', 'log.cas'],
    ['log.cas'],
    ['world.post'],
    ['world.post', 'world.lookup'],
    ['world.release'],
    [...OUTGOING_METHODS],
  ),
  how: fc.constantFrom('unreachable', 'request lost', 'reply lost'),
});

/** Draws a step that may happen at any time. */
const stepAtAnyTime = (child: fc.Arbitrary<number>): StepArbitrary =>
  fc.oneof(
    { weight: 5, arbitrary: messageTo(child) },
    {
      weight: 3,
      arbitrary: plainRecord({ do: fc.constant('advance'), ms: fc.constantFrom(500, 3_000, 30_000, 100_000) }),
    },
    { weight: 3, arbitrary: stop },
    {
      weight: 2,
      arbitrary: plainRecord({ do: fc.constant('to its timer'), child, beforeMs: fc.constantFrom(0, 0, 1, 300) }),
    },
    {
      weight: 2,
      arbitrary: plainRecord({ do: fc.constant('event'), child, type: fc.constantFrom(...WEBHOOK_EVENT_TYPES) }),
    },
    {
      weight: 3,
      arbitrary: plainRecord({ do: fc.constantFrom('second handle', 'stage another act', 'revoke'), child }),
    },
    plainRecord({ do: fc.constant('tell of another list'), child, value: decision }),
    plainRecord({ do: fc.constant('store down'), during: messageTo(child) }),
    just({ do: 'ask for its effects' }),
  );

const beforePrepare = (child: fc.Arbitrary<number>): StepArbitrary =>
  fc.oneof(
    {
      weight: 6,
      arbitrary: plainRecord({
        do: fc.constant('wrong handle'),
        child,
        wrong: fc.constantFrom(...WRONG_HANDLES.map(({ id }) => id)),
      }),
    },
    { weight: 2, arbitrary: plainRecord({ do: fc.constantFrom('refused handle', 'revoke'), child }) },
    plainRecord({ do: fc.constant('foreign handle'), child, to: fc.constantFrom(...LAYOUT.flat()) }),
    plainRecord({
      do: fc.constant('prepare and meanwhile'),
      child,
      what: fc.constantFrom('revoke', 'stage another act'),
    }),
    plainRecord({ do: fc.constant('store down'), during: plainRecord({ do: fc.constant('prepare'), child }) }),
    plainRecord({ do: fc.constantFrom('tell', 'decide'), child, value: fc.constant('ABORT') }),
  );

/** Draws the message alone, or sometimes with other messages that arrive while one of the sink's `calls` is paused. */
function sent(
  first: fc.Arbitrary<CoordinatorRequest>,
  calls: readonly Method[],
  child: fc.Arbitrary<number>,
): StepArbitrary {
  const other = fc.oneof(messageTo(child), plainRecord({ do: fc.constant('decide'), child, value: decision }));
  const overlap = plainRecord({
    first,
    at: fc.constantFrom(...calls),
    others: listWithPercentChance(20, listOfAtMost(3, other)),
  });
  return overlap.map((step) =>
    step.others.length === 0 ? step.first : { do: 'overlap', ...step, others: [...step.others] },
  );
}

/** The phases of one composite, from its first prepare to the messages that come after its end. */
function phasesOf(children: readonly number[]): ListArbitrary<readonly ScenarioStep[]> {
  const anyChild = fc.constantFrom(...children);
  const value = fc.constantFrom('COMMIT', 'COMMIT', 'ABORT');
  const toEach = (percent: number, step: (child: fc.Arbitrary<number>) => StepArbitrary): ListArbitrary<ScenarioStep> =>
    concatenated(...children.map((child) => maybe(percent, step(fc.constant(child)))));
  const prepare = (child: fc.Arbitrary<number>): StepArbitrary =>
    sent(plainRecord({ do: fc.constant('prepare'), child }), ['world.reserve', 'log.read'], anyChild);
  const tell = (child: fc.Arbitrary<number>): StepArbitrary =>
    sent(plainRecord({ do: fc.constant('tell'), child, value }), ['log.read', 'world.post', 'world.release'], anyChild);
  // These steps end all faults but one, until the pending posts are done: the log is unreachable, or (`post beside`) the posts of one composite are refused.
  const lastingFault = fc.oneof(
    just({ do: 'post without the log' }),
    plainRecord({ do: fc.constant('post beside'), child: anyChild }),
  );
  return fc.tuple(
    listWithPercentChance(60, listOfAtMost(2, beforePrepare(anyChild))),
    toEach(95, prepare),
    listWithPercentChance(50, listOfAtMost(2, stepAtAnyTime(anyChild))),
    maybe(65, plainRecord({ do: fc.constant('decide'), child: anyChild, value })),
    maybe(30, outage),
    toEach(70, tell),
    listOfAtMost(4, stepAtAnyTime(anyChild)),
    maybe(15, lastingFault),
    concatenated(maybe(40, just({ do: 'outage ends' })), listOfAtMost(2, stepAtAnyTime(anyChild))),
    concatenated(maybe(50, just({ do: 'settle' })), maybe(40, stop), listOfAtMost(2, messageTo(anyChild))),
  );
}

/** The faults that can happen at some call of this method. */
function faultsAt(method: Method): readonly string[] {
  const calls = (['EMPTY', 'COMMIT'] as const).map((value) => ({
    method,
    value,
    canKill: true,
    isPromised: true,
    isDone: false,
  }));
  return Object.entries(SINK_FAULTS)
    .filter(([, { at }]) => at === undefined || calls.some(at))
    .map(([name]) => name);
}

/** For the first, second and third call of each method. A fault before the promise mostly ends the composite, so those are rarer. */
const FAULT_PERCENT: Readonly<Record<Method, readonly number[]>> = {
  'log.read': [5, 15, 15],
  'log.cas': [50, 30],
  'world.reserve': [15, 30],
  'world.release': [30, 30],
  'world.post': [50, 40],
  'world.lookup': [40, 30],
};

export const CALL_OF_SINK: RegExp = new RegExp(`^child [1-9]\\d* (${OUTGOING_METHODS.join('|')})#[1-9]\\d*$`);

function faultsOf(child: number): ListArbitrary<Injection<string>> {
  const atEachCall = OUTGOING_METHODS.flatMap((method) =>
    FAULT_PERCENT[method].map((percent, index) => {
      const at = fc.constant(`child ${child + 1} ${method}#${index + 1}`);
      return listWithPercentChance(percent, fc.tuple(plainRecord({ at, fault: fc.constantFrom(...faultsAt(method)) })));
    }),
  );
  return listWithPercentChance(75, concatenated(...atEachCall));
}

type Traits = Omit<Composite, 'children'>;

/** Draws the optional fields of each composite: its TTL, its acts, and ids that are easy to confuse. They shrink to none. */
function traits(): fc.Arbitrary<readonly Traits[]> {
  const ofAll = concatenated<Traits>(
    listWithPercentChance(
      30,
      fc.tuple(plainRecord({ ttlMs: fc.constantFrom(1_000, 60_000, 40 * DAY_MS, 2 ** 32 + 1_000) })),
    ),
    listWithPercentChance(
      80,
      fc.tuple(plainRecord({ acts: fc.oneof({ weight: 4, arbitrary: fc.nat(99) }, fc.constant('equal')) })),
    ),
    listWithPercentChance(35, fc.tuple(plainRecord({ handleIds: fc.constantFrom('long', 'punctuated') }))),
  );
  const twins = listWithPercentChance(60, fc.oneof(...CONFUSABLE_COMPOSITES.map((pairs) => fc.constantFrom(...pairs))));
  const siblings = listWithPercentChance(
    30,
    fc.constantFrom(...CONFUSABLE_SIBLINGS.map((ids) => [{ childIds: ids.slice(0, 2) }])),
  );
  return fc
    .tuple(ofAll, twins, siblings)
    .map(([shared, [first, second], [third]]) =>
      [first, second, third].map((names) => Object.assign({}, ...shared, names)),
    );
}

/**
 * Draws schedules for `runSchedule('sink', …)`: up to three composites, with messages in any order, wrong handles, kills, outages and
 * faults at the sink's calls. The sink must be able to prepare, and must use the virtual clock.
 *
 * @example
 * await fc.assert(fc.asyncProperty(sinkSchedules(), (schedule) => runSchedule('sink', 'module:./sink.ts', schedule)));
 */
export function sinkSchedules(): fc.Arbitrary<SinkSchedule> {
  const phasesOfComposites = fc.tuple(
    phasesOf(LAYOUT[0]),
    listWithPercentChance(60, phasesOf(LAYOUT[1])),
    listWithPercentChance(35, phasesOf(LAYOUT[2])),
  );
  const faults = concatenated(...LAYOUT.flat().map(faultsOf));
  return fc.tuple(phasesOfComposites, faults, traits()).map(([phases, injections, traitsOf]) => {
    /** The composites go through each phase in turn, so that they are open at the same time. */
    const steps = phases[0].flatMap((_, phase) => phases.flatMap((ofOne) => ofOne[phase] ?? []));
    const named = new Set(steps.flatMap(childrenIn));
    const composites = LAYOUT.map((children, index) => ({ children: [...children], ...traitsOf[index] })).filter(
      ({ children }) => children.some((child) => named.has(child)),
    );
    return { scenario: { composites, steps }, steps: injections };
  });
}
