/** Words for model-written sagas. Steps: `pay`, then `ship`, which builds on it. K the orchestrator. */
import type { SagaEnd } from '../../../model/saga/observations.ts';
import type { SagaPropertyName } from '../../../model/saga/property-names.ts';
import type { Lines } from '../field-words.ts';

export interface SagaCase {
  /** Of the table of mutations, or of the field failures. */
  readonly id: string;
  /** Public reports of it, where it was seen in the field. */
  readonly source?: string;
  readonly what: string;
  readonly breaks: readonly SagaPropertyName[];
  readonly lines: Lines;
  /** Correct orchestrators in the same situation; none where the case is itself correct. */
  readonly twins: readonly Lines[];
}

export const starts: Lines = [
  ['K', { type: 'saga.started', steps: [{ step: 'pay' }, { step: 'ship', after: ['pay'] }] }],
];
export const startsOne: Lines = [['K', { type: 'saga.started', steps: [{ step: 'pay' }] }]];
export const intends = (step: string): Lines => [['K', { type: 'journal.appended', entry: 'intent' }, step]];
export const books = (step: string, entry: 'committed' | 'failed' | 'unknown' | 'compensated'): Lines => [
  ['K', { type: 'journal.appended', entry }, step],
];
export const calls = (step: string, key = `${step}-1`): Lines => [['K', { type: 'step.called', key }, step]];
export const commits = (step: string): Lines => [['Sink', { type: 'step.committed' }, step]];
export const answers = (step: string, outcome: 'ok' | 'failed'): Lines => [
  ['Sink', { type: 'step.answered', outcome }, step],
];
export const timesOut = (step: string): Lines => [['K', { type: 'step.timed.out' }, step]];
export const resolves = (step: string, status: 'committed' | 'absent' | 'unknown'): Lines => [
  ['K', { type: 'step.resolved', status }, step],
];
export const callsInverse = (step: string, key = `undo-${step}`): Lines => [
  ['K', { type: 'inverse.called', key }, step],
];
export const inverts = (step: string, key?: string): Lines => [...intends(step), ...callsInverse(step, key)];
export const reverses = (step: string): Lines => [['Sink', { type: 'inverse.committed' }, step]];
export const answersInverse = (step: string, outcome: 'ok' | 'failed'): Lines => [
  ['Sink', { type: 'inverse.answered', outcome }, step],
];
export const reconciles = (holds = true): Lines => [['K', { type: 'saga.reconciled', holds }]];
export const escalates: Lines = [['K', { type: 'saga.escalated' }]];
export const closes = (state: SagaEnd): Lines => [['K', { type: 'saga.closed', state }]];
export const quiet: Lines = [['engine', { type: 'saga.ended', quiet: true }]];
export const restarts: Lines = [
  ['K', { type: 'crashed' }],
  ['K', { type: 'restarted' }],
];

/** Intended, called, carried out, answered and booked. */
export const does = (step: string): Lines => [
  ...intends(step),
  ...calls(step),
  ...commits(step),
  ...answers(step, 'ok'),
  ...books(step, 'committed'),
];
export const undoes = (step: string): Lines => [
  ...inverts(step),
  ...reverses(step),
  ...answersInverse(step, 'ok'),
  ...books(step, 'compensated'),
];
/** A call that the provider carries out, and whose answer is lost. */
export const isUnheard = (step: string): Lines => [
  ...intends(step),
  ...calls(step),
  ...commits(step),
  ...timesOut(step),
];
/** What cannot be done any more is said so, and nothing of it happened. */
export const fails = (step: string): Lines => [...intends(step), ...calls(step), ...answers(step, 'failed')];
export const endsCompensated: Lines = [...reconciles(), ...closes('compensated'), ...quiet];
