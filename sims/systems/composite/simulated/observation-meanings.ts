/**
 * Some observations matter to the simulator itself. One that shows progress keeps the run from ending, and some start a time bound. This file
 * computes those two facts once for each observation id, so that a run need not inspect its observations.
 */
import type { ObservationBody } from '../../../../model/observation.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { TimeBoundName } from './parties.ts';

/**
 * These observations show that a run still makes progress. Retries, repeated reads and repeated decisions do not.
 * With a `tombstone`, a child rules out a prepare that has not come. A `dropped` reservation has ended without a post.
 * A coordinator has `declared` a state if it has not asked the log, and `log.effective` is a change of the log's value.
 */
const PROGRESS: ReadonlySet<string> = new Set([
  'rejected',
  'tombstone',
  'vote.received',
  'log.effective',
  'posted',
  'released',
  'dropped',
  'cannot.post',
  'posting',
  'revoked',
  'operator.act',
  'effect.changed',
  'compensation.issued',
  'compensation.posted',
  'receipt',
  'declared',
  'crashed',
  'restarted',
  'log.down',
  'log.up',
]);

interface Meaning {
  readonly isProgress: boolean;
  readonly startsBound: TimeBoundName | undefined;
}

function isProgress(body: ObservationBody): boolean {
  if (body.type === 'prepared') return body.repeat !== true;
  return body.type === 'timer.fired' ? body.timer === 'reservation' : PROGRESS.has(body.type);
}

/**
 * A promise must end in time (`T_abort`), unless the child has nothing to post (`readOnly`). After a COMMIT, all
 * children must post in time (`T_close`). A child in HOLD must leave it soon after it reaches the log (`T_hold`).
 */
function boundStartedBy(body: ObservationBody): TimeBoundName | undefined {
  if (body.type === 'prepared' && body.readOnly !== true) return 'T_abort';
  if (body.type === 'log.effective' && body.value === 'COMMIT') return 'T_close';
  return body.type === 'held' ? 'T_hold' : undefined;
}

/** A draft gives out new observation ids while runs are made, so this class computes their meanings when they are first needed. */
export class ProgressAndBoundLookup {
  private readonly abstractObservations: CompiledDraft['abstractObservations'];
  private readonly known: Meaning[] = [];

  constructor(compiled: CompiledDraft) {
    this.abstractObservations = compiled.abstractObservations;
  }

  of(id: number): Meaning {
    if (id >= this.known.length) this.addNewMeanings();
    return this.known[id] as Meaning;
  }

  private addNewMeanings(): void {
    for (const { body } of this.abstractObservations.slice(this.known.length))
      this.known.push({ isProgress: isProgress(body), startsBound: boundStartedBy(body) });
  }
}

const byDraft = new WeakMap<CompiledDraft, ProgressAndBoundLookup>();

export function progressAndBoundLookupOf(compiled: CompiledDraft): ProgressAndBoundLookup {
  return byDraft.getOrInsertComputed(compiled, () => new ProgressAndBoundLookup(compiled));
}
