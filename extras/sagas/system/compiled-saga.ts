/** A draft of sagas compiled for an engine, for one workflow: the alphabet of observations, and the monitors as one. */

import type { ObservationBody } from '../../../model/observation.ts';
import type { Letter } from '../../../properties/compiled/letter.ts';
import type { Property } from '../../../properties/property.ts';
import { Alphabet, type SubjectNames } from '../../../sims/run/observations/alphabet.ts';
import { FIRST_VERSION } from '../model/messages.ts';
import type { SagaPlan } from '../model/plan.ts';
import { APPROVER } from '../model/step-journal.ts';

export class CompiledSaga extends Alphabet {
  readonly plan: SagaPlan;
  /** Per letter about any step: the letters about each step. */
  private readonly named = new Map<string, number>();

  constructor(plan: SagaPlan, properties: readonly Property[]) {
    super(properties);
    this.plan = plan;
  }

  /** The same letter about a certain step. Keys are made from its name, because no two actions share one (SAGA-33). */
  ofStep(letter: number, step: string): number {
    const key = `${letter} ${step}`;
    const known = this.named.get(key);
    if (known !== undefined) return known;
    const { body, ...rest } = this.letters.all[letter] as Letter;
    const named = 'key' in body ? ({ ...body, key: `${step}/${String(body.key)}` } as ObservationBody) : body;
    const number = this.letters.number({ ...rest, body: named, child: step });
    this.named.set(key, number);
    return number;
  }

  begun(): number {
    const { separatesDuties } = this.plan;
    const steps = this.plan.steps.map(({ step, after, closures }) => ({
      step,
      after: [...after],
      ...(closures.length > 0 && { closures: [...closures] }),
      ...(separatesDuties && { approvedBy: APPROVER }),
    }));
    const invariants = this.plan.invariants.map(({ stands, without }) => ({
      stands: [...stands],
      without: [...without],
    }));
    return this.letter('engine', {
      type: 'saga.started',
      version: FIRST_VERSION,
      steps,
      invariants,
      ...(separatesDuties && { separatesDuties }),
    });
  }

  ended(): number {
    return this.letter('engine', { type: 'saga.ended', quiet: true });
  }

  protected namesIn({ role, child }: Letter): SubjectNames {
    const party = role === 'child' ? (child ?? role) : role === 'coordinator' ? 'orchestrator' : role;
    return { composite: this.plan.workflow, party, child };
  }
}
