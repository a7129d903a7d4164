/**
 * Holds the state that all cases and generated schedules of one run share: the facts about the target, and a lock. Each trial takes that lock in shared mode,
 * and a retry that must run alone takes it exclusively (`retries.ts`).
 */
import { ReadWriteLock } from '../../io/read-write-lock.ts';
import type { Role } from '../role.ts';
import type { CaseContext, CaseSettings } from './one-trial.ts';
import type { OtherCases } from './retries.ts';
import { initialFacts, mergeFacts, type TargetFacts } from './target-facts.ts';

export class RunState implements OtherCases {
  readonly role: Role;
  readonly lock = new ReadWriteLock();
  private latestFacts: TargetFacts;

  constructor(role: Role) {
    this.role = role;
    this.latestFacts = initialFacts(role);
  }

  /** What the cases that have ended so far have found out about the target. */
  get facts(): TargetFacts {
    return this.latestFacts;
  }

  addFacts(added: Partial<TargetFacts>): void {
    this.latestFacts = mergeFacts(this.latestFacts, added);
  }

  /** Returns the context for a case that begins now. */
  contextWith(settings: CaseSettings): CaseContext {
    return { role: this.role, settings, facts: this.facts };
  }
}
