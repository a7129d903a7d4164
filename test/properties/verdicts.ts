/** What one monitor says of a trace that is spelled out, so that a test reads like the rule that it proves. */
import { REFERENCE_SWITCHES, type Switches } from '../../model/composite/switches.ts';
import type { Decision, LogValue } from '../../model/names.ts';
import type { Observation } from '../../model/observation.ts';
import { counterpartOf } from '../../properties/counterpart.ts';
import { CompositeJudge, type JudgedProperty } from '../../properties/judge.ts';
import { monitorSettingsFor, type Property, type TraceSource } from '../../properties/property.ts';
import type { Line } from './traces.ts';

export interface Setting {
  readonly witness?: TraceSource;
  readonly switches?: Partial<Switches>;
  readonly presumedAbort?: boolean;
}

export interface Judged {
  readonly verdict: 'holds' | 'violated' | 'not judged';
  /** How often the situation came up in which the rule can fail. */
  readonly exercised: number;
  /** The lines that would have allowed a verdict. */
  readonly lacks: string;
  /** The places in the trace of the line that completes a violation, and of its other half. */
  readonly at: number | undefined;
  readonly otherHalf: number | undefined;
}

export function judgedBy(property: Property, trace: readonly Observation[], setting: Setting = {}): Judged {
  const { witness, switches, presumedAbort = false } = setting;
  const judgement = { ...monitorSettingsFor({ ...REFERENCE_SWITCHES, ...switches }, witness), presumedAbort };
  const judge = new CompositeJudge([property], judgement);
  for (const observation of trace) judge.observe(observation);
  const { tally, lacks, first } = judge.resultsAtEnd()[0] as JudgedProperty;
  return {
    verdict: tally.violations > 0 ? 'violated' : tally.unjudged > 0 ? 'not judged' : 'holds',
    exercised: tally.exercised,
    lacks: lacks.join('; '),
    at: first?.seq,
    otherHalf: first && counterpartOf(property, first, trace.slice(0, first.seq))?.seq,
  };
}

export const RECORDED: Setting = { witness: 'recorder' };
export const WITHOUT_LOG: Setting = { switches: { profile: 'mitigation_nocdl' } };

export const prepares = (child: string): Line => [child, { type: 'prepared' }];
export const refuses = (child: string): Line => [child, { type: 'rejected', code: 'EF-081', handleUsable: true }];
export const posts = (child: string): Line => [child, { type: 'posted' }];
export const drops = (child: string): Line => [child, { type: 'dropped' }];
export const claimsRelease = (child: string): Line => [child, { type: 'released' }];
export const fires = (party: string, timer = 'reservation', about?: string): Line =>
  about === undefined ? [party, { type: 'timer.fired', timer }] : [party, { type: 'timer.fired', timer }, about];
export const logHolds = (value: Decision): Line => ['log', { type: 'log.effective', value }];
export const isTold = (child: string, value: Decision): Line => [child, { type: 'decision.received', value }];
export const operator = (value: string, about: string): Line => ['hand', { type: 'operator.act', value }, about];

export function reads(party: string, value: LogValue, about?: string): Line {
  const answer = { type: 'log.answered', operation: 'read', outcome: 'value', value } as const;
  return about === undefined ? [party, answer] : [party, answer, about];
}
