/**
 * Everything that an export can observe, by number. A monitor's letter also depends on the head that speaks and on the
 * group of the child, so every number stands for one letter per voice and group.
 */
import { GROUPS, type Group } from '../../model/outputs.ts';
import type { Assembly } from '../../sims/model-checker/assembly.ts';
import type { Observer } from '../../sims/model-checker/observer.ts';
import type { HeardLetter, SmallMonitor } from './promela-monitor.ts';

export class Speech {
  /** Number of heads that are distinguished; with two composites, each has only one. */
  readonly voices: number;
  readonly groups: readonly Group[];
  private readonly observer: Observer;
  private readonly said: (readonly HeardLetter[])[] = [];
  private readonly numbers = new Map<string, number>();

  constructor({ heads, composites, kinds }: Assembly, observer: Observer) {
    this.observer = observer;
    this.voices = composites === 2 ? 1 : heads;
    const found = GROUPS.filter((group) => kinds?.some((kind) => kind.group === group));
    this.groups = found.length === 0 ? ['preparing'] : found;
    /** Number 0: no observation. */
    this.number(false, () => -1);
  }

  number(ofChild: boolean, letterOf: (head: number) => number): number {
    const letters = Array.from({ length: this.voices }, (_, head) => letterOf(head)).flatMap((letter) =>
      this.groups.map((group) => ({
        letter: letter >= 0 && ofChild ? this.observer.forGroup(letter, group) : letter,
        ofChild,
      })),
    );
    const key = letters.map(({ letter }) => letter).join();
    const known = this.numbers.get(key);
    if (known !== undefined) return known;
    const number = this.said.push(letters) - 1;
    this.numbers.set(key, number);
    return number;
  }

  get letters(): readonly HeardLetter[] {
    return this.said.flat().filter(({ letter }) => letter >= 0);
  }

  /** `[(number * voices + head) * groups + group]`: a letter of the monitor. */
  meansTo(monitor: SmallMonitor): readonly number[] {
    return this.said.flat().map(({ letter }) => (letter < 0 ? 0 : monitor.letterOf(letter)));
  }
}
