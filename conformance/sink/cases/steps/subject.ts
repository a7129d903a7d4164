/**
 * A `CaseSubject` is a child with all that the steps of a case have seen of it. Conditions and messages refer to its *facts* (`FACTS`) by name. For
 * example, the condition `{ effects: [0, 1] }` allows no effect or one, and the message 'it made {effects}' becomes "it made 2 effects".
 */

import type { ChildState } from '../../../../model/names.ts';
import type { IssuedChild } from '../../../harness/simulated/issuer.ts';
import type { ScriptedFault } from '../../../harness/simulated/script.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';

import {
  answerWithCode,
  decisionOrErrorOf,
  numberWithNoun,
  type Response,
  reasonCodeOfResponse,
  type TestContext,
} from '../test-context.ts';
import { type NeedName, whyNeedsAreNotMet } from './needs.ts';

export class CaseSubject {
  readonly context: TestContext;
  child: IssuedChild;
  /** The faults that were set while steps were about this child. */
  readonly faults: ScriptedFault[] = [];
  /** The responses to the child's prepares, commits and aborts, in their order. */
  readonly responses: Response[] = [];
  /** The state that the sink reported when a step last asked for the status. Other requests do not update it. */
  lastSeenState: ChildState | undefined;
  /** How many of the trial's first alerts are too old to count for this child. */
  ignoredAlertCount = 0;

  constructor(context: TestContext, child: IssuedChild) {
    this.context = context;
    this.child = child;
  }

  get lastResponse(): Response {
    const last = this.responses.at(-1);
    if (last === undefined) throw new CouldNotRun('harness', 'a step is about an answer, and there is none yet');
    return last;
  }

  /** The log's entry for the child's composite. */
  get register() {
    return this.context.trial.driver.service.log.register(this.child.compositeId, this.child.compositeDigest);
  }
}

const FACTS = {
  /** The field `decision` of the last response, such as "PREPARED", or why there is none. */
  answer: ({ lastResponse }) => decisionOrErrorOf(lastResponse),
  code: ({ lastResponse }) => reasonCodeOfResponse(lastResponse) ?? 'no code',
  /** `answer` with its code, such as "REJECTED EF-040". */
  response: ({ lastResponse }) => answerWithCode(lastResponse),
  error: ({ lastResponse }) =>
    lastResponse.kind !== 'error' ? 'none' : lastResponse.definite ? 'definite' : 'indefinite',
  state: ({ lastSeenState }) => lastSeenState,
  log: ({ register }) => register.value,
  effects: ({ context, child }) => context.effects(child).length,
  reservations: ({ context, child }) => context.trial.driver.service.provider.openFor(child.handle.handleId).length,
  /** Is false only if the sink is seen to have ended the reservation. */
  isKept: ({ context, child }) => context.keepsReservation(child),
  /** The sink keeps its reservations itself, and not at the provider. */
  hasOwnLedger: ({ context }) => context.trial.capabilities.reservesAt === 'sink',
  ttlMs: ({ child }) => child.ttlMs,
} satisfies Record<string, (subject: CaseSubject) => unknown>;

type Fact = keyof typeof FACTS;
type Pattern = { readonly [F in Fact]?: OneOf<ReturnType<(typeof FACTS)[F]>> };
export type OneOf<T> = T | readonly T[];

export const listOf = <T>(some: OneOf<T>): readonly T[] => [some].flat() as T[];

/** A condition is one of these: facts with their allowed values, the name of a need that the sink must meet, a function, or a list in which all must hold. */
export type SubjectCondition = Pattern | NeedName | ((subject: CaseSubject) => boolean) | readonly SubjectCondition[];

const isPattern = (condition: SubjectCondition): condition is Pattern =>
  typeof condition === 'object' && !Array.isArray(condition);

export function isMet(condition: SubjectCondition, subject: CaseSubject): boolean {
  if (typeof condition === 'function') return condition(subject);
  if (typeof condition === 'string') return whyNeedsAreNotMet(subject.context.trial, [condition]) === null;
  if (Array.isArray(condition)) return condition.every((each) => isMet(each, subject));
  return Object.entries(condition).every(([fact, values]) => listOf(values).includes(FACTS[fact as Fact](subject)));
}

/** A message in which `{fact}` stands for the value of that fact. `{effects}` and `{reservations}` include their noun. */
export type MessageTemplate = string | ((subject: CaseSubject) => string);

export function textOf(template: MessageTemplate, subject: CaseSubject): string {
  if (typeof template === 'function') return template(subject);
  return template.replace(/\{(\w+)\}/g, (_, fact: string) => {
    if (!Object.hasOwn(FACTS, fact)) throw new CouldNotRun('harness', `there is no fact "${fact}": ${template}`);
    const value = FACTS[fact as Fact](subject);
    return fact === 'effects' || fact === 'reservations'
      ? numberWithNoun(Number(value), fact.slice(0, -1))
      : String(value);
  });
}

/** Appends to a message the responses or the states that the condition allows, as in "…; expected PREPARED or HOLD". */
export function withExpected(message: string, condition: SubjectCondition): string {
  if (!isPattern(condition)) return message;
  const { answer = [], state = [] } = condition;
  const allowed = [answer, state].filter((each) => each.length > 0).map((each) => listOf(each).join(' or '));
  return allowed.length === 0 ? message : `${message}; expected ${allowed.join(' and ')}`;
}
