/**
 * Serves `finality explore`, in which a user steps through a model by hand. For a position, it tells what has happened, what may happen next, and the
 * shortest path to a violation. A position is the list `taken`: for each step so far, its index among the steps that `possibleStepsAt` offered.
 *
 * In the result, `goodEnd` says whether the run can still end well, which this engine knows only once it is `lost`. `isMishap` marks a step that is a
 * fault. A step's `lead` says what sets it off, and `follows` what it causes.
 */

import type { Observation } from '../../model/observation.ts';
import { eventText } from '../../model/system/data.ts';
import { phraseOfObservation } from '../../properties/event-words.ts';
import type { Property } from '../../properties/property.ts';
import { propertySet } from '../../properties/property-set.ts';
import type { ExploredPlace, NextStep, PendingInputsOfParty } from '../../properties/results/exploration.ts';
import type { SavedPath } from '../model-checker/explorer/saved-path.ts';
import { runToCompletion } from '../model-checker/slices.ts';
import {
  counterexampleOf,
  countsAsViolation,
  lassoAfter,
  timelineOfWalk,
  violatedBy,
  walkAlongLasso,
  walkToViolation,
} from './counterexamples.ts';
import type { Lasso } from './liveness.ts';
import { GenericSearch, type GenericSearchOptions } from './search.ts';
import { Space, spaceOptionsOfSaved } from './space.ts';
import type { GenericStep } from './steps.ts';
import type { GenericSystem } from './system.ts';
import { type PossibleStep, possibleStepsAt, Walk } from './walk.ts';

/** The most states that are searched, without faults, to learn whether a liveness property stays due for ever from a position. */
const MAX_FAULT_FREE_STATES = 2_000;

/** The result of looking ahead: the steps to a violation, no violation in a complete search, or none up to a depth. */
export type Ahead =
  | { readonly kind: 'found'; readonly steps: readonly number[]; readonly violates: readonly string[] }
  | { readonly kind: 'none'; readonly states: number }
  | { readonly kind: 'unknown'; readonly depth: number };

interface Preview {
  readonly lines: readonly Observation[];
  /** For each line, its lead and its consequences in words. */
  readonly phrases: readonly (readonly string[])[];
  /** The indexes of the monitors' properties that the step violates. */
  readonly broken: readonly number[];
}

export class GenericExplorer {
  readonly system: GenericSystem;
  readonly space: Space;

  constructor(system: GenericSystem, setting: SavedPath['setting'] = { isExact: true }) {
    this.system = system;
    this.space = new Space(system.compiled, spaceOptionsOfSaved(setting));
  }

  /** Describes a position. Returns undefined if one of the steps is not possible. */
  at(taken: readonly number[]): ExploredPlace | undefined {
    const walk = this.walkAlong(taken);
    if (walk === undefined) return undefined;
    const { state } = walk;
    const violated = this.violationsOf(walk);
    return {
      subject: this.system.nameOf(),
      draft: this.system.name,
      taken,
      timeline: timelineOfWalk(
        this.system,
        walk,
        walk.violations[0]?.at === walk.trace.length - 1 ? violated[0] : undefined,
      ),
      violated: violated.map(({ id }) => id),
      goodEnd: violated.length > 0 ? 'lost' : 'unknown',
      next: possibleStepsAt(this.space, state).map((each) => this.nextStep(state, each, violated)),
      underway: this.underwayAt(state),
    };
  }

  /** Returns a failure file with the steps up to the last violation, or undefined if the steps violate nothing. */
  saved(taken: readonly number[]): SavedPath | undefined {
    const walk = this.walkAlong(taken);
    const property = walk && this.violationsOf(walk).at(-1);
    return walk && property && counterexampleOf(this.system, walk, property).saved;
  }

  /** Finds the shortest path to a violation of safety, or else a path on which a liveness property stays due for ever. */
  ahead(taken: readonly number[], mostStates: number): Ahead {
    const { system, space } = this;
    const walk = this.walkAlong(taken) as Walk;
    const counted = [...system.properties.keys()].filter((propertyIndex) =>
      countsAsViolation(system, space, propertyIndex),
    );
    const search = this.runSearch({ from: walk.state, mostStates, ample: { states: 0, among: propertySet(counted) } });
    const found = (propertyIndex: number): Ahead => ({
      kind: 'found',
      steps: this.numbersOf(walk).slice(taken.length),
      violates: [(system.properties[propertyIndex] as Property).id],
    });
    for (const [propertyIndex, violation] of search.found)
      if (counted.includes(propertyIndex) && walkToViolation(walk, search, violation)) return found(propertyIndex);
    for (const propertyIndex of counted) {
      const lasso = this.lassoOf(walk, search, propertyIndex);
      if (lasso === undefined || lasso.stem.length < 2) continue;
      walk.follow(search, lasso.stem);
      return found(propertyIndex);
    }
    const { ended, visited, depth } = search;
    return ended === 'complete' ? { kind: 'none', states: visited.size } : { kind: 'unknown', depth };
  }

  numbersOf({ steps }: Walk): readonly number[] {
    let { state } = this.space.start();
    return steps.map(({ step }) => {
      const possible = possibleStepsAt(this.space, state);
      const number = possible.findIndex((each) => each.step === step);
      state = (possible[number] as PossibleStep).next;
      return number;
    });
  }

  /** Returns the lines that a step would add to the trace, and the monitors' properties that the step would violate. */
  preview(state: Int32Array, step: GenericStep): Preview {
    const { space } = this;
    const lines: Observation[] = [];
    const phrases: (readonly string[])[] = [];
    const broken: number[] = [];
    space.listener = {
      line: (line, effect) => {
        lines.push(space.compiled.narration.observation(line, 0, 0, -1));
        phrases.push(space.compiled.narration.phrasesOf(line));
        broken.push(...(effect?.violated ?? []));
      },
      sent: () => {},
    };
    try {
      space.successorCount = 0;
      space.expand(state, step);
    } finally {
      space.listener = undefined;
    }
    return { lines, phrases, broken };
  }

  private walkAlong(taken: readonly number[]): Walk | undefined {
    const walk = new Walk(this.space);
    for (const number of taken) {
      const possible = possibleStepsAt(this.space, walk.state)[number];
      if (possible === undefined) return undefined;
      walk.take(possible.step);
    }
    return walk;
  }

  /**
   * Returns what a walk violates. If the walk can stay at its state or return to it for ever while a liveness property is due, that cycle is appended
   * to the walk.
   */
  private violationsOf(walk: Walk): readonly Property[] {
    const violated = () => violatedBy(this.system, walk);
    if (violated().length > 0) return violated();
    const faultFree = this.runSearch({ faultFreeFrom: walk.state, mostStates: MAX_FAULT_FREE_STATES });
    for (const propertyIndex of this.system.properties.keys()) {
      const lasso = this.lassoOf(walk, faultFree, propertyIndex);
      if (lasso?.stem.length === 1 && walkAlongLasso(walk, faultFree, lasso, propertyIndex)) break;
    }
    return violated();
  }

  private lassoOf(walk: Walk, search: GenericSearch, propertyIndex: number): Lasso | undefined {
    const property = this.system.properties[propertyIndex] as Property;
    return property.kind === 'liveness' && this.system.countsViolationOf(property)
      ? lassoAfter(walk, search, propertyIndex)
      : undefined;
  }

  private runSearch(options: Omit<GenericSearchOptions, 'mostBytes'>): GenericSearch {
    return runToCompletion(
      new GenericSearch(this.space, { ...options, mostBytes: Number.POSITIVE_INFINITY, keepsEdges: true }).run(),
    );
  }

  private nextStep(state: Int32Array, { step, next }: PossibleStep, violated: readonly Property[]): NextStep {
    const { space, system } = this;
    const { lines, phrases, broken } = this.preview(state, step);
    const partyStates = space.partyStatesOf(next);
    const untrue = space.conditions.claims.filter(({ kind, holds }, index) =>
      kind === 'always' ? !holds.holds(partyStates) : step.kind === 'late' && step.what === index,
    );
    const violates = [...broken, ...untrue.map(({ propertyIndex }) => propertyIndex)].map(
      (propertyIndex) => system.properties[propertyIndex] as Property,
    );
    const party = step.party < 0 ? undefined : space.compiled.tables.idOf(step.party);
    /** The line about the network's fault says no more than the step's name, so it is left out. */
    const firstShown = step.kind === 'lose' ? lines.length : Number(step.kind === 'repeat');
    const does = lines.slice(firstShown).map(phraseOfObservation).join('; ') || step.name;
    const [lead = step.name, ...follows] = phrases.slice(firstShown).flat();
    const copy = step.kind === 'repeat' ? ' (a copy stays on its way)' : '';
    return {
      step: step.name,
      text: `${party === undefined ? '' : `${party}: `}${does}${copy}`,
      party,
      lead,
      follows: `${follows.join('; ')}${copy}`.trim(),
      isDelivery: step.kind === 'deliver',
      accessesLog: lines.some(({ type }) => type === 'log.invoked' || type === 'log.answered'),
      isMishap: step.isFault,
      violates: violates
        .filter((each) => this.system.countsViolationOf(each) && !violated.includes(each))
        .map(({ id }) => id),
      goodEnd: 'unknown',
    };
  }

  private underwayAt(state: Int32Array): readonly PendingInputsOfParty[] {
    const { nodes, compiled } = this.space;
    const { tables } = compiled;
    return tables.parties.flatMap(({ id }, party) => {
      const { timers } = nodes.at(party, state[party] as number);
      const messages = this.space.inboxOf(state, party).messages.map((each) => tables.messages.at(each));
      const what = [
        ...messages.map(({ event, from }) => `${eventText(tables.events.at(event))} from ${tables.idOf(from)}`),
        ...timers.map((timer) => `timer ${tables.timers.at(timer).name}`),
      ];
      return what.length === 0 ? [] : [{ party: id, what }];
    });
  }
}
