/** What may happen to one party in one node, computed once for the node. */
import { eventText, sealed } from '../../model/system/data.ts';
import type { Happening } from '../../model/system/model.ts';
import { Memo } from '../../properties/int-tables.ts';
import type { CachedCondition, Conditions } from './conditions.ts';
import { BY_FAULT, BY_ITSELF, BY_MESSAGE, FOR_GOOD, sidesText } from './narration.ts';
import { DOWN, type NodeParts, type Nodes, STOPPED, UP } from './nodes.ts';
import { ARM, CALL, CRASH, DISARM, Numbered, type Op, RESTART, type Row, type Tables } from './tables.ts';

export const KINDS = [
  'deliver',
  'repeat',
  'lose',
  'timer',
  'happening',
  'restart',
  'partition',
  'torn',
  'late',
] as const;
type Kind = (typeof KINDS)[number];

/** A step by its meaning, whatever the state. Saved schedules keep its name, and fairness is owed to it. */
export interface Step {
  readonly number: number;
  readonly kind: Kind;
  /** The message, timer, happening, party or claim; of a partition the parties that are apart, or 0 if it heals. */
  readonly what: number;
  readonly party: number;
  readonly name: string;
  /** It never has to happen. */
  readonly isFault: boolean;
  /** Of `torn`: the step inside which the party crashes. */
  readonly base?: Step;
  /** It is a timer only so that a crash can fall inside the start of its party. `timely` does not hold it back. */
  readonly isStart?: boolean;
  /** As in `Happening`. */
  readonly ends?: string | undefined;
}

/** A party's reaction in a node: the node after its change of state, and the outputs that are still to be carried out. */
export interface Outcome {
  readonly row: Row | undefined;
  readonly node: number;
  readonly ops: readonly Op[];
  /** If it starts a timer beside equal ones: how many of those run. */
  readonly crowd?: number;
  /** If the party can crash inside it: the node without what the step has used up. */
  readonly before?: NodeParts | undefined;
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
  /** Of `tornOf`. */
  torn?: readonly Move[];
}

interface Own extends Pick<Happening, 'what'> {
  readonly index: number;
  readonly fault: number;
  event: number | undefined;
}

const downed = (parts: NodeParts, isForGood: boolean): NodeParts => ({
  ...parts,
  timers: [],
  order: [],
  ...(isForGood ? { status: STOPPED, inbox: [], echoes: [] } : { status: DOWN }),
});

export class Moves {
  readonly steps = new Numbered<Step>();
  private readonly tables: Tables;
  private readonly nodes: Nodes;
  private readonly conditions: Conditions;
  private readonly isExact: boolean;
  private readonly known: readonly (readonly Move[] | undefined)[][];
  /** By party, each with the number of its event. */
  private readonly happenings: readonly (readonly Own[])[];
  private readonly calls = new Memo<Outcome>();
  private readonly stepNumbers = new Memo<Step>();

  constructor(tables: Tables, nodes: Nodes, conditions: Conditions, isExact: boolean) {
    this.tables = tables;
    this.nodes = nodes;
    this.conditions = conditions;
    this.isExact = isExact;
    this.happenings = tables.parties.map(({ id }) =>
      tables.model.happenings.flatMap(({ party, what, fault = -1 }, index) =>
        party === id ? { index, what, fault, event: undefined } : [],
      ),
    );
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
      const ends = kind === 'happening' ? this.tables.model.happenings[what]?.ends : undefined;
      const { events, timers } = this.tables;
      const isStart = kind === 'timer' && events.at(timers.at(what).event).type === 'xstate.init';
      const step = {
        number: this.steps.all.length,
        kind,
        what,
        party,
        name: this.nameOf(kind, what),
        isFault,
        ends,
        isStart,
      };
      return this.steps.at(this.steps.number(`${kind} ${what}`, () => step));
    });
  }

  /** The ways in which the party may crash or stop inside a move. */
  tornOf(move: Move, { row, before }: Outcome): readonly Move[] {
    const { step: base, by } = move;
    const { party } = base;
    move.torn ??= (this.happenings[party] ?? []).flatMap(({ what, fault }) =>
      (typeof what === 'string' ? (row?.torn ?? []) : []).map((torn, index): Move => {
        const name = `${base.name}, and a ${what} inside it (${index + 1})`;
        const made = (): Step => ({
          number: this.steps.all.length,
          kind: 'torn',
          what: index,
          party,
          name,
          isFault: true,
          base,
        });
        const node = this.nodes.number(party, { ...downed(before as NodeParts, what === 'stop'), state: torn.next });
        const outcome = { row: torn, node, ops: torn.ops };
        return {
          step: this.steps.at(this.steps.number(`${base.number} ${name}`, made)),
          from: -1,
          when: undefined,
          fault,
          by,
          outcome,
          compute: () => outcome,
        };
      }),
    );
    return move.torn;
  }

  /** The name that a step has if the order of Sets and keys does not count. */
  sortedName({ kind, what, name }: Step): string {
    const { events, messages } = this.tables;
    if (kind !== 'deliver' && kind !== 'repeat' && kind !== 'lose') return name;
    const event = events.at(messages.at(what).event);
    return name.replace(eventText(event), () => eventText(sealed(event)));
  }

  private nameOf(kind: Kind, what: number): string {
    const { tables } = this;
    if (kind === 'partition') return what === 0 ? 'the partition heals' : `partition: ${sidesText(tables, what)}`;
    if (kind === 'late') return `the deadline of ${tables.model.claims[what]?.id} passes`;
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
      outcome: more.outcome,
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
    const happenings: Move[] = [];
    for (const own of this.happenings[party] ?? []) {
      const { index, fault, what } = own;
      const when = this.conditions.when[index];
      /** Most events are ignored in most states, and need not be asked for again. */
      const outcome = when === undefined && typeof what !== 'string' ? this.happened(party, parts, own) : undefined;
      if (outcome === null) continue;
      const by = what === 'stop' ? FOR_GOOD : fault < 0 ? BY_ITSELF : BY_FAULT;
      happenings.push(
        move(this.step('happening', index, party), by, () => this.happened(party, parts, own), {
          when,
          fault,
          outcome,
        }),
      );
    }
    const timers = parts.timers.flatMap((timer, index) => {
      if (parts.timers[index - 1] === timer || parts.order.some(([, second]) => second === timer)) return [];
      const left = {
        ...parts,
        timers: parts.timers.toSpliced(index, 1),
        order: parts.order.filter(([first]) => first !== timer),
      };
      return move(this.step('timer', timer, party), timer, () =>
        this.outcome(party, left, tables.timers.at(timer).event),
      );
    });
    return [...network, ...happenings, ...timers];
  }

  private happened(party: number, parts: NodeParts, own: Own): Outcome | null {
    if (typeof own.what === 'string') return this.outcome(party, downed(parts, own.what === 'stop'), CRASH);
    own.event ??= this.tables.event(own.what);
    const { event } = own;
    return this.tables.row(party, parts.state, event).isIgnored ? null : this.outcome(party, parts, event);
  }

  /** Unless the search is exact, a message that may be repeated stays for ever, and one that is lost just never arrives. */
  private ofMessages(party: number, node: number): readonly Pick<Move, 'step' | 'from' | 'compute'>[] {
    const { tables, nodes, isExact } = this;
    const { order, loses, repeats, timely, redelivers = false } = tables.model.network;
    const parts = nodes.at(party, node);
    const { inbox, status, state } = parts;
    const stays = !isExact && repeats && order === 'none';
    const hasOnlyEchoes = redelivers || (repeats && tables.model.time !== undefined);
    /** A message that stays in flight for its copy would keep every timely timer from firing in between. */
    const leavesEcho = hasOnlyEchoes || (repeats && timely);
    const canArrive = (event: number): boolean => status === UP && !tables.defers(party, state, event);
    const echoes = parts.echoes.flatMap((message) => {
      const { from, event } = tables.messages.at(message);
      const repeat = (compute: Move['compute']) => [{ step: this.step('repeat', message, party), from, compute }];
      if (canArrive(event))
        return tables.row(party, state, event).isIgnored ? [] : repeat(() => this.outcome(party, parts, event));
      /** On a FIFO link, a copy that has to wait holds up the messages behind it. */
      const head = inbox.find((each) => tables.messages.at(each).from === from);
      if (order !== 'fifo' || status !== UP || head === message || nodes.isFull(node, message)) return [];
      return repeat(() => ({
        row: undefined,
        node: nodes.changed(party, node, { inbox: [message, ...inbox] }),
        ops: [],
      }));
    });
    const arrivals = inbox.flatMap((message, index) => {
      const { from, event } = tables.messages.at(message);
      const before = inbox[index - 1];
      if (before !== undefined && (order === 'fifo' ? tables.messages.at(before).from === from : before === message))
        return [];
      const without = (): NodeParts => ({ ...parts, inbox: inbox.toSpliced(index, 1) });
      const made = (kind: Kind, compute: Move['compute']) => [
        { step: this.step(kind, message, party), from: kind === 'lose' ? -1 : from, compute },
      ];
      const lost = (): Outcome => ({ row: undefined, node: nodes.number(party, without()), ops: [] });
      const isTaken = canArrive(event) && !tables.row(party, state, event).isIgnored;
      const kept = (): Outcome => this.outcome(party, parts, event);
      const isKept = (echo: number): boolean =>
        order === 'fifo' && !redelivers ? tables.messages.at(echo).from !== from : echo !== message;
      const arrived = (): NodeParts =>
        leavesEcho ? { ...without(), echoes: [...parts.echoes.filter(isKept), message] } : without();
      if (stays) return isTaken ? made('deliver', kept) : [];
      return [
        ...(canArrive(event) ? made('deliver', () => this.outcome(party, arrived(), event)) : []),
        ...(repeats && !hasOnlyEchoes && isTaken && !parts.echoes.includes(message) ? made('repeat', kept) : []),
        ...(loses && (isExact || order === 'fifo') ? made('lose', lost) : []),
      ];
    });
    return [...arrivals, ...echoes];
  }

  /** Timers are set at once, up to the first call, which may come back to this party. */
  private outcome(party: number, parts: NodeParts, event: number): Outcome {
    const row = this.tables.row(party, parts.state, event);
    let node = this.nodes.number(party, {
      ...(row.fails ? { ...parts, timers: [], order: [] } : parts),
      state: row.next,
    });
    const ops: Op[] = [];
    for (const op of row.ops) {
      const isOwn = (op.kind === ARM || op.kind === DISARM) && !ops.some(({ kind }) => kind === CALL);
      if (isOwn) node = this.nodes.withTimer(node, op);
      else ops.push(op);
    }
    const beside = (timer: number): number =>
      this.tables.timers.at(timer).stacks && !row.restarts.includes(timer)
        ? parts.timers.filter((each) => each === timer).length
        : 0;
    if (row.order.length > 0) {
      const { timers, order } = this.nodes.at(party, node);
      const added = row.order.filter(
        ([first, second]) => timers.includes(first) && timers.includes(second) && beside(second) === 0,
      );
      node = this.nodes.changed(party, node, { order: [...order, ...added] });
    }
    const crowd = row.ops.reduce((most, { kind, what }) => (kind === ARM ? Math.max(most, beside(what)) : most), 0);
    return { row, node, ops, crowd, before: row.torn.length > 0 ? parts : undefined };
  }
}
