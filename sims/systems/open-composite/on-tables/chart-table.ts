/**
 * The transition table of a built-in machine in a draft with roles. Such a machine may get messages with any data, so its events are not known
 * beforehand. The table numbers its events and its rows as a run meets them.
 */

import { withAddedMessages } from '../../../../model/composite/added-messages.ts';
import { effectiveOutputs } from '../../../../model/composite/crash.ts';
import { type Draft, timersOf } from '../../../../model/composite/draft.ts';
import { chartOf, outputsIn } from '../../../../model/composite/generic-part.ts';
import { builtInMachine, type MachineKind } from '../../../../model/composite/machines.ts';
import { messageText } from '../../../../model/composite/received-events.ts';
import type { ChartReaction, ChartState } from '../../../../model/machine/chart-states.ts';
import type { EventObject } from '../../../../model/machine/setup.ts';
import { dottedPathOfStateKey } from '../../../../model/machine/statechart.ts';
import { MachineTable } from '../../../../model/machine/table.ts';
import type { Output } from '../../../../model/outputs.ts';
import type { PartyEvent } from '../../../../model/system/model.ts';
import { ChartStepper, observationOfAddressed, receiverOf } from '../steps.ts';
import { CHARTS_OF_CHILDREN } from './conditions.ts';

interface Chart {
  readonly name: string;
  readonly stepper: ChartStepper;
  readonly numbers: Map<ChartState, number>;
}

export class ChartTable extends MachineTable {
  declare readonly events: EventObject[];
  private readonly kind: MachineKind;
  /** The events that a head tells its legs. */
  private readonly orders: readonly string[];
  private readonly numbersOfEvents = new Map<string, number>();
  private readonly chartStates: (readonly [Chart, ChartState])[] = [];
  /** The number of each row, by its state and its event. */
  private readonly rows: (number | undefined)[][] = [];

  /** The first states of the child's table are the initial ones of `CHARTS_OF_CHILDREN`. */
  constructor(draft: Draft, kind: MachineKind) {
    const { role, alphabet } = chartOf(draft, kind);
    super({ role, alphabet: [], states: [], rows: [] });
    this.kind = kind;
    const ofHead = kind === 'leg' ? outputsIn(chartOf(draft, 'head').machine) : [];
    this.orders = ofHead.flatMap((output) => (output.type === 'tell' ? [output.order] : []));
    for (const event of alphabet) this.event(event);
    if (kind === 'head' || kind === 'child')
      for (const timer of timersOf(draft)) this.event({ type: `TIMER.${timer}` });
    for (const name of kind === 'child' ? CHARTS_OF_CHILDREN : [kind]) {
      const stepper = new ChartStepper(kind, chartOf(draft, name), builtInMachine(draft, kind));
      this.numberOf({ name, stepper, numbers: new Map() }, stepper.initial);
    }
  }

  override event(event: EventObject): number {
    return this.numbersOfEvents.getOrInsertComputed(messageText(event), () => this.events.push(event) - 1);
  }

  override rowNumber(state: number, event: number): number {
    const ofState = this.rows[state] as (number | undefined)[];
    ofState[event] ??= this.addRow(state, this.events[event] as EventObject);
    return ofState[event];
  }

  private addRow(state: number, event: EventObject): number {
    const [chart, chartState] = this.chartStates[state] as readonly [Chart, ChartState];
    const reaction = chart.stepper.take(chartState, event);
    const row = this.outputs.push(reaction === null ? [] : this.outputsOf(chart, reaction, event as PartyEvent)) - 1;
    this.makeRoomForRows(row + 1);
    this.next[row] = this.numberOf(chart, reaction?.target ?? chartState);
    this.ignored[row] = Number(reaction === null);
    return row;
  }

  private outputsOf({ stepper }: Chart, { outputs, target }: ChartReaction, event: PartyEvent): readonly Output[] {
    const isOrder = this.orders.includes(event.type);
    const isAddressed = event.from !== undefined;
    const effective = effectiveOutputs(event.type, stepper.justifiedOutputs(outputs, event, isOrder));
    const withReceivers = withAddedMessages(this.kind, event, effective, isOrder || isAddressed).map((output) =>
      output.type === 'send' && output.to !== undefined
        ? { ...output, to: receiverOf(this.kind, output.to, event) }
        : output,
    );
    const observation = observationOfAddressed(event, dottedPathOfStateKey(target.key));
    return isAddressed ? [{ type: 'observe', observation }, ...withReceivers] : withReceivers;
  }

  /** As in a fixed table, the key of a first or last child's state ends with the name of its chart. */
  private numberOf(chart: Chart, state: ChartState): number {
    return chart.numbers.getOrInsertComputed(state, () => {
      this.keys.push(chart.name === this.kind ? state.key : `${state.key.slice(0, -1)},"${chart.name}"]`);
      this.tags.push(state.tags);
      this.rows.push([]);
      return this.chartStates.push([chart, state]) - 1;
    });
  }
}
