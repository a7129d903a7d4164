/**
 * Numbers the observations of one workflow, and holds the monitors that check them, for the simulator and the model checker. The base class interns
 * each observation without its time and names as an id. This class adds the step's name, and the observations that begin and end a saga.
 */

import type { ObservationBody } from '../../../model/observation.ts';
import type { AbstractObservation } from '../../../properties/compiled/abstract-observation.ts';
import type { Property } from '../../../properties/property.ts';
import { ObservationCodec, type SubjectNames } from '../../../sims/run/observations/alphabet.ts';
import { FIRST_VERSION } from '../model/messages.ts';
import type { SagaPlan } from '../model/plan.ts';
import { APPROVER } from '../model/step-journal.ts';

export class CompiledSaga extends ObservationCodec {
  readonly plan: SagaPlan;
  /** Caches `ofStep`. */
  private readonly named = new Map<string, number>();

  constructor(plan: SagaPlan, properties: readonly Property[]) {
    super(properties);
    this.plan = plan;
  }

  /** Returns the id of the same observation about a certain step. Its key gets the step's name, because no two actions share a key (SAGA-33). */
  ofStep(observationId: number, step: string): number {
    const key = `${observationId} ${step}`;
    const known = this.named.get(key);
    if (known !== undefined) return known;
    const { body, ...rest } = this.observationIds.all[observationId] as AbstractObservation;
    const named = 'key' in body ? ({ ...body, key: `${step}/${String(body.key)}` } as ObservationBody) : body;
    const number = this.observationIds.number({ ...rest, body: named, child: step });
    this.named.set(key, number);
    return number;
  }

  /**
   * Returns the id of the observation that starts the saga, and tells the monitors its steps and invariants. `closures` are the proofs that a step's
   * reversal needs.
   */
  startObservationId(): number {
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
    return this.observationId('engine', {
      type: 'saga.started',
      version: FIRST_VERSION,
      steps,
      invariants,
      ...(separatesDuties && { separatesDuties }),
    });
  }

  endObservationId(): number {
    return this.observationId('engine', { type: 'saga.ended', quiet: true });
  }

  protected namesIn({ role, child }: AbstractObservation): SubjectNames {
    const party = role === 'child' ? (child ?? role) : role === 'coordinator' ? 'orchestrator' : role;
    return { composite: this.plan.workflow, party, child };
  }
}
