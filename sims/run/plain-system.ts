/** What most systems have in common, so that each says only how it differs. */

import { REFERENCE_SWITCHES } from '../../model/composite/switches.ts';
import { type Family, type FamilyDraft, findOwnMachines } from '../../model/family/family.ts';
import { type Judgement, judgementFor, type Property } from '../../properties/property.ts';
import type { WitnessCount } from '../../properties/results/result.ts';
import type { AnyScenario, Counters, SentDraft } from '../system.ts';

/** One act at a time, which cannot be made simpler; every property counts, and asks nothing of a composite's draft. */
export abstract class PlainSystem<Act, Scenario extends AnyScenario> {
  readonly judgement: Judgement = judgementFor(REFERENCE_SWITCHES);

  isRequired(_property: Property): boolean {
    return true;
  }

  isLeftOut(_property: Property): boolean {
    return false;
  }

  canComeUp(_property: Property, _act: Act): boolean {
    return true;
  }

  simpler(_act: Act, _scenario: Scenario): readonly (readonly [Act, Scenario])[] {
    return [];
  }

  sideBySide(_scenario: Scenario): number {
    return 1;
  }

  witnesses(_counters: Counters): readonly WitnessCount[] {
    return [];
  }
}

/** A draft of the gate or of sagas, whose machines are compiled for each act. */
export abstract class FamilySystem<
  Draft extends FamilyDraft,
  Act,
  Scenario extends AnyScenario,
  Compiled,
> extends PlainSystem<Act, Scenario> {
  readonly draft: Draft;
  readonly name: string;
  readonly sent: SentDraft;
  readonly replayedUnder: string | null;
  protected abstract readonly family: Family<Draft, Act>;
  private readonly made = new Map<string, Compiled>();
  private readonly readFor: (act: Act) => Draft;

  /** `readFor` reads the draft's file again, for an act that its machines do not fit. */
  constructor(draft: Draft, readFor: (act: Act) => Draft = () => draft) {
    super();
    this.draft = draft;
    this.name = draft.name;
    this.sent = draft.written === undefined ? draft.name : draft;
    this.replayedUnder = draft.written === undefined ? null : draft.name;
    this.readFor = readFor;
  }

  compiled(act: Act): Compiled {
    const key = JSON.stringify(act);
    const fits = findOwnMachines(this.draft, this.family.needs(act)) !== undefined;
    const made = this.made.get(key) ?? this.compile(fits ? this.draft : this.readFor(act), act);
    this.made.set(key, made);
    return made;
  }

  protected abstract compile(draft: Draft, act: Act): Compiled;
}
