/**
 * The engines compute a step once and then look it up, so they would not see a variable that a machine keeps outside its context.
 * This repeats the steps that run the author's own code, most often where a guard has always had the same result.
 */
import type { AnyMachineSnapshot, AnyStateMachine, AnyStateNode, AnyTransitionDefinition, EventObject } from 'xstate';
import { isHandledBy } from './dead-handlers.ts';

const HIDDEN_STATE =
  'the result changes when the step is repeated, so the machine keeps state outside its context: move that variable into the context, and leave out chance';

/** A step that an engine has computed. */
export interface ComputedStep {
  readonly snapshot: AnyMachineSnapshot;
  readonly event: EventObject;
  /** The party, its state and the event, for a message. */
  where(): string;
  isSameAgain(): boolean;
}

export interface ComputedMachine {
  readonly steps: readonly ComputedStep[];
  /** The built-in machine that the author has edited. Without one, all code is the author's. */
  readonly given?: AnyStateMachine | undefined;
  wasTaken(transition: AnyTransitionDefinition): boolean;
}

/** Evaluating the guards of a step costs about a thirtieth of the whole step. */
const REPEATS = {
  ofGuard: { each: 20_000, inAll: 100_000 },
  ofStep: { each: 1_200, inAll: 6_000 },
  /** Where no guard is in doubt, but an action may branch by itself. */
  ofComputedAction: { each: 120, inAll: 600 },
} as const;

type Transition = AnyTransitionDefinition;

/** A guard or an action as a chart has it: a name, an object with a name, or a function. */
function ownCode(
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

/** The transitions that the states of a step have for its event, and those without an event. */
const offeredIn = ({ snapshot, event }: ComputedStep): readonly Transition[] =>
  snapshot._nodes.flatMap((node) => [
    ...[...node.transitions].flatMap(([handled, branches]) => (isHandledBy(handled, event.type) ? branches : [])),
    ...(node.always ?? []),
  ]);

/** Undefined if a guard throws. */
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

interface Suspects {
  /** The steps that evaluate a guard of the author. */
  readonly guarded: readonly ComputedStep[];
  /** One step for each such guard that has never been true, or never false. */
  readonly oneSided: readonly ComputedStep[];
  /** One step for each transition whose actions run a function of the author. */
  readonly acting: readonly ComputedStep[];
  /** Those of them whose function decides what the action does. */
  readonly branching: readonly ComputedStep[];
  /** The steps around a guard without an event that has never been true. Only a whole step evaluates such a guard. */
  readonly eventless: readonly ComputedStep[];
}

function suspectsIn({ steps, given, wasTaken }: ComputedMachine): Suspects {
  const machine = steps[0]?.snapshot.machine as AnyStateMachine;
  const stepsByTransition = new Map<Transition, ComputedStep[]>();
  for (const step of steps)
    for (const offered of offeredIn(step))
      (stepsByTransition.get(offered) ?? stepsByTransition.set(offered, []).get(offered))?.push(step);
  const hasOwnGuard = ({ guard }: Transition): boolean => ownCode('guards', guard, machine, given) !== undefined;
  const withOwnGuard = [...stepsByTransition].filter(([transition]) => hasOwnGuard(transition));
  const isChosenIn = (step: ComputedStep, transition: Transition): boolean =>
    chosenIn(step)?.includes(transition) === true;
  const wasFalse = (transition: Transition, offering: readonly ComputedStep[]): boolean => {
    const branches = transition.source.transitions.get(transition.eventType) ?? [];
    const later = branches.slice(branches.indexOf(transition) + 1);
    return later.some(wasTaken) || offering.some((step) => !isChosenIn(step, transition));
  };
  /** An earlier branch hides the guard in the steps that take it. */
  const evaluating = (transition: Transition, offering: readonly ComputedStep[]): readonly ComputedStep[] => {
    const branches = transition.source.transitions.get(transition.eventType) ?? [];
    const earlier = branches.slice(0, branches.indexOf(transition));
    const reaching = offering.filter((step) => !earlier.some((branch) => isChosenIn(step, branch)));
    /** The first state and the last differ most, which helps where the guard also reads the context. */
    return [...new Set([...reaching.slice(0, 1), ...reaching.slice(-1)])];
  };
  const actionsOf = ({ actions, source, target = [] }: Transition): readonly Record<string, unknown>[] =>
    [...actions, ...(target.length > 0 ? source.exit : []), ...target.flatMap(({ entry }) => entry)].map((action) => ({
      params: Object(action).params,
      ...Object(ownCode('actions', action, machine, given)),
    }));
  const oneStepWhere = (isWanted: (action: Record<string, unknown>) => boolean): readonly ComputedStep[] =>
    [...stepsByTransition]
      .filter(([transition]) => wasTaken(transition) && actionsOf(transition).some(isWanted))
      .flatMap(([transition, offering]) => offering.find((step) => isChosenIn(step, transition)) ?? []);
  return {
    guarded: [...new Set(withOwnGuard.flatMap(([, offering]) => offering))],
    oneSided: withOwnGuard
      .filter(([{ eventType }]) => eventType !== '')
      .filter(([transition, offering]) => !wasTaken(transition) || !wasFalse(transition, offering))
      .flatMap(([transition, offering]) => evaluating(transition, offering)),
    acting: oneStepWhere(({ assignment, collect, params }) => [assignment, collect, params].some(hasFunction)),
    branching: oneStepWhere(({ collect }) => collect !== undefined),
    eventless: withOwnGuard
      .filter(([transition]) => transition.eventType === '' && !wasTaken(transition))
      .flatMap(([{ source }, offering]) => offering.find((step) => endsWithin(step, source)) ?? []),
  };
}

function firstThatChanges(
  steps: readonly ComputedStep[],
  { each, inAll }: { readonly each: number; readonly inAll: number },
  testOf: (step: ComputedStep) => () => boolean = (step) => step.isSameAgain,
): ComputedStep | undefined {
  const distinct = [...new Set(steps)];
  const times = Math.min(each, Math.ceil(inAll / distinct.length));
  return distinct.find((step) => {
    const isSame = testOf(step);
    for (let time = 0; time < times; time++) if (!isSame()) return true;
    return false;
  });
}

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

/** Why the machines are refused, or undefined. They are tried together, since one may write a variable that another reads. */
export function hiddenStateIn(machines: readonly ComputedMachine[]): string | undefined {
  const changed = silently(() => {
    const suspects = machines.map(suspectsIn);
    const all = (kind: keyof Suspects): readonly ComputedStep[] => suspects.flatMap((each) => each[kind]);
    const isAnyGuardInDoubt = all('oneSided').length + all('eventless').length > 0;
    const wholeSteps = isAnyGuardInDoubt
      ? firstThatChanges([...all('acting'), ...all('eventless')], REPEATS.ofStep)
      : firstThatChanges(all('branching'), REPEATS.ofComputedAction);
    return (
      wholeSteps ??
      firstThatChanges(all('oneSided'), REPEATS.ofGuard, choosesAlike) ??
      all('guarded').find((step) => !step.isSameAgain())
    );
  });
  return changed && `${changed.where()}: ${HIDDEN_STATE}`;
}
