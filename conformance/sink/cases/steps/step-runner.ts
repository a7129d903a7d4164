/**
 * Runs the steps of a case in their order, and keeps what they share: the children, and the faults that are set. Every step gets the runner as its
 * argument. `TestContext` adds the `trial`, `check`, and the helpers for races.
 */

import type { IssuedChild } from '../../../harness/simulated/issuer.ts';
import type { ScriptedFault } from '../../../harness/simulated/script.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import { TestContext } from '../test-context.ts';
import { type CaseSubject, listOf, type OneOf } from './subject.ts';

/** A step is a function of the runner. Lists of steps may nest, which only groups them for the reader. */
export type CaseStep = (runner: StepRunner) => unknown;
export type CaseSteps = CaseStep | readonly CaseSteps[];

/** A value, or a function that computes the value when its step runs. */
export type Lazy<T extends number | object> = T | ((runner: StepRunner) => T);

const flatten = (steps: CaseSteps): readonly CaseStep[] =>
  typeof steps === 'function' ? [steps] : steps.flatMap(flatten);

export class StepRunner extends TestContext {
  /** All children that steps have added, in that order. */
  readonly subjects: CaseSubject[] = [];
  /** The children of each name that the step `named` has given. */
  readonly names = new Map<string, readonly CaseSubject[]>();
  readonly faults: ScriptedFault[] = [];
  /** The current child, which steps are about. It is undefined until a step has added one. */
  subject: CaseSubject | undefined;
  /** A step sets this to end the case with the checks made so far. */
  hasStopped = false;

  get current(): CaseSubject {
    if (this.subject === undefined) throw new CouldNotRun('harness', 'a step is about a child, and there is none yet');
    return this.subject;
  }

  get child(): IssuedChild {
    return this.current.child;
  }

  named(names: OneOf<string>): readonly CaseSubject[] {
    return listOf(names).flatMap((name) => {
      const subjects = this.names.get(name);
      if (subjects === undefined) throw new CouldNotRun('harness', `no child is named "${name}"`);
      return subjects;
    });
  }

  resolve<T extends number | object>(value: Lazy<T>): T {
    return typeof value === 'function' ? value(this) : value;
  }

  /** A step that returns no promise is followed by the next one at once, so the sink cannot act between the two. */
  async run(steps: CaseSteps): Promise<void> {
    for (const step of flatten(steps)) {
      if (this.hasStopped) return;
      const work = step(this);
      if (work instanceof Promise) await work;
    }
  }

  /** Runs the steps with each of these as the current child, and then restores the current child. */
  async runFor(subjects: readonly (CaseSubject | undefined)[], steps: CaseSteps): Promise<void> {
    const before = this.subject;
    for (const subject of subjects) {
      this.subject = subject;
      await this.run(steps);
    }
    this.subject = before;
  }
}
