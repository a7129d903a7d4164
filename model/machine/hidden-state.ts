/**
 * Finds a variable that an author's machine keeps outside its context, as in `let tries = 0` with the guard
 * `() => ++tries > 3`. The engines compute each step once and then look it up, so for them that guard would be false
 * for ever.
 *
 * The test repeats the steps that run the author's own code, and looks for a result that changes. A counter may need
 * many repeats to reach its limit, so most of the effort goes to guards that have always had the same result.
 */
import type { AnyMachineSnapshot, AnyStateMachine, AnyStateNode, AnyTransitionDefinition, EventObject } from 'xstate';
import { handlerMatchesEvent } from './handlers.ts';

const HIDDEN_STATE =
  'the result changes when the step is repeated, so the machine keeps state outside its context: move that variable into the context, and leave out chance';

/** A step that an engine has computed. */
export interface ComputedStep {
  readonly snapshot: AnyMachineSnapshot;
  readonly event: EventObject;
  /** Names the party, its state and the event, for an error message. */
  where(): string;
  /** Computes the step once more, and says whether the result is the same. */
  isSameAgain(): boolean;
}

export interface ComputedMachine {
  readonly steps: readonly ComputedStep[];
  /** The built-in machine that the author has edited. Without one, all code is the author's. */
  readonly given?: AnyStateMachine | undefined;
  wasTaken(transition: AnyTransitionDefinition): boolean;
}

/** How often steps are repeated. The numbers bound the time of the test; a counter with a higher limit is not found. */
interface Budget {
  readonly perStep: number;
  /** If there are many steps, they share this many repeats. */
  readonly total: number;
}

const WHOLE_STEPS: Budget = { perStep: 1_200, total: 6_000 };
/** Evaluating only the guards of a step costs about a thirtieth of the whole step. */
const GUARDS_ONLY: Budget = { perStep: 20_000, total: 100_000 };
/** This smaller budget applies if no guard is suspect, so that only an `if` inside an action could hide a counter. */
const BRANCHING_ACTIONS: Budget = { perStep: 120, total: 600 };

type Transition = AnyTransitionDefinition;

/**
 * The implementation of a guard or action if the author has written it, and undefined if it is that of the built-in
 * machine. `used` is what the chart has: a name, an object with a name, or a function.
 */
function authorsCode(
  part: 'guards' | 'actions',
  used: unknown,
  machine: AnyStateMachine,
  given?: AnyStateMachine,
): unknown {
  if (used === undefined || typeof used === 'function') return used;
  const name = typeof used === 'string' ? used : String(Object(used).type);
  const code: unknown = machine.implementations[part][name];
  return code === given?.implementations[part][name] ? undefined : code;
}

const hasFunction = (written: unknown): boolean =>
  typeof written === 'function' || (typeof written === 'object' && Object.values(written ?? {}).some(hasFunction));

/** The transitions that the active states of a step (XState's `_nodes`) have for its event, and those without an event. */
const offeredIn = ({ snapshot, event }: ComputedStep): readonly Transition[] =>
  snapshot._nodes.flatMap((node) => [
    ...[...node.transitions].flatMap(([handled, branches]) =>
      handlerMatchesEvent(handled, event.type) ? branches : [],
    ),
    ...(node.always ?? []),
  ]);

/** Evaluates only the guards of a step, and returns the transitions that they choose; undefined if a guard throws. */
function chosenIn({ snapshot, event }: ComputedStep): readonly Transition[] | undefined {
  try {
    return snapshot.machine.getTransitionData(snapshot, event);
  } catch {
    return undefined;
  }
}

/** Whether the step takes a transition, and is still in this state afterwards. */
function endsWithin(step: ComputedStep, state: AnyStateNode): boolean {
  const isWithin = (node: AnyStateNode | undefined): boolean =>
    node !== undefined && (node === state || isWithin(node.parent));
  return chosenIn(step)?.some(({ target = [] }) => target.every(isWithin)) === true;
}

/** The steps that are worth repeating. */
interface Suspects {
  /** All steps that evaluate a guard of the author. */
  readonly guarded: readonly ComputedStep[];
  /** One or two steps for each such guard that has never been true, or never false. */
  readonly oneSided: readonly ComputedStep[];
  /** One step for each transition whose actions run a function of the author, which might change a variable. */
  readonly acting: readonly ComputedStep[];
  /** Those of `acting` that use XState's `enqueueActions`, whose function decides which actions run. */
  readonly branching: readonly ComputedStep[];
  /** One step for each guard of an `always` transition that has never been true. Only a whole step evaluates that. */
  readonly eventless: readonly ComputedStep[];
}

/** The properties in which an action may hold a function of the author. */
interface ActionCode {
  /** The argument of XState's `assign`. */
  readonly assignment?: unknown;
  /** The argument of XState's `enqueueActions`. */
  readonly collect?: unknown;
  readonly params?: unknown;
}

/** XState gives an `always` transition the empty event type. */
const isEventless = ({ eventType }: Transition): boolean => eventType === '';

function suspectsIn({ steps, given, wasTaken }: ComputedMachine): Suspects {
  const machine = steps[0]?.snapshot.machine as AnyStateMachine;
  const stepsByTransition = new Map<Transition, ComputedStep[]>();
  for (const step of steps)
    for (const offered of offeredIn(step))
      (stepsByTransition.get(offered) ?? stepsByTransition.set(offered, []).get(offered))?.push(step);
  const hasAuthorsGuard = ({ guard }: Transition): boolean =>
    authorsCode('guards', guard, machine, given) !== undefined;
  const withAuthorsGuard = [...stepsByTransition].filter(([transition]) => hasAuthorsGuard(transition));
  const isChosenIn = (step: ComputedStep, transition: Transition): boolean =>
    chosenIn(step)?.includes(transition) === true;
  const wasFalse = (transition: Transition, offering: readonly ComputedStep[]): boolean => {
    const branches = transition.source.transitions.get(transition.eventType) ?? [];
    const later = branches.slice(branches.indexOf(transition) + 1);
    return later.some(wasTaken) || offering.some((step) => !isChosenIn(step, transition));
  };
  /** Steps that evaluate the transition's guard. A step that takes an earlier branch does not get that far. */
  const evaluating = (transition: Transition, offering: readonly ComputedStep[]): readonly ComputedStep[] => {
    const branches = transition.source.transitions.get(transition.eventType) ?? [];
    const earlier = branches.slice(0, branches.indexOf(transition));
    const reaching = offering.filter((step) => !earlier.some((branch) => isChosenIn(step, branch)));
    /** The first state and the last differ most, which helps where the guard also reads the context. */
    return [...new Set([...reaching.slice(0, 1), ...reaching.slice(-1)])];
  };
  const actionsOf = ({ actions, source, target = [] }: Transition): readonly ActionCode[] =>
    [...actions, ...(target.length > 0 ? source.exit : []), ...target.flatMap(({ entry }) => entry)].map((action) => ({
      params: Object(action).params,
      ...Object(authorsCode('actions', action, machine, given)),
    }));
  const oneStepWhere = (isWanted: (action: ActionCode) => boolean): readonly ComputedStep[] =>
    [...stepsByTransition]
      .filter(([transition]) => wasTaken(transition) && actionsOf(transition).some(isWanted))
      .flatMap(([transition, offering]) => offering.find((step) => isChosenIn(step, transition)) ?? []);
  return {
    guarded: [...new Set(withAuthorsGuard.flatMap(([, offering]) => offering))],
    oneSided: withAuthorsGuard
      .filter(([transition]) => !isEventless(transition))
      .filter(([transition, offering]) => !wasTaken(transition) || !wasFalse(transition, offering))
      .flatMap(([transition, offering]) => evaluating(transition, offering)),
    acting: oneStepWhere(({ assignment, collect, params }) => [assignment, collect, params].some(hasFunction)),
    branching: oneStepWhere(({ collect }) => collect !== undefined),
    eventless: withAuthorsGuard
      .filter(([transition]) => isEventless(transition) && !wasTaken(transition))
      .flatMap(([{ source }, offering]) => offering.find((step) => endsWithin(step, source)) ?? []),
  };
}

/** Repeats each step, and returns the first whose result changes. By default the whole step is computed again. */
function firstThatChanges(
  steps: readonly ComputedStep[],
  { perStep, total }: Budget,
  testOf: (step: ComputedStep) => () => boolean = (step) => step.isSameAgain,
): ComputedStep | undefined {
  const distinct = [...new Set(steps)];
  const times = Math.min(perStep, Math.ceil(total / distinct.length));
  return distinct.find((step) => {
    const isSame = testOf(step);
    for (let time = 0; time < times; time++) if (!isSame()) return true;
    return false;
  });
}

/** Returns a test of whether the guards of a step still choose the same transitions as they do now. */
function choosesAlike(step: ComputedStep): () => boolean {
  const first = chosenIn(step);
  /** The engine has not evaluated the guards of such a step either. */
  if (first === undefined) return () => true;
  return () => {
    const again = chosenIn(step);
    return again?.length === first.length && again.every((transition, index) => transition === first[index]);
  };
}

/** A guard that logs would otherwise print thousands of lines. */
function silently<Result>(work: () => Result): Result {
  const { log, info, debug, warn, error } = console;
  const nothing = (): void => {};
  Object.assign(console, { log: nothing, info: nothing, debug: nothing, warn: nothing, error: nothing });
  try {
    return work();
  } finally {
    Object.assign(console, { log, info, debug, warn, error });
  }
}

function firstChangingStep(suspects: readonly Suspects[]): ComputedStep | undefined {
  const all = (kind: keyof Suspects): readonly ComputedStep[] => suspects.flatMap((each) => each[kind]);
  // A guard that has always had the same result may be waiting for a counter that an action increases. So all of the
  // author's actions are repeated first, and the guards are evaluated afterwards.
  const isAnyGuardSuspect = all('oneSided').length + all('eventless').length > 0;
  const amongWholeSteps = isAnyGuardSuspect
    ? firstThatChanges([...all('acting'), ...all('eventless')], WHOLE_STEPS)
    : firstThatChanges(all('branching'), BRANCHING_ACTIONS);
  return (
    amongWholeSteps ??
    firstThatChanges(all('oneSided'), GUARDS_ONLY, choosesAlike) ??
    all('guarded').find((step) => !step.isSameAgain())
  );
}

/**
 * The error message if one of the machines has hidden state, and otherwise undefined. The machines are tested together,
 * since one may write a variable that another reads.
 */
export function hiddenStateIn(machines: readonly ComputedMachine[]): string | undefined {
  const changed = silently(() => firstChangingStep(machines.map(suspectsIn)));
  return changed && `${changed.where()}: ${HIDDEN_STATE}`;
}
