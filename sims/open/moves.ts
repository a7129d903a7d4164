/** What may happen to one party in one node, computed once for the node. */
import { eventText } from '../../model/system/data.ts';
import type { Happening } from '../../model/system/model.ts';
import { Memo } from '../../properties/int-tables.ts';
import type { CachedCondition, Conditions } from './conditions.ts';
import { BY_FAULT, BY_ITSELF, BY_MESSAGE, FOR_GOOD, sidesText } from './narration.ts';
import { DOWN, type NodeParts, type Nodes, STOPPED, UP } from './nodes.ts';
import { ARM, CALL, CRASH, DISARM, Numbered, type Op, RESTART, type Row, type Tables } from './tables.ts';

export const KINDS = ['deliver', 'repeat', 'lose', 'timer', 'happening', 'restart', 'partition'] as const;
type Kind = (typeof KINDS)[number];

/** A step by its meaning, whatever the state. Saved schedules keep its name, and fairness is owed to it. */
export interface Step {
  readonly number: number;
  readonly kind: Kind;
  /** The message, timer, happening or party; of a partition the parties that are apart, or 0 if it heals. */
  readonly what: number;
  readonly party: number;
  readonly name: string;
  /** It never has to happen. */
  readonly isFault: boolean;
}

/** A party's reaction in a node: the node after its change of state, and the outputs that are still to be carried out. */
export interface Outcome {
  readonly row: Row | undefined;
  readonly node: number;
  readonly ops: readonly Op[];
}

export interface Move {
  readonly step: Step;
  /** The sender, if a partition can keep the step from happening; else -1. */
  readonly from: number;
  readonly when: CachedCondition | undefined;
  /** The fault whose budget it uses, or -1. */
  readonly fault: number;
  /** As in `Narration.step`. */
  readonly by: number;
  /** Computed when the move is first possible; null if the party does not take the event. */
  outcome: Outcome | null | undefined;
  readonly compute: () => Outcome | null;
}

export class Moves {
  readonly steps = new Numbered<Step>();
  private readonly tables: Tables;
  private readonly nodes: Nodes;
  private readonly conditions: Conditions;
  private readonly isExact: boolean;
  private readonly known: readonly (readonly Move[] | undefined)[][];
  private readonly calls = new Memo<Outcome>();
  private readonly stepNumbers = new Memo<Step>();

  constructor(tables: Tables, nodes: Nodes, conditions: Conditions, isExact: boolean) {
    this.tables = tables;
    this.nodes = nodes;
    this.conditions = conditions;
    this.isExact = isExact;
    this.known = tables.parties.map(() => []);
  }

  of(party: number, node: number): readonly Move[] {
    const known = this.known[party] as (readonly Move[] | undefined)[];
    while (known.length <= node) known.push(undefined);
    known[node] ??= this.compute(party, node);
    return known[node];
  }

  /** The reaction to an event that uses up nothing of the node. */
  call(party: number, node: number, event: number): Outcome {
    return this.calls.of(party, node, event, () => this.outcome(party, this.nodes.at(party, node), event));
  }

  step(kind: Kind, what: number, party: number): Step {
    return this.stepNumbers.of(KINDS.indexOf(kind), what, 0, () => {
      const isFault =
        kind === 'happening'
          ? this.tables.model.happenings[what]?.fault !== undefined
          : kind === 'lose' || kind === 'repeat' || (kind === 'partition' && what !== 0);
      const step = { number: this.steps.all.length, kind, what, party, name: this.nameOf(kind, what), isFault };
      return this.steps.at(this.steps.number(`${kind} ${what}`, () => step));
    });
  }

  private nameOf(kind: Kind, what: number): string {
    const { tables } = this;
    if (kind === 'partition') return what === 0 ? 'the partition heals' : `partition: ${sidesText(tables, what)}`;
    if (kind === 'restart') return `restart: ${tables.idOf(what)}`;
    if (kind === 'timer')
      return `timer ${tables.timers.at(what).name} fires at ${tables.idOf(tables.timers.at(what).party)}`;
    if (kind === 'happening') return `${tables.model.happenings[what]?.name}: ${tables.model.happenings[what]?.party}`;
    const { from, to, event } = tables.messages.at(what);
    const verb = kind === 'repeat' ? 'deliver a copy of' : kind;
    return `${verb} ${eventText(tables.events.at(event))} from ${tables.idOf(from)} to ${tables.idOf(to)}`;
  }

  private compute(party: number, node: number): readonly Move[] {
    const { tables } = this;
    const parts = this.nodes.at(party, node);
    const move = (step: Step, by: number, compute: Move['compute'], more: Partial<Move> = {}): Move => ({
      step,
      from: more.from ?? -1,
      when: more.when,
      fault: more.fault ?? -1,
      by,
      outcome: undefined,
      compute,
    });
    const network = this.ofMessages(party, node).map(({ step, from, compute }) =>
      move(step, BY_MESSAGE, compute, { from }),
    );
    if (parts.status === STOPPED) return [];
    if (parts.status === DOWN) {
      const restart = (): Outcome => this.outcome(party, { ...parts, status: UP }, RESTART);
      return [move(this.step('restart', party, party), BY_ITSELF, restart), ...network];
    }
    const happenings = tables.model.happenings.flatMap((happening, index) => {
      if (happening.party !== tables.idOf(party)) return [];
      const { fault = -1, what } = happening;
      const by = what === 'stop' ? FOR_GOOD : fault < 0 ? BY_ITSELF : BY_FAULT;
      const more = { when: this.conditions.when[index], fault };
      const made = move(this.step('happening', index, party), by, () => this.happened(party, parts, what), more);
      /** Most events are ignored in most states, and need not be asked for again. */
      return more.when === undefined && typeof what !== 'string' && made.compute() === null ? [] : [made];
    });
    const timers = parts.timers.map((timer) => {
      const left = { ...parts, timers: parts.timers.filter((each) => each !== timer) };
      return move(this.step('timer', timer, party), timer, () =>
        this.outcome(party, left, tables.timers.at(timer).event),
      );
    });
    return [...network, ...happenings, ...timers];
  }

  private happened(party: number, parts: NodeParts, what: Happening['what']): Outcome | null {
    if (what === 'crash') return this.outcome(party, { ...parts, status: DOWN, timers: [] }, CRASH);
    if (what === 'stop') return this.outcome(party, { ...parts, status: STOPPED, timers: [], inbox: [] }, CRASH);
    const event = this.tables.event(what);
    return this.tables.row(party, parts.state, event).isIgnored ? null : this.outcome(party, parts, event);
  }

  /** Unless the search is exact, a message that may be repeated stays for ever, and one that is lost just never arrives. */
  private ofMessages(party: number, node: number): readonly Pick<Move, 'step' | 'from' | 'compute'>[] {
    const { tables, nodes, isExact } = this;
    const { order, loses, repeats } = tables.model.network;
    const parts = nodes.at(party, node);
    const { inbox, status, state } = parts;
    const stays = !isExact && repeats && order === 'none';
    return inbox.flatMap((message, index) => {
      const { from, event } = tables.messages.at(message);
      const before = inbox[index - 1];
      if (before !== undefined && (order === 'fifo' ? tables.messages.at(before).from === from : before === message))
        return [];
      const without = (): NodeParts => ({ ...parts, inbox: inbox.toSpliced(index, 1) });
      const made = (kind: Kind, compute: Move['compute']) => [
        { step: this.step(kind, message, party), from: kind === 'lose' ? -1 : from, compute },
      ];
      const lost = (): Outcome => ({ row: undefined, node: nodes.number(party, without()), ops: [] });
      const isTaken = status === UP && !tables.row(party, state, event).isIgnored;
      const kept = (): Outcome => this.outcome(party, parts, event);
      if (stays) return isTaken ? made('deliver', kept) : [];
      return [
        ...(status === UP ? made('deliver', () => this.outcome(party, without(), event)) : []),
        ...(repeats && isTaken ? made('repeat', kept) : []),
        ...(loses && (isExact || order === 'fifo') ? made('lose', lost) : []),
      ];
    });
  }

  /** Timers are set at once, up to the first call, which may come back to this party. */
  private outcome(party: number, parts: NodeParts, event: number): Outcome {
    const row = this.tables.row(party, parts.state, event);
    let node = this.nodes.number(party, { ...parts, state: row.next });
    const ops: Op[] = [];
    for (const op of row.ops) {
      const isOwn = (op.kind === ARM || op.kind === DISARM) && !ops.some(({ kind }) => kind === CALL);
      if (isOwn) node = this.nodes.withTimer(node, op);
      else ops.push(op);
    }
    return { row, node, ops };
  }
}
