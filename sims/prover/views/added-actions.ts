/**
 * A proof needs four kinds of global actions that the model checker does not list. Each function gets a step that has just begun in some
 * global state, and returns the actions from that state.
 */
import { END_WITH_COORDINATOR, partyOfHead } from '../../model-checker/observer.ts';
import { type Action, plainAction } from '../../model-checker/successors/action.ts';
import { applySpontaneousEffect } from '../../model-checker/successors/faults.ts';
import { isIgnored } from '../../model-checker/successors/machines.ts';
import {
  compositeStateOf,
  type PartialStep,
  withHead,
  withStepOfAddedRoles,
} from '../../model-checker/successors/partial-step.ts';
import type { StateSpace } from '../../model-checker/successors/state-space.ts';
import { FIRST_HEAD } from './view-states.ts';

const IS_FAULT = true;

/**
 * An orphaned write is a pending write to the log whose caller has crashed. A view keeps only one copy of each, however many there are.
 * So such a write may also take effect and still be pending afterwards.
 */
export function repeatedOrphanedWrites({ reactions }: StateSpace, step: PartialStep): readonly Action[] {
  const { orphanedWrites } = step.global;
  return orphanedWrites.map((write, index) => {
    const withCopy = { ...step, global: { ...step.global, orphanedWrites: orphanedWrites.toSpliced(index, 0, write) } };
    return plainAction(
      'one of several stray accesses takes effect',
      reactions.logAccesses.advanceOrphan(withCopy, index),
    );
  });
}

/**
 * The model checker skips a crash that the machine of a head or of the log ignores, since no party's state changes. The monitors still
 * observe such a crash, so these actions show it to them, and leave the party running.
 */
export function ignoredCrashes(
  { machines, reactions, globalActions }: StateSpace,
  step: PartialStep,
): readonly Action[] {
  return machines.assembly.spontaneous.flatMap((spontaneous) => {
    const { name, effect, event, at } = spontaneous;
    const observedOnly = (head: number): Action => {
      const crashed = applySpontaneousEffect(reactions, step, spontaneous, partyOfHead(head));
      return plainAction(name, [withHead(crashed, head, { down: step.global.heads[head]?.down === true })], IS_FAULT);
    };
    if (effect === 'log crash') return observedOnly(FIRST_HEAD);
    const isCrashOfHead = effect === 'crash' && at === 'head' && event !== undefined;
    if (!isCrashOfHead || globalActions.happensEvenIfIgnored(spontaneous)) return [];
    return step.global.heads.flatMap(({ state, down }, head) =>
      !down && isIgnored(machines.head, state, machines.head.event(event)) ? observedOnly(head) : [],
    );
  });
}

/** Returns the events that happen without a message to the further parties that a draft file adds (`calledRoles`), such as their crashes. */
export function eventsAtRoles({ machines }: StateSpace, step: PartialStep): readonly Action[] {
  const events = machines.assembly.calledRoles?.eventsIn(step.global.roles) ?? [];
  return events.map(({ name, isFault, results }) =>
    plainAction(
      name,
      results.map((result) => withStepOfAddedRoles(step, result)),
      isFault,
    ),
  );
}

/** Some monitors also check the end of a run, which may come at any moment. It counts as a fault, so liveness cannot rely on it. */
export function endOfRun({ machines }: StateSpace, step: PartialStep): Action {
  // The run ends with a coordinator that is up, so that no missing coordinator excuses unfinished work.
  const verdicts = machines.assembly.observer?.ended(compositeStateOf(step).memory, END_WITH_COORDINATOR);
  return plainAction('the run ends', [{ ...step, violated: verdicts?.violated ?? step.violated }], IS_FAULT);
}
