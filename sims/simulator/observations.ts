/** Records what happens, for the monitors and the trace. Some observations also keep the run going, or start a bound. */
import { TIMERS } from '../../model/names.ts';
import { T_ABORT, T_CLOSE, T_HOLD, watchBound } from './bounds.ts';
import type { RunState } from './run-state.ts';

const RESERVATION = TIMERS.indexOf('reservation');

/** Observations that show that a run still makes progress. Retries, repeated reads and repeated decisions do not. */
const PROGRESS: ReadonlySet<string> = new Set([
  'prepared',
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

/** What an observation means to the engine itself, as bits. */
const MADE_PROGRESS = 1;
const PROMISED = 2;
const HELD = 4;
const COMMIT_RECORDED = 8;
/** This bit is set for every letter that was looked at, so that 0 stands for a new one. */
const KNOWN = 16;

/** A *letter* is the number of an observation, without its composite, child and time. */
export function observe(run: RunState, plainLetter: number, composite: number, child: number): void {
  const letter = child < run.roster.firstSpecialChild ? plainLetter : aboutSpecialChild(run, plainLetter, child);
  run.observed.keep(run.observations++, letter, composite, child);
  if (run.letterMeanings[letter] !== KNOWN) actOnMeaning(run, letter, composite, child);
  if (run.recorder !== undefined) run.recorder.add(letter, composite, child, run.now, run.cause);
  run.cause = run.observations - 1;
}

/** Observes something about a party. `lettersBySide` has the letter for each kind of party. */
export function observeAbout(run: RunState, party: number, composite: number, lettersBySide: Int32Array): void {
  observe(run, lettersBySide[run.roster.sideOf(party)] as number, composite, run.roster.childOf(party));
}

function aboutSpecialChild({ roster, compiled }: RunState, letter: number, child: number): number {
  if (roster.isOptional[child] === 1) return compiled.aboutOptional(letter);
  return roster.isUnprepared[child] === 1 ? compiled.aboutUnprepared(letter) : letter;
}

function learnMeaning(run: RunState, letter: number): number {
  const body = run.compiled.letters[letter]?.body;
  let meaning = KNOWN;
  if (body !== undefined) {
    const isRepeat = body.type === 'prepared' && body.repeat === true;
    if (PROGRESS.has(body.type) && !isRepeat) meaning |= MADE_PROGRESS;
    if (body.type === 'timer.fired' && body.timer === 'reservation') meaning |= MADE_PROGRESS;
    if (body.type === 'prepared' && body.readOnly !== true) meaning |= PROMISED;
    if (body.type === 'held') meaning |= HELD;
    if (body.type === 'log.effective' && body.value === 'COMMIT') meaning |= COMMIT_RECORDED;
  }
  run.letterMeanings[letter] = meaning;
  return meaning;
}

function actOnMeaning(run: RunState, letter: number, composite: number, child: number): void {
  const meaning = run.letterMeanings[letter] || learnMeaning(run, letter);
  const { timing, roster, now } = run;
  if ((meaning & MADE_PROGRESS) !== 0) run.lastProgressAt = now;
  const instance = roster.firstChild + composite * roster.children + child;
  if ((meaning & PROMISED) !== 0 && roster.isOptional[child] === 0) {
    run.hasPromise[composite] = 1;
    const ttl = timing.durations[(child + 1) * run.timersPerInstance + RESERVATION] as number;
    watchBound(run, T_ABORT, instance, now + ttl + timing.delta + timing.retry);
  }
  if ((meaning & HELD) !== 0) watchBound(run, T_HOLD, instance, now + timing.delta + timing.retry);
  /** CEF-BND-03 assumes a coordinator that follows its rules: a rogue COMMIT may name children that never prepared. */
  if ((meaning & COMMIT_RECORDED) !== 0 && run.compiled.draft.rules.coordinator === 'honest') {
    const healedAt = Math.max(now, timing.heal);
    watchBound(run, T_CLOSE, composite, healedAt + timing.longest + 2 * timing.retry + timing.delta);
  }
}
