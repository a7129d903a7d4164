/**
 * Lists which functions may explain a broken rule, if `diagnose.ts` has found no wrong action. What these *explainers* look for is not wrong in every
 * history. So each is asked only after a rule has failed that its finding can break. `finality explain ID` prints the text of a rule.
 */
import type { Reason } from '../../../properties/results/reasons/index.ts';
import type { Rule } from '../contract/rules.ts';
import { secondEffect, wrongWrite } from './calls.ts';
import type { ChildHistory } from './child-history.ts';
import type { SinkExchange } from './exchange.ts';
import { missingAlert, missingLogAccess, missingPost, missingRelease } from './missing-actions.ts';
import { badHandle, readTooEarly } from './promises.ts';
import { refusedPrepare } from './refusals.ts';
import { openPostDenied, refusedMessage } from './states.ts';

/** Gets the whole history of a child, and the last response (for DUP, also the last post) about that child. */
type Explainer = (history: ChildHistory, last: SinkExchange) => Reason | undefined;
/** Beside clauses, two properties have explainers: DUP (no second effect), and I3 (no promise without its grounds). */
type Rules = readonly (Rule | 'DUP' | 'I3')[];

/** The rules that fail if the sink does not post, release or ask the log in time. */
// biome-ignore format: one topic a line
const PROGRESS_RULES: Rules = [
  // The reservation timer, and the bound on how long a reservation is kept.
  'CEF-TIM-01', 'CEF-TIM-02', 'CEF-TIM-03', 'CEF-TIM-04', 'CEF-TIM-05', 'CEF-TIM-06', 'CEF-TIM-07', 'CEF-TIM-09', 'CEF-BND-01',
  // HOLD.
  'CEF-HLD-01', 'CEF-HLD-03', 'CEF-HLD-05', 'CEF-HLD-06',
  // Other clauses whose cases wait for a child to end.
  'CEF-PRE-08', 'CEF-PRE-10', 'CEF-PRE-14', 'CEF-PRE-19', 'CEF-DIG-15', 'CEF-DIG-16', 'CEF-THM-A4', 'CEF-THM-I2',
];

/** The rules that fail if the sink refuses a prepare wrongly. */
// biome-ignore format: one topic a line
const REFUSAL_RULES: Rules = [
  'CEF-PRE-01', 'CEF-PRE-03', 'CEF-PRE-05', 'CEF-PRE-07', 'CEF-PRE-08', 'CEF-PRE-19', 'CEF-PRE-20', 'CEF-DIG-08',
  'CONTRACT-CAPABILITIES', 'CONTRACT-PREPARE', 'CONTRACT-ERRORS',
];

/** The explainers of a rule are asked in this order, and the first reason is taken. */
const EXPLAINERS: readonly (readonly [explainer: Explainer, rules: Rules])[] = [
  [secondEffect, ['DUP', 'CONTRACT-KEYS', 'CEF-DIG-23']],
  [readTooEarly, ['CEF-THM-I3', 'I3']],
  [badHandle, ['CEF-PRE-01', 'CEF-PRE-03', 'CEF-PRE-05']],
  [wrongWrite, ['CEF-PRE-05', 'CEF-PRE-08', 'CEF-PRE-09', 'CEF-BND-01', 'CEF-TIM-01', 'CEF-TIM-04']],
  [refusedPrepare, REFUSAL_RULES],
  [refusedMessage, ['CEF-PRE-08', 'CEF-PRE-10', 'CEF-TIM-02', 'CEF-DIG-23', 'CONTRACT-STATES']],
  [openPostDenied, ['CONTRACT-ERRORS']],
  [missingPost, PROGRESS_RULES],
  [missingAlert, ['CEF-HLD-05', 'CEF-HLD-07', 'CEF-THM-A4']],
  [missingLogAccess, PROGRESS_RULES],
  [missingRelease, [...PROGRESS_RULES, 'CEF-PRE-05', 'CEF-PRE-07']],
];

export const explainersOf = (rule: string): readonly Explainer[] =>
  EXPLAINERS.filter(([, rules]) => rules.some((each) => each === rule)).map(([explainer]) => explainer);
