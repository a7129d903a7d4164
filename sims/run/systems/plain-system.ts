/** This base class has the defaults for the members of `System` that few systems need, so that a system defines only how it differs. */
import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import { type MonitorSettings, monitorSettingsFor, type Property } from '../../../properties/property.ts';
import type { WitnessCount } from '../../../properties/results/result.ts';
import type { AnyScenario } from '../../system.ts';
import type { Counters } from '../counters.ts';

export abstract class SystemWithDefaults<Act, Scenario extends AnyScenario> {
  /** These settings tell the monitors which switches a draft has. Only the monitors of composites read those, so any switches do. */
  readonly judgement: MonitorSettings = monitorSettingsFor(REFERENCE_SWITCHES);

  /** The violation of any property counts against the draft. */
  isRequired(_property: Property): boolean {
    return true;
  }

  /** Every property is checked. */
  isLeftOut(_property: Property): boolean {
    return false;
  }

  /** Every act is large enough to exercise every property. */
  canComeUp(_property: Property, _act: Act): boolean {
    return true;
  }

  /** Shrinking has no simpler act or scenario to try. */
  simpler(_act: Act, _scenario: Scenario): readonly (readonly [Act, Scenario])[] {
    return [];
  }

  /** A run has one copy of the act. */
  concurrentCopies(_scenario: Scenario): number {
    return 1;
  }

  /** The system counts no notable situations for the report of a campaign. */
  witnesses(_counters: Counters): readonly WitnessCount[] {
    return [];
  }
}
