/**
 * Lists what may happen next to one party, for `Space.expand`. A move is a delivery, a timer, an internal event, a crash or a restart. Moves are
 * cached by the party's node, and those of a message by node and message, so each outcome is computed once. This is the search's inner loop: on a
 * cache hit, allocate nothing.
 */
import type { InternalEvent } from '../../model/system/model.ts';
import { Memo } from '../../properties/int-tables.ts';
import type { CachedCondition, Conditions } from './conditions.ts';
import { type Inboxes, KEEPS_INBOX, LOSES, QUEUES_COPY, RECEIVES } from './inboxes.ts';
import { BY_FAULT, BY_ITSELF, BY_MESSAGE, BY_PERMANENT_CRASH } from './narration.ts';
import { DOWN, type NodeParts, type Nodes, STOPPED, UP } from './nodes.ts';
import { type GenericStep, StepCatalog } from './steps.ts';
import { ARM, CALL, CRASH, DISARM, type ModelTables, type Op, RESTART, type ReactionRow } from './tables.ts';

/** A party's reaction in a node: its node afterwards, and the outputs (`ops`) that are still to be carried out. */
export interface MoveOutcome {
  readonly row: ReactionRow | undefined;
  readonly node: number;
  readonly ops: readonly Op[];
  /** If the reaction starts a timer while equal ones run, their number; else 0. The network's capacity bounds that number too. */
  readonly equalTimers: number;
  /** If the party can crash inside the step: its node before the reaction, without what the step has used up, such as the fired timer. */
  readonly before: NodeParts | undefined;
}

export interface Move {
  readonly step: GenericStep;
  /** The message that the move delivers, repeats or loses, or -1. */
  readonly message: number;
  /** What the move does with that message in the inbox, such as `RECEIVES`. */
  readonly change: number;
  /** The sender, if a partition can block the move; else -1. */
  readonly from: number;
  readonly when: CachedCondition | undefined;
  /** The index of the fault whose budget the move uses, or -1. */
  readonly fault: number;
  /** The cause for the trace's wording: a timer's number, or a constant such as `BY_MESSAGE`. */
  readonly by: number;
  /** Is computed when the move is first possible. It is null if the party ignores the event. */
  outcome: MoveOutcome | null | undefined;
  readonly compute: () => MoveOutcome | null;
  /** Caches `withCrashInside`. */
  torn: readonly Move[] | undefined;
}

/** The moves of a party that has this node and inbox. Only the first `count` of `moves` are valid, since the object is reused. */
export interface MoveListing {
  readonly party: number;
  node: number;
  inbox: number;
  count: number;
  readonly moves: Move[];
  /** Caches `alwaysChangesNode`. */
  movesOn: boolean | undefined;
}

/** What is known so far of the moves in one node. */
interface NodeMoves {
  readonly status: number;
  own: readonly Move[] | undefined;
  /** The moves of each message, by its index among the messages to this party. Only the first `MAX_LISTED` messages are kept here. */
  readonly arrivals: (readonly Move[] | undefined)[];
}

/** An internal event of a party. `what` is an event, or the string `crash` or `stop`. `event` caches its number. */
interface OwnEvent extends Pick<InternalEvent, 'what'> {
  readonly index: number;
  readonly fault: number;
  event: number | undefined;
}

/** A list is faster than a hash table, but with many different messages it would be mostly empty. */
const MAX_LISTED = 128;
/** Each party keeps 2 to the power of this many listings. */
const LISTING_BITS = 10;
const [AS_HEAD, AS_ECHO] = [0, 1];
const NO_MOVES: readonly Move[] = [];

const afterCrash = (parts: NodeParts, isPermanent: boolean): NodeParts => ({
  ...parts,
  timers: [],
  order: [],
  status: isPermanent ? STOPPED : DOWN,
});

const withoutReaction = (node: number): MoveOutcome => ({
  row: undefined,
  node,
  ops: [],
  equalTimers: 0,
  before: undefined,
});

const moveOf = (step: GenericStep, by: number, compute: Move['compute'], more: Partial<Move> = {}): Move => ({
  step,
  message: more.message ?? -1,
  change: more.change ?? KEEPS_INBOX,
  from: more.from ?? -1,
  when: more.when,
  fault: more.fault ?? -1,
  by,
  outcome: more.outcome,
  compute,
  torn: undefined,
});

/** Writes the moves behind the first `count` entries of a list, and returns the new count. */
function added(listed: Move[], count: number, moves: readonly Move[]): number {
  for (let index = 0; index < moves.length; index++) listed[count + index] = moves[index] as Move;
  return count + moves.length;
}

export class Moves {
  readonly steps: StepCatalog;
  /** True once some reaction has called another party, which then takes part in the same step. */
  hasCalls = false;
  /** The number of cached moves, for the estimate of memory. */
  size = 0;
  private readonly tables: ModelTables;
  private readonly nodes: Nodes;
  private readonly inboxes: Inboxes;
  private readonly conditions: Conditions;
  private readonly isExact: boolean;
  private readonly known: readonly NodeMoves[][];
  /** A direct-mapped cache: for each party and hash of node and inbox, the last listing with that hash. */
  private readonly listings: (MoveListing | undefined)[];
  /** The internal events of each party. */
  private readonly internalEvents: readonly (readonly OwnEvent[])[];
  private readonly calls = new Memo<MoveOutcome>();
  private readonly ofMessages = new Memo<readonly Move[]>();

  constructor(tables: ModelTables, nodes: Nodes, inboxes: Inboxes, conditions: Conditions, isExact: boolean) {
    this.tables = tables;
    this.nodes = nodes;
    this.inboxes = inboxes;
    this.conditions = conditions;
    this.isExact = isExact;
    this.steps = new StepCatalog(tables);
    this.internalEvents = tables.parties.map(({ id }) =>
      tables.model.happenings.flatMap(({ party, what, fault = -1 }, index) =>
        party === id ? { index, what, fault, event: undefined } : [],
      ),
    );
    this.known = tables.parties.map(() => []);
    this.listings = new Array(tables.parties.length << LISTING_BITS).fill(undefined);
  }

  /** The result is valid only until the next call for the same party. */
  list(party: number, node: number, inbox: number): MoveListing {
    const hash = (Math.imul(node, 0x9e3779b1) ^ Math.imul(inbox, 0x85ebca6b)) >>> (32 - LISTING_BITS);
    const place = (party << LISTING_BITS) + hash;
    this.listings[place] ??= { party, node: -1, inbox: -1, count: 0, moves: [], movesOn: undefined };
    const listing = this.listings[place];
    if (listing.node === node && listing.inbox === inbox) return listing;
    /** `fill` may throw half way, so the listing is marked invalid first. */
    listing.node = -1;
    listing.count = this.fill(listing.moves, party, node, inbox);
    listing.node = node;
    listing.inbox = inbox;
    listing.movesOn = undefined;
    return listing;
  }

  /** Says whether each move is known to be possible whatever the other parties do, to have one outcome, and to lead to another node. */
  alwaysChangesNode(listing: MoveListing): boolean {
    listing.movesOn ??= this.movesOn(listing);
    return listing.movesOn === true;
  }

  /** Returns undefined if an outcome has not been computed yet. */
  private movesOn({ moves, count, node }: MoveListing): boolean | undefined {
    for (let index = 0; index < count; index++) {
      const { outcome, when, fault } = moves[index] as Move;
      if (when !== undefined || outcome === null) return false;
      if (outcome === undefined) return undefined;
      if (outcome.node === node || outcome.equalTimers > 0 || outcome.before !== undefined) return false;
      if (fault >= 0 && this.tables.model.faults[fault]?.times !== undefined) return false;
    }
    return true;
  }

  /** Puts the moves of a party at the start of `listed`, and returns their number. A restart comes first, then the messages. */
  private fill(listed: Move[], party: number, node: number, inbox: number): number {
    const { messages } = this.tables;
    const known = (this.known[party] as NodeMoves[])[node] ?? this.begin(party, node);
    const { deliverable: heads, echoes } = this.inboxes.at(party, inbox);
    const repeats = echoes.length === 0 ? NO_MOVES : this.ofEchoes(party, node, inbox);
    let count = known.status === DOWN ? added(listed, 0, this.ownOf(party, node, known)) : 0;
    for (let head = 0; head < heads.length; head++) {
      const message = heads[head] as number;
      const moves = known.arrivals[messages.at(message).place] ?? this.arrivalOf(party, node, message, known);
      for (let index = 0; index < moves.length; index++) {
        const move = moves[index] as Move;
        const isRepeatedByEcho = echoes.length > 0 && move.step.kind === 'repeat' && echoes.includes(message);
        if (!isRepeatedByEcho) listed[count++] = move;
      }
    }
    count = added(listed, count, repeats);
    return known.status === UP ? added(listed, count, known.own ?? this.ownOf(party, node, known)) : count;
  }

  /** Returns the reaction to a call or a start, which uses up no timer or message. */
  call(party: number, node: number, event: number): MoveOutcome {
    return this.calls.of(party, node, event, () => this.outcome(party, this.nodes.at(party, node), event));
  }

  /** Returns the variants of a move in which the party crashes or stops inside the step. */
  withCrashInside(move: Move, { row, before }: MoveOutcome): readonly Move[] {
    const { step: base, by, message, change } = move;
    move.torn ??= (this.internalEvents[base.party] ?? []).flatMap(({ what, fault }) => {
      if (typeof what !== 'string') return [];
      return (row?.torn ?? []).map((torn, index): Move => {
        const left = { ...afterCrash(before as NodeParts, what === 'stop'), state: torn.next };
        const outcome = { ...withoutReaction(this.nodes.number(base.party, left)), row: torn, ops: torn.ops };
        return moveOf(this.steps.torn(base, what, index), by, () => outcome, { message, change, fault, outcome });
      });
    });
    return move.torn;
  }

  private begin(party: number, node: number): NodeMoves {
    const known = this.known[party] as NodeMoves[];
    while (known.length <= node)
      known.push({ status: this.nodes.at(party, known.length).status, own: undefined, arrivals: [] });
    return known[node] as NodeMoves;
  }

  private ownOf(party: number, node: number, known: NodeMoves): readonly Move[] {
    const parts = this.nodes.at(party, node);
    const restart = (): MoveOutcome => this.outcome(party, { ...parts, status: UP }, RESTART);
    if (known.own !== undefined) return known.own;
    known.own =
      parts.status === DOWN
        ? [moveOf(this.steps.of('restart', party, party), BY_ITSELF, restart)]
        : [...this.ofInternalEvents(party, parts), ...this.ofTimers(party, parts)];
    this.size += known.own.length;
    return known.own;
  }

  private ofInternalEvents(party: number, parts: NodeParts): readonly Move[] {
    return (this.internalEvents[party] ?? []).flatMap((own) => {
      const { index, fault, what } = own;
      const when = this.conditions.when[index];
      const compute = (): MoveOutcome | null => this.outcomeOfInternalEvent(party, parts, own);
      /** Most events are ignored in most states. Computing the outcome now keeps such events out of the cached list. */
      const outcome = when === undefined && typeof what !== 'string' ? compute() : undefined;
      if (outcome === null) return [];
      const by = what === 'stop' ? BY_PERMANENT_CRASH : fault < 0 ? BY_ITSELF : BY_FAULT;
      return moveOf(this.steps.of('happening', index, party), by, compute, { when, fault, outcome });
    });
  }

  private outcomeOfInternalEvent(party: number, parts: NodeParts, own: OwnEvent): MoveOutcome | null {
    if (typeof own.what === 'string') return this.outcome(party, afterCrash(parts, own.what === 'stop'), CRASH);
    own.event ??= this.tables.event(own.what);
    const { event } = own;
    return this.tables.row(party, parts.state, event).isIgnored ? null : this.outcome(party, parts, event);
  }

  private ofTimers(party: number, parts: NodeParts): readonly Move[] {
    return parts.timers.flatMap((timer, index) => {
      if (parts.timers[index - 1] === timer || parts.order.some(([, second]) => second === timer)) return [];
      const left = {
        ...parts,
        timers: parts.timers.toSpliced(index, 1),
        order: parts.order.filter(([first]) => first !== timer),
      };
      const fire = (): MoveOutcome => this.outcome(party, left, this.tables.timers.at(timer).event);
      return moveOf(this.steps.of('timer', timer, party), timer, fire);
    });
  }

  private arrivalOf(party: number, node: number, message: number, { arrivals }: NodeMoves): readonly Move[] {
    const { place } = this.tables.messages.at(message);
    if (place >= MAX_LISTED) return this.ofMessages.of(node, message, AS_HEAD, () => this.ofHead(party, node, message));
    while (arrivals.length <= place) arrivals.push(undefined);
    arrivals[place] = this.ofHead(party, node, message);
    return arrivals[place];
  }

  /**
   * Returns the moves of a message that is next on its link. Unless the search is exact, a message that may be repeated stays for ever, and a lost
   * one just never arrives.
   */
  private ofHead(party: number, node: number, message: number): readonly Move[] {
    const { isExact, tables } = this;
    const { order, loses, repeats, redelivers = false } = tables.model.network;
    const { canArrive, isTaken } = this.receptionOf(party, node, message);
    const made = (kind: GenericStep['kind'], change: number): readonly Move[] => [
      this.ofMessage(kind, node, message, change),
    ];
    if (!isExact && repeats && order === 'none') return isTaken ? made('deliver', KEEPS_INBOX) : NO_MOVES;
    const repeatsOnlyEchoes = redelivers || tables.model.time !== undefined;
    return [
      ...(canArrive ? made('deliver', RECEIVES) : []),
      ...(repeats && !repeatsOnlyEchoes && isTaken ? made('repeat', KEEPS_INBOX) : []),
      ...(loses && (isExact || order === 'fifo') ? made('lose', LOSES) : []),
    ];
  }

  private ofEchoes(party: number, node: number, inbox: number): readonly Move[] {
    const { inboxes, tables } = this;
    const { echoes, deliverable: heads } = inboxes.at(party, inbox);
    const ofEcho = (message: number): readonly Move[] => {
      const { canArrive, isTaken } = this.receptionOf(party, node, message);
      if (canArrive) return isTaken ? [this.ofMessage('repeat', node, message, KEEPS_INBOX)] : NO_MOVES;
      /** On a FIFO link, a duplicate that has to wait holds up the messages behind it. */
      const waits = tables.model.network.order === 'fifo' && this.nodes.at(party, node).status === UP;
      return waits ? [this.ofMessage('repeat', node, message, QUEUES_COPY)] : NO_MOVES;
    };
    const isPossible = ({ change, message }: Move): boolean =>
      change !== QUEUES_COPY || !(heads.includes(message) || inboxes.isFull(inbox, message));
    return echoes.flatMap((echo) => this.ofMessages.of(node, echo, AS_ECHO, () => ofEcho(echo))).filter(isPossible);
  }

  private receptionOf(
    party: number,
    node: number,
    message: number,
  ): { readonly canArrive: boolean; readonly isTaken: boolean } {
    const { tables } = this;
    const { status, state } = this.nodes.at(party, node);
    const { event } = tables.messages.at(message);
    const canArrive = status === UP && !tables.defers(party, state, event);
    return { canArrive, isTaken: canArrive && !tables.row(party, state, event).isIgnored };
  }

  private ofMessage(kind: GenericStep['kind'], node: number, message: number, change: number): Move {
    const { from, to, event } = this.tables.messages.at(message);
    this.size++;
    const arrives = change === KEEPS_INBOX || change === RECEIVES;
    const compute = (): MoveOutcome =>
      arrives ? this.outcome(to, this.nodes.at(to, node), event) : withoutReaction(node);
    return moveOf(this.steps.of(kind, message, to), BY_MESSAGE, compute, {
      message,
      change,
      from: change === LOSES ? -1 : from,
    });
  }

  /**
   * Computes a reaction. Timers are started and cancelled at once only up to the first call, since a call may come back to this party and must see
   * them in order.
   */
  private outcome(party: number, parts: NodeParts, event: number): MoveOutcome {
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
      this.tables.timers.at(timer).stacks && !row.restartedTimers.includes(timer)
        ? parts.timers.filter((each) => each === timer).length
        : 0;
    if (row.order.length > 0) {
      const { timers, order } = this.nodes.at(party, node);
      const added = row.order.filter(
        ([first, second]) => timers.includes(first) && timers.includes(second) && beside(second) === 0,
      );
      node = this.nodes.changed(party, node, { order: [...order, ...added] });
    }
    const equalTimers = row.ops.reduce(
      (most, { kind, what }) => (kind === ARM ? Math.max(most, beside(what)) : most),
      0,
    );
    this.hasCalls ||= ops.some(({ kind }) => kind === CALL);
    return { row, node, ops, equalTimers, before: row.torn.length > 0 ? parts : undefined };
  }
}
