/**
 * Names an attempt, which is one interruption of a call at one pause point, as in `held.connection-cut.3fa2c1`. The name is the same in every run, for as long
 * as the call takes that step. A rerun or the user can select the attempt by its name, and the case then leaves out all others.
 */
import { hash } from 'node:crypto';
import type { Hooks } from '../../kit/sink/hooks.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { PausePlace } from './interrupt.ts';
import type { Interruption } from './table.ts';

/** What tells the attempts of one case apart, beside their interruption and their pause point. */
export interface NamedSituation {
  readonly hook: keyof Hooks;
  /** The state in which the call finds its order, or the kind of job. */
  readonly state: string;
  /** The name of the way in which the order is ended, if the case has several. */
  readonly ending?: string;
}

export const ATTEMPT_NAME = /^[a-z-]+\.[a-z-]+\.[0-9a-f]{6}$/;

const withHyphens = (text: string): string => text.replace(/[^a-z]+/g, '-');

/** The digest stands for the step, whose text may be long or secret. Some rows of the table differ only in their reply. */
export function attemptNameOf(situation: NamedSituation, { source, point }: PausePlace, row: Interruption): string {
  const identity = [situation.hook, situation.ending, row.fault?.reply, source.kind, point.label, point.nth];
  const digest = hash('sha256', JSON.stringify(identity)).slice(0, 6);
  return [withHyphens(situation.state), withHyphens(row.name), digest].join('.');
}

/** False if the trial makes only one attempt, and that is in another state. */
export const hasAttemptsIn = ({ runSetup: { onlyAttempt } }: HooksTrial, state: string): boolean =>
  onlyAttempt === undefined || onlyAttempt.startsWith(`${withHyphens(state)}.`);
