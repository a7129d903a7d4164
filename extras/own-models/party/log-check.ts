/**
 * Compares recorded logs with the machines of a system, line by line, for `finality check`. A line has one request to a party and the party's
 * response. Each party is followed by its own `Comparison`, and `joint/` checks the collected histories together afterwards. A missing or unreadable
 * line is a *gap*: that party is not followed until it starts anew.
 */

import type * as z from 'zod';
import type { JsonLine } from '../../../model/files/json-lines.ts';
import type { RoleDefinition, SystemDefinition } from '../../../model/system/definition.ts';
import { SystemRefused } from '../../../model/system/model.ts';
import { type ComparedStep, Comparison } from './comparison.ts';
import { Histories, type LogPosition, logPositionText, type PartyHistory } from './joint/histories.ts';
import { comparedText, fromJsonForm } from './json-form.ts';
import { PartyMachine, type Seat } from './model-party.ts';
import { EVENT_METHODS, logLineSchema, type PartyIdentity, type PartyRequest } from './wire.ts';

type Line = z.infer<typeof logLineSchema>;

export interface LoggedStep extends ComparedStep, LogPosition {}

export interface LogFailure {
  readonly party: string;
  /** The party's last steps, up to the one that differs. */
  readonly steps: readonly LoggedStep[];
}

interface Followed {
  readonly machine: PartyMachine;
  readonly comparison: Comparison;
  readonly recent: LoggedStep[];
  history?: PartyHistory | undefined;
  seq: number;
}

const RECENT_STEPS = 10;
/** Real data hardly ever repeats a state, so the machines empty their caches after this many lines. */
const REMEMBERED_LINES = 100;

export class LogCheck {
  /** The number of lines in all files, up to the one on which the last record began. */
  lines = 0;
  /** The number of lines that were compared with the model. */
  comparedLines = 0;
  /** The number of lines that were records of an event, whether or not they could be compared. */
  records = 0;
  failure: LogFailure | undefined;
  /** The first reason why some lines were not compared. */
  whyLinesWereSkipped: string | undefined;
  /** For each role, the fields that some of its parties did not report. */
  readonly unreportedFields = new Map<string, Set<string>>();
  /** Reported fields that the model does not have. */
  readonly unknown = new Set<string>();
  readonly parties = new Set<string>();
  /** How often a party that was running has logged `party.start` again, which forgets its durable data. */
  freshStarts = 0;
  readonly histories = new Histories();
  readonly system: SystemDefinition;
  private place: LogPosition = { file: undefined, line: 0 };
  /** The parties by the field `party` of their lines. The empty key is the current file's unnamed party. A party whose state is not known is absent. */
  private readonly followed = new Map<string, Followed>();
  private readonly machines = new Map<string, PartyMachine>();
  private readonly machinesInUse = new Set<PartyMachine>();
  /** The ids of the parties that have started in this file, in lines without `party`. */
  private readonly unnamed = new Set<string>();

  constructor(system: SystemDefinition) {
    this.system = system;
  }

  /** Must be called before each of several files. A party's lines may go on in a later file if they name the party. */
  beginFile(file: string): void {
    this.place = { file, line: 0 };
    this.followed.delete('');
    this.unnamed.clear();
  }

  /** Reads one line. It does nothing after the first difference. */
  read(given: JsonLine): void {
    if (this.failure !== undefined) return;
    this.lines += given.line - this.place.line;
    this.place = { ...this.place, line: given.line };
    const line = given.ok ? recordIn(given.value) : `it cannot be read: ${given.problem.reason}`;
    /** It is not known whose line this was. That shows later, as a skipped `seq` of its party. */
    if (typeof line === 'string') this.noteGap(line);
    else this.follow(line);
  }

  private follow(line: Line): void {
    this.records++;
    const key = line.party ?? '';
    try {
      const whyNot = this.checkLine(key, line);
      if (whyNot !== undefined) this.stopFollowing(key, whyNot);
    } catch (error) {
      if (!(error instanceof SystemRefused)) throw error;
      this.stopFollowing(key, `the model cannot take it: ${error.message}`);
    }
    if (this.records % REMEMBERED_LINES === 0) this.clearCaches();
  }

  private clearCaches(): void {
    for (const machine of this.machinesInUse) machine.forget();
    this.machinesInUse.clear();
    if (this.machines.size > REMEMBERED_LINES) this.machines.clear();
  }

  /** Compares one line with the model. Returns why that is impossible, if it is. */
  private checkLine(key: string, { seq, method, params, result }: Line): string | undefined {
    const request = { method, params } as PartyRequest;
    if (request.method === 'party.start') {
      if (key === '' && this.unnamed.add(request.params.id).size > 1)
        return `the lines of ${[...this.unnamed].slice(0, 2).join(' and ')} cannot be told apart: give each line a "party"`;
      const begun = this.begin(request.params, seq);
      if (typeof begun === 'string') return begun;
      this.noteEndOf(this.followed.get(key), seq);
      this.followed.set(key, begun);
    }
    const party = this.followed.get(key);
    if (party === undefined) return 'no party.start comes before it, so the state of the party is not known';
    if (seq !== party.seq + 1) return outOfSequence(seq, party.seq);
    const { seat } = party.machine;
    if (request.method === 'party.restart' && comparedText(seatOf(request.params)) !== comparedText(seat))
      return 'the party restarts with another id, input or list of parties than it has started with';
    party.seq = seq;
    this.machinesInUse.add(party.machine);
    const step = this.compared(party, request, result);
    if (party.recent.push({ ...step, ...this.place }) > RECENT_STEPS) party.recent.shift();
    this.comparedLines++;
    for (const field of party.comparison.state.unreported) this.unreportedFields.get(seat.role)?.add(field);
    for (const field of party.comparison.state.unknown) this.unknown.add(field);
    if (step.differences.length > 0) this.failure = { party: seat.id, steps: party.recent };
    return undefined;
  }

  /** A party that starts anew may count `seq` from the beginning again. If it counts on, it must not skip a number. */
  private noteEndOf(earlier: Followed | undefined, seq: number): void {
    if (earlier === undefined) return;
    this.freshStarts++;
    if (seq > earlier.seq + 1) this.noteGap(outOfSequence(seq, earlier.seq));
  }

  private compared(party: Followed, request: PartyRequest, result: Line['result']): ComparedStep {
    const { comparison, machine } = party;
    const stimulus = comparison.stimulusOf(request);
    if (stimulus !== undefined)
      return comparison.take(stimulus, result, (expected) => {
        if (stimulus.kind === 'start') party.history = this.histories.begin(machine.seat);
        if (party.history !== undefined) this.histories.add(party.history, this.place, stimulus, expected);
      });
    return comparison.takeCancelled(
      request.method === 'party.timer' ? 'timer' : 'promise',
      String(request.params.id),
      result,
    );
  }

  /** Begins to follow a party, or returns why not. The log gives the other parties and the input, so their numbers may differ from the model's. */
  private begin(identity: PartyIdentity, seq: number): Followed | string {
    const { id, role, index, parties } = identity;
    const { roles, network } = this.system;
    const definition = Object.hasOwn(roles, role) ? (roles[role] as RoleDefinition) : undefined;
    if (definition === undefined) return `the system has no role "${role}"`;
    const isListed = id === role ? index === 0 : id === `${role} ${index + 1}` && parties[role]?.[index] === id;
    if (!isListed) return `"${id}" is not the id of party ${index} of ${role} among its parties`;
    const key = JSON.stringify(identity);
    const machine = this.machines.get(key) ?? new PartyMachine(definition, seatOf(identity));
    this.machines.set(key, machine);
    this.parties.add(id);
    if (!this.unreportedFields.has(role)) this.unreportedFields.set(role, new Set());
    const comparison = new Comparison(machine, { definition, isFifo: network?.order === 'fifo', fields: [] });
    return { machine, comparison, recent: [], seq: seq - 1 };
  }

  private stopFollowing(key: string, why: string): void {
    const history = this.followed.get(key)?.history;
    if (history !== undefined)
      history.whyTruncated ??= `the log of ${history.seat.id} has a gap at ${logPositionText(this.place)}`;
    this.followed.delete(key);
    this.noteGap(why);
  }

  private noteGap(why: string): void {
    this.whyLinesWereSkipped ??= `${logPositionText(this.place)}: ${why}`;
  }
}

const seatOf = ({ id, role, index, input, parties }: PartyIdentity): Seat => ({
  id,
  role,
  index,
  input: fromJsonForm(input),
  parties,
});

const outOfSequence = (seq: number, before: number): string =>
  `its seq is ${seq} after ${before}, so lines are missing or out of order`;

/** Returns the record, or why the line is none. */
function recordIn(json: unknown): Line | string {
  const line = logLineSchema.safeParse(json);
  if (!line.success) return problemIn(line.error, []);
  const params = EVENT_METHODS[line.data.method].params.safeParse(line.data.params);
  return params.success ? line.data : problemIn(params.error, ['params']);
}

const problemIn = ({ issues: [issue] }: z.ZodError, within: readonly string[]): string =>
  `it is no record of an event at "${[...within, ...(issue?.path ?? [])].join('.')}": ${issue?.message}`;
