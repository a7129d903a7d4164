/** Keeps a few of a party's steps, which are repeated at the end of a search. Another result then shows that the machine keeps state outside its context. */
import type { BehaviourReaction, PartyEvent } from '../../../model/system/model.ts';
import type { MachineState } from './machine-state.ts';

interface Sample {
  readonly state: MachineState;
  readonly event: PartyEvent;
  readonly reaction: BehaviourReaction<MachineState> | undefined;
}

/** The samples by state value, without the context, and then by the type of the event. */
type Samples = Map<string, Map<string, Sample>>;

export class StepSamples {
  private readonly taken: Samples = new Map();
  private readonly ignored: Samples = new Map();

  /** Keeps the first step that takes an event in a state, and the first that ignores it. */
  note(state: MachineState, event: PartyEvent, reaction: Sample['reaction']): void {
    if (state.isUnstarted) return;
    const samples = reaction === undefined ? this.ignored : this.taken;
    const byType = samples.get(state.value) ?? samples.set(state.value, new Map()).get(state.value);
    if (byType?.has(event.type) === false) byType.set(event.type, { state, event, reaction });
  }

  get all(): readonly Sample[] {
    return [...this.taken.values(), ...this.ignored.values()].flatMap((byType) => [...byType.values()]);
  }
}
