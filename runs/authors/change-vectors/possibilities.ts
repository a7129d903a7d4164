/**
 * Computes all situations in which a sink that follows one draft may be after a script, and all outcomes to which they may lead. The caches are keyed by the
 * identity of a step object. An *own move* is one that a sink may make at any time, and a *tick* is the firing of a timer.
 */

import type { ChildOutcome, VectorStep } from '../../../properties/results/result.ts';
import type { ExactChild } from './exact-child.ts';
import { permittedAfterStep, permittedAtAnyTime } from './permitted-child.ts';
import { type ChildSituation, outcomeKey, outcomesOf, situationAtStart, situationKey } from './situation.ts';
import { nextFiringWithHoldLimit, nextTimerFirings, type TimerFiring, withTimePassed } from './time.ts';

/** The search has met more situations than it may keep. */
export class TooManySituations extends Error {}

const MOST_SITUATIONS = 30_000;

/** Situations, as their numbers in ascending order. */
type Numbers = readonly number[];

/** The situations in which a sink may be. Equal sets are one object, and have one `id`. */
export interface SituationSet {
  readonly id: number;
  readonly numbers: Numbers;
}

/** What may come of some situations if no further step is taken. */
export interface ScriptEnding {
  /** Without duplicates, and in a fixed order. */
  readonly outcomes: readonly ChildOutcome[];
  /** For this long, a timer may still change the outcome. */
  readonly quietAfterMs: number;
  /** One of those timers is the limit of a HOLD, whose length a sink chooses. */
  readonly waitsForHoldLimit: boolean;
  /** A message that the child may have sent by then, and that the wire lacks. */
  readonly missingMessage: string | undefined;
}

/** The situation in which a child comes to rest if no further step is taken, and how long that takes. */
interface Rest {
  readonly situation: ChildSituation;
  readonly afterMs: number;
  readonly waitsForHoldLimit: boolean;
}

const setOf = (numbers: Iterable<number>): Numbers => [...new Set(numbers)].sort((a, b) => a - b);

/** The numbers that `from` has, and all that `next` leads to from them. */
function closureOf(from: Iterable<number>, next: (number: number) => readonly number[]): Numbers {
  const reached = new Set(from);
  for (const number of reached) for (const each of next(number)) reached.add(each);
  return setOf(reached);
}

/** Gives each situation a number, and computes what follows from a situation only once. */
export class SituationSets {
  readonly atStart: SituationSet;
  private readonly child: ExactChild;
  private readonly situations: ChildSituation[] = [];
  private readonly numbers = new Map<string, number>();
  private readonly afterSteps = new Map<VectorStep, Map<number, Numbers>>();
  private readonly sets = new Map<string, SituationSet>();
  private readonly setsAfterSteps = new Map<VectorStep, Map<SituationSet, SituationSet>>();
  private readonly ownMoves = new Map<number, readonly number[]>();
  private readonly ticks = new Map<number, readonly { readonly ms: number; readonly next: number }[]>();
  private readonly rests = new Map<number, Rest>();
  private readonly endings = new Map<SituationSet, ScriptEnding>();

  constructor(child: ExactChild) {
    this.child = child;
    this.atStart = this.possibleOf([this.numberOf(situationAtStart(child.machine.initial))]);
  }

  afterScript(script: readonly VectorStep[]): SituationSet {
    return script.reduce((possible, step) => this.afterStep(possible, step), this.atStart);
  }

  afterStep(possible: SituationSet, step: VectorStep): SituationSet {
    const ofSets = this.setsAfterSteps.getOrInsertComputed(step, () => new Map<SituationSet, SituationSet>());
    const ofSituations = this.afterSteps.getOrInsertComputed(step, () => new Map<number, Numbers>());
    const after = (number: number): Numbers =>
      ofSituations.getOrInsertComputed(number, () => this.afterStepFrom(number, step));
    return ofSets.getOrInsertComputed(possible, () => this.possibleOf(setOf(possible.numbers.flatMap(after))));
  }

  /** The sink may use its permissions for as long as it likes. From some moment on it only does what it must, and so comes to rest. */
  endingOf(possible: SituationSet): ScriptEnding {
    return this.endings.getOrInsertComputed(possible, () => {
      const successors = (number: number) => [
        ...this.ownMovesOf(number),
        ...this.ticksOf(number).map(({ next }) => next),
      ];
      const rests = closureOf(possible.numbers, successors).map((number) => this.restOf(number));
      const outcomes = new Map(
        rests.flatMap(({ situation }) => outcomesOf(situation)).map((each) => [outcomeKey(each), each]),
      );
      return {
        outcomes: [...outcomes.keys()].sort().map((key) => outcomes.get(key) as ChildOutcome),
        quietAfterMs: rests.reduce((latest, { afterMs }) => Math.max(latest, afterMs), 0),
        waitsForHoldLimit: rests.some(({ waitsForHoldLimit }) => waitsForHoldLimit),
        missingMessage: rests.map(({ situation }) => situation.missingMessage).find((name) => name !== null),
      };
    });
  }

  private afterStepFrom(number: number, step: VectorStep): Numbers {
    if (step.do === 'advance') return this.afterTime(number, step.ms);
    const after = permittedAfterStep(this.child, this.situationOf(number), step);
    return this.withOwnMoves(after.map((each) => this.numberOf(each)));
  }

  /** The sink may use its permissions at the start, after each timer, and at the end. */
  private afterTime(start: number, totalMs: number): Numbers {
    const atTheEnd: number[] = [];
    /** Holds the pairs of a situation and the time that is left. The loop also visits the entries that it adds. */
    const underWay = new Map([[`${start} ${totalMs}`, { number: start, leftMs: totalMs }]]);
    for (const { number, leftMs } of underWay.values())
      for (const each of this.withOwnMoves([number])) {
        const ticks = this.ticksOf(each);
        /** A timer that is due exactly at the end may fire or not. */
        if (ticks.every(({ ms }) => ms >= leftMs))
          atTheEnd.push(this.numberOf(withTimePassed(this.child, this.situationOf(each), leftMs)));
        for (const { ms, next } of ticks)
          if (ms <= leftMs) underWay.set(`${next} ${leftMs - ms}`, { number: next, leftMs: leftMs - ms });
        if (underWay.size > MOST_SITUATIONS) throw new TooManySituations();
      }
    return this.withOwnMoves(atTheEnd);
  }

  /** Where one run ends in which the child only does what it must. The run has ended when no timer is left, or when it repeats itself. */
  private restOf(start: number): Rest {
    const run = new Map<number, TimerFiring | undefined>();
    let number = start;
    while (!this.rests.has(number) && !run.has(number)) {
      const tick = nextFiringWithHoldLimit(this.child, this.situationOf(number));
      run.set(number, tick);
      if (tick !== undefined) number = this.numberOf(tick.after);
    }
    let rest = this.rests.get(number) ?? { situation: this.situationOf(number), afterMs: 0, waitsForHoldLimit: false };
    const outcomesKeyOf = (situation: ChildSituation): string => outcomesOf(situation).map(outcomeKey).join();
    for (const [each, tick] of [...run].reverse()) {
      const isAtRest = rest.afterMs === 0 && outcomesKeyOf(this.situationOf(each)) === outcomesKeyOf(rest.situation);
      const waitsForHoldLimit = rest.waitsForHoldLimit || tick?.endsHold === true;
      rest = isAtRest ? rest : { ...rest, afterMs: rest.afterMs + (tick?.ms ?? 0), waitsForHoldLimit };
      this.rests.set(each, rest);
    }
    return rest;
  }

  private withOwnMoves(numbers: readonly number[]): Numbers {
    return closureOf(numbers, (number) => this.ownMovesOf(number));
  }

  private ownMovesOf(number: number): readonly number[] {
    return this.ownMoves.getOrInsertComputed(number, () =>
      permittedAtAnyTime(this.child, this.situationOf(number)).map((each) => this.numberOf(each)),
    );
  }

  private ticksOf(number: number): readonly { readonly ms: number; readonly next: number }[] {
    return this.ticks.getOrInsertComputed(number, () =>
      nextTimerFirings(this.child, this.situationOf(number)).map(({ ms, after }) => ({
        ms,
        next: this.numberOf(after),
      })),
    );
  }

  private possibleOf(numbers: Numbers): SituationSet {
    return this.sets.getOrInsertComputed(numbers.join(), () => ({ id: this.sets.size, numbers }));
  }

  private situationOf(number: number): ChildSituation {
    return this.situations[number] as ChildSituation;
  }

  private numberOf(situation: ChildSituation): number {
    return this.numbers.getOrInsertComputed(situationKey(situation), () => {
      if (this.situations.length >= MOST_SITUATIONS) throw new TooManySituations();
      return this.situations.push(situation) - 1;
    });
  }
}
