/**
 * Expanding a state means taking each of its steps, recording what the monitors find in it, and handing the next state to
 * the visited set. This is the hot loop of the search, so it only looks up integers in tables and reuses its vectors.
 *
 * Most steps are *simple*: one entry of the step table is the entire step. In a *compound* step, the entry is followed by
 * follow-ups at the other children, and by the heads' reactions to triggers.
 */
import { MachineRefused } from '../../../model/machine/table.ts';
import { sortChildren } from '../reductions/symmetry.ts';
import { areEqual, copyInto } from '../state/int-arrays.ts';
import { emptyVector, FIRST_CHILD_FIELD, GLOBAL_FIELD, globalIdIn, type StateVector } from '../state/state-vector.ts';
import { type FollowUp, fieldAfterLastRecipient } from '../successors/follow-ups.ts';
import { guardHolds, NO_GUARD } from '../successors/guard.ts';
import type { StateSpace } from '../successors/state-space.ts';
import { MAX_TRIGGERS_PER_STEP } from '../successors/triggers.ts';
import { CompoundTable, NOT_A_RECIPIENT } from './compound-table.ts';
import { type CompoundStepTotals, EMPTY_STEP_TOTALS, type StepFindings } from './findings.ts';
import { NO_STATE } from './frontier.ts';
import type { StateSearchOptions } from './options.ts';
import {
  droppedChangingSteps,
  droppedSteps,
  ENTRY_SIZE,
  endOfRow,
  firstEntryOf,
  guardOf,
  isSimple,
  NO_CHILD,
  nextGlobalOf,
  nextLocalOf,
  StepTable,
  summaryOf,
} from './step-table.ts';
import type { StateNumber, VisitedStates } from './visited-states.ts';

export class Expansion {
  /** These count all steps so far, and those of them that lead to another state. */
  edges = 0;
  changingEdges = 0;
  private readonly space: StateSpace;
  private readonly visited: VisitedStates;
  private readonly findings: StepFindings;
  private readonly symmetry: boolean;
  private readonly steps: StepTable;
  private readonly compounds: CompoundTable;

  /** The state that is being expanded, with its number, its distance, and the facts that hold in it. */
  private state: StateVector;
  private number: StateNumber = NO_STATE;
  private distance = 0;
  private readonly facts: Int32Array;
  /** A compound step is built up in this vector. */
  private readonly next: StateVector;
  /** A reaction to a trigger may branch, so each trigger within a step needs its own vector and facts. */
  private readonly scratch: { readonly branch: StateVector; readonly facts: Int32Array }[] = [];

  constructor(space: StateSpace, { symmetry }: StateSearchOptions, visited: VisitedStates, findings: StepFindings) {
    this.space = space;
    this.visited = visited;
    this.findings = findings;
    this.symmetry = symmetry;
    this.steps = new StepTable(space, findings);
    this.compounds = new CompoundTable(space, findings.summaries);
    this.state = space.initial;
    this.facts = new Int32Array(space.machines.compositeCount);
    this.next = emptyVector(space.assembly.children);
  }

  /** `distance` is the length of the path to the state, if the search is ordered by registry steps. */
  expand(number: StateNumber, state: StateVector, distance: number): void {
    this.state = state;
    this.number = number;
    this.distance = distance;
    this.space.triggers.factsByComposite(state, this.facts);
    this.takeSteps(GLOBAL_FIELD, NO_CHILD);
    for (let field = FIRST_CHILD_FIELD; field < state.length; field++) this.takeSteps(field, state[field] as number);
  }

  /** Takes the steps of one row: those of the child in this field, or the global ones. */
  private takeSteps(field: number, localId: number): void {
    const { steps, findings, visited, state, number, distance } = this;
    const globalId = globalIdIn(state);
    const row = steps.rowOf(globalId, localId);
    const { data, isLastRowNew } = steps;
    if (isLastRowNew) visited.makeRoomForNewIds();
    // With symmetry, a child's simple steps lead to the same sorted states as those of an equal child before it.
    const repeatsPreviousChild = this.symmetry && field > FIRST_CHILD_FIELD && state[field - 1] === localId;
    let edges = droppedSteps(data, row);
    let changingEdges = droppedChangingSteps(data, row);
    for (let entry = firstEntryOf(row), end = endOfRow(data, row); entry < end; entry += ENTRY_SIZE) {
      const guard = guardOf(data, entry);
      if (guard !== NO_GUARD && !guardHolds(guard, this.facts)) continue;
      const nextGlobal = nextGlobalOf(data, entry);
      const nextLocal = nextLocalOf(data, entry);
      const summary = summaryOf(data, entry);
      if (!isSimple(data, entry)) {
        const { next } = this;
        copyInto(state, next);
        next[GLOBAL_FIELD] = nextGlobal;
        if (field !== GLOBAL_FIELD) next[field] = nextLocal;
        this.continueCompound(next, steps.followUpsOf(entry), findings.addPart(EMPTY_STEP_TOTALS, summary), 0);
        continue;
      }
      edges++;
      if (!findings.isRecorded(summary)) findings.recordSimpleStep(summary, number, distance);
      if (nextGlobal === globalId && nextLocal === localId) continue;
      changingEdges++;
      if (repeatsPreviousChild) continue;
      visited.addPatched(number, state, nextGlobal, field, nextLocal, distance + findings.lengthOf(summary));
    }
    this.edges += edges;
    this.changingEdges += changingEdges;
    if (isLastRowNew) steps.dropRedundantEntries(row, globalId, localId);
  }

  /**
   * Applies follow-ups to `next`. Then the step ends, or a trigger is due and the step goes on with each result of the reaction. A `CompoundStepTotals` has
   * the length and the violations of the step's parts so far.
   */
  private continueCompound(
    next: StateVector,
    followUps: readonly FollowUp[],
    before: CompoundStepTotals,
    triggersSoFar: number,
  ): void {
    const { space } = this;
    const totals = followUps.length === 0 ? before : this.applyFollowUps(next, followUps, before);
    const due = space.triggers.dueIn(next);
    if (due === undefined) {
      this.endCompound(next, totals);
      return;
    }
    const reactions = this.compounds.reactionsTo(due, globalIdIn(next));
    if (triggersSoFar === MAX_TRIGGERS_PER_STEP)
      throw new MachineRefused(`coordinator-head: it never comes to rest in ${space.describe(next)}`);
    this.scratch[triggersSoFar] ??= { branch: next.slice(), facts: this.facts.slice() };
    const { branch, facts } = this.scratch[triggersSoFar];
    space.triggers.factsByComposite(next, facts);
    for (const reaction of reactions) {
      if (!guardHolds(reaction.guard, facts)) continue;
      copyInto(next, branch);
      branch[GLOBAL_FIELD] = reaction.globalId;
      const totalsAfter = this.findings.addPart(totals, reaction.summary);
      this.continueCompound(branch, reaction.followUps, totalsAfter, triggersSoFar + 1);
    }
  }

  private applyFollowUps(
    next: StateVector,
    followUps: readonly FollowUp[],
    before: CompoundStepTotals,
  ): CompoundStepTotals {
    const { compounds } = this;
    let totals = before;
    for (let index = 0; index < followUps.length; index++) {
      const followUp = followUps[index] as FollowUp;
      for (let field = FIRST_CHILD_FIELD, end = fieldAfterLastRecipient(followUp, next); field < end; field++) {
        const result = compounds.resultOf(followUp, globalIdIn(next), next[field] as number);
        if (result === NOT_A_RECIPIENT) continue;
        next[GLOBAL_FIELD] = compounds.globalIdOf(result);
        next[field] = compounds.localIdOf(result);
        totals = this.findings.addPart(totals, compounds.summaryOf(result));
      }
    }
    return totals;
  }

  private endCompound(next: StateVector, totals: CompoundStepTotals): void {
    this.findings.recordCompoundStep(totals, this.number, this.distance);
    if (this.symmetry) sortChildren(next);
    this.edges++;
    if (areEqual(next, this.state)) return;
    this.changingEdges++;
    this.visited.add(next, this.number, this.distance + totals.length);
  }
}
