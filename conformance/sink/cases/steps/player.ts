/** Plays steps in their order, and keeps what they share: the children, and the faults that are set. */

import type { IssuedChild } from '../../../harness/played/issuer.ts';
import type { Rule } from '../../../harness/played/script.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import { Scene } from '../case.ts';
import { listOf, type OneOf, type Subject } from './subject.ts';

/** A case whose logic is its own writes such a function in place. */
export type Step = (player: Player) => unknown;
export type Steps = Step | readonly Steps[];

/** A value, or a function that works it out when its step is played. */
export type FromPlayer<T extends number | object> = T | ((player: Player) => T);

const flatten = (steps: Steps): readonly Step[] => (typeof steps === 'function' ? [steps] : steps.flatMap(flatten));

export class Player extends Scene {
  /** All children that steps have brought in, in that order. */
  readonly subjects: Subject[] = [];
  readonly names = new Map<string, readonly Subject[]>();
  readonly faults: Rule[] = [];
  /** The child that steps are about. */
  subject: Subject | undefined;
  hasStopped = false;

  get it(): Subject {
    if (this.subject === undefined) throw new CouldNotRun('harness', 'a step is about a child, and there is none yet');
    return this.subject;
  }

  get child(): IssuedChild {
    return this.it.child;
  }

  named(names: OneOf<string>): readonly Subject[] {
    return listOf(names).flatMap((name) => {
      const subjects = this.names.get(name);
      if (subjects === undefined) throw new CouldNotRun('harness', `no child is named "${name}"`);
      return subjects;
    });
  }

  resolve<T extends number | object>(value: FromPlayer<T>): T {
    return typeof value === 'function' ? value(this) : value;
  }

  /** A step that returns no promise is followed by the next one at once, so the sink cannot act between the two. */
  async play(steps: Steps): Promise<void> {
    for (const step of flatten(steps)) {
      if (this.hasStopped) return;
      const work = step(this);
      if (work instanceof Promise) await work;
    }
  }

  /** Plays the steps for each of the children in turn, and comes back to the one that they were about before. */
  async playFor(subjects: readonly (Subject | undefined)[], steps: Steps): Promise<void> {
    const before = this.subject;
    for (const subject of subjects) {
      this.subject = subject;
      await this.play(steps);
    }
    this.subject = before;
  }
}
