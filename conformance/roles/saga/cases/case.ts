/** A case: which workflow an orchestrator runs, what goes wrong at the services meanwhile, and how the saga may end. */

import type { SagaEnd } from '../../../../model/saga/observations.ts';
import { isPropertyId } from '../../../../properties/registry.ts';
import { sleep } from '../../../process/clock.ts';
import { NotReached } from '../../../process/could-not-run.ts';
import type { CaseRow } from '../../../role.ts';
import { clauseBroken } from '../clauses.ts';
import type { Workflow } from '../contract/workflow.ts';
import type { Planned } from '../mishaps.ts';
import { seenAt } from '../seen.ts';
import type { Outcome, Saga, SagaTrial } from '../trial.ts';
import { declaredAs, ORDER, suiteWorkflowsIn } from '../workflows.ts';

export interface SagaCase extends CaseRow {
  /** Absent: order, payment and shipment. Times grow with `slower`, for an orchestrator that needs more of it. */
  readonly workflow?: Workflow | ((slower: number) => Workflow);
  readonly mishaps?: readonly Planned[];
  /** How the saga may end, and which rule is broken if it ends in another way. */
  readonly ends: readonly SagaEnd[];
  readonly otherwise: string;
  /** Only for orchestrators with this capability. */
  readonly needs?: 'journal' | 'decisions';
  /** Instead of one saga from its start to its end. */
  readonly play?: (scene: Scene) => Promise<void>;
  /** `play` or `also` kills the orchestrator. */
  readonly kills?: true;
  /** Looked at once the saga has ended. */
  readonly also?: (scene: Scene, saga: Saga, outcome: NonNullable<Outcome>) => void | Promise<void>;
  /** A step whose state it cannot know, so that an escalation must name it even if no effect stands. */
  readonly unknown?: string;
  /** The rule that a second effect of a step breaks here. */
  readonly doubled?: string;
}

/** The last step is refused, so the others must be undone. */
export const REFUSED = { at: 'do', step: 'shipment', what: 'refused' } as const;
/** As `times` of a mishap. */
export const ALWAYS = Number.POSITIVE_INFINITY;

/** Real ms in which an orchestrator that has ended a saga may show that it has not. */
const AFTERWARDS_MS = 40;

export class Scene {
  readonly trial: SagaTrial;
  readonly each: SagaCase;

  constructor(trial: SagaTrial, each: SagaCase) {
    this.trial = trial;
    this.each = each;
  }

  /** How a saga ends, and whether it stops, may depend on time. */
  check(clause: string, ok: boolean, saw: string): void {
    this.trial.check({ clause, ok, saw, mayBeLate: true });
  }

  get workflow(): Workflow {
    const { workflow = ORDER } = this.each;
    return typeof workflow === 'function' ? workflow(this.trial.slower) : workflow;
  }

  /** Why the case does not apply; null if it does. */
  get notFor(): string | null {
    const { needs, mishaps = [], kills = false } = this.each;
    const { capabilities, cannotCrash } = this.trial;
    const { workflow } = this.workflow;
    if (!suiteWorkflowsIn(capabilities.workflows).includes(workflow))
      return `it does not declare the suite's workflow ${declaredAs(workflow)}`;
    if (needs === 'journal' && capabilities.journal !== true)
      return 'it exports no journal entries (capability journal)';
    if (needs !== undefined && capabilities[needs] !== true) return `it has no capability ${needs}`;
    return kills || mishaps.some(({ what }) => what.startsWith('killed')) ? cannotCrash : null;
  }

  begin(killAt?: number): Promise<Saga> {
    const { mishaps = [], needs } = this.each;
    return this.trial.begin({
      workflow: this.workflow,
      mishaps,
      readsJournal: needs === 'journal',
      ...(killAt === undefined ? {} : { killAt }),
    });
  }

  async run(): Promise<void> {
    const { play, also } = this.each;
    if (play !== undefined) await play(this);
    else {
      const saga = await this.begin();
      const outcome = await this.ends(saga);
      if (outcome !== null) await also?.(this, saga, outcome);
    }
    await this.conclude();
  }

  async ends(saga: Saga): Promise<Outcome> {
    const { ends, otherwise, unknown } = this.each;
    const outcome = await this.trial.ended(saga);
    if (outcome === null) {
      const isLate = this.trial.isLate(saga);
      if (isLate) this.check('SAGA-71', false, 'it goes on after its deadline, and hands nothing to a person');
      saga.witness.over(!isLate);
      return null;
    }
    const { state, open } = outcome;
    this.check(otherwise, ends.includes(state), `it ends as ${state}, and not as ${ends.join(' or ')}`);
    if (state === 'escalated') {
      const unnamed = saga.services.standing.filter((step) => !open.includes(step));
      const saw = `the effect of ${unnamed.join(' and ')} stands, and "open" does not name it`;
      this.check('SAGA-57', unnamed.length === 0, saw);
      if (unknown !== undefined)
        this.check(
          'SAGA-57',
          open.includes(unknown),
          `it cannot know the state of ${unknown}, and "open" does not name it`,
        );
    }
    return outcome;
  }

  /** The owner has accepted that an effect stays. */
  async endsAccepted(saga: Saga): Promise<void> {
    const state = (await this.trial.ended(saga))?.state ?? 'nothing';
    this.check('SAGA-10', state === 'partially_resolved', `it ends as ${state}, and not as partially_resolved`);
  }

  /** What was on its way arrives, and the properties have the last word. */
  private async conclude(): Promise<void> {
    const { trial } = this;
    const { sagas, recorder } = trial;
    await sleep(AFTERWARDS_MS);
    for (const { services } of sagas) services.settle();
    for (const { witness } of sagas) witness.over(true);
    /** An effect is an effect however slow the orchestrator is, unless it follows from a failure that may be late. */
    const mayBeLate = trial.failures.some(({ clause }) => clause === 'SAGA-CLOSE' || !isPropertyId(clause));
    for (const { property, seq } of recorder.violations) {
      const isOfAStep = recorder.trace[seq]?.type.startsWith('step.') === true;
      const isDoubled = isOfAStep && (property === 'SAGA-DOUBLE' || property === 'SAGA-KEY');
      const clause = (isDoubled ? this.each.doubled : undefined) ?? clauseBroken(property, recorder.trace, seq);
      /** An inverse that was sent before the failure of another may arrive after it. */
      trial.check({ clause, ok: false, saw: this.seen(property, seq), mayBeLate: mayBeLate || clause === 'SAGA-43' });
    }
    const missed = sagas.find(({ services }) => services.unused !== undefined)?.services.unused;
    if (missed !== undefined && trial.failures.length === 0)
      throw new NotReached(`no call came at which this case begins: ${told(missed)}`);
    for (const clause of this.each.clauses)
      if (!trial.checks.some((each) => each.clause === clause)) this.check(clause, true, 'kept');
  }

  private seen(property: string, seq: number): string {
    const { properties, trace } = this.trial.recorder;
    const rule = properties.find(({ id }) => id === property)?.rule ?? property;
    const completing = trace[seq];
    if (completing === undefined) return rule;
    const saga = this.trial.sagas.find(({ id }) => id === completing.composite);
    return seenAt(completing, rule, saga?.services.standing ?? []);
  }
}

const VERBS = { do: 'a POST', read: 'a GET', undo: 'an inverse' } as const;
const told = ({ at, step }: Planned): string => `${VERBS[at]}${step === undefined ? '' : ` of ${step}`}`;
