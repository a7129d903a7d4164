/** Monitors as the observer of an exploration, for every system whose observations are letters. */

import type { Role } from '../../model/names.ts';
import type { ObservationBody } from '../../model/observation.ts';
import type { Letter } from '../../properties/compiled/letter.ts';
import { registrySteps } from '../../properties/registry-steps.ts';
import type { Alphabet } from '../run/observations/alphabet.ts';
import type { Heard, Observer, Said, Side, Speaker } from './observer.ts';

interface Listening {
  /** The observation before the first step. */
  readonly prologue: number;
  /** The observation at the end of a run. */
  readonly end: number;
  readonly roleOf: (speaker: Speaker) => Role;
  /** -1 if a timer that fires is not observed. */
  readonly fired: (side: Side, timer: number) => number;
}

const NOTHING = -1;

export function monitorObserver(alphabet: Alphabet, { prologue, end, roleOf, fired }: Listening): Observer {
  const { judge, letters } = alphabet;
  const observation = (letter: number, seq: number, child?: string) =>
    alphabet.observation(letter, seq, seq, { act: 0, child });
  const step = (whole: number, child: number, number: number): Heard => {
    judge.step(whole, child, number, letters.all[number] as Letter);
    const { exercised, violated, unjudged } = judge.effect.sets;
    return { whole: judge.whole, child: judge.child, exercised, violated, unjudged };
  };
  const lengths = new Map<string, number>();
  /** Keyed by object: a table returns the same object for a row every time, and each row belongs to one speaker. */
  const spoken = new Map<ObservationBody, number>();
  return {
    properties: judge.monitors.map(({ property }) => property.id),
    initial: step(0, 0, prologue).whole,
    prologue,
    step,
    memories: judge,
    said: (speaker, _head, body, ofChild) => {
      const known = spoken.get(body) ?? alphabet.letter(roleOf(speaker), body, ofChild);
      spoken.set(body, known);
      return known;
    },
    about: (number) => number,
    foreign: (number) => number,
    delivered: () => [],
    fired,
    crashed: () => NOTHING,
    restarted: () => NOTHING,
    invoked: () => NOTHING,
    answered: () => NOTHING,
    ended: (whole) => step(whole, 0, end),
    length: (said: readonly Said[]) => {
      const key = said.map((each) => each.letter).join();
      const known = lengths.get(key) ?? registrySteps(said.map((each, seq) => observation(each.letter, seq))).length;
      lengths.set(key, known);
      return known;
    },
    observation,
  };
}
