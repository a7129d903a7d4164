/** A `Subject` is a child with all that the steps have seen of it. Conditions and messages refer to its *facts* by name. */

import type { ChildState } from '../../../../model/names.ts';
import type { IssuedChild } from '../../../harness/simulated/issuer.ts';
import type { ScriptedFault } from '../../../harness/simulated/script.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';

import { answerOf, answerWithCode, codeOf, count, type Response, type TestContext } from '../test-context.ts';
import { type NeedName, whyNotMet } from './needs.ts';

export class Subject {
  readonly context: TestContext;
  child: IssuedChild;
  /** The faults that were set while steps were about this child. */
  readonly faults: ScriptedFault[] = [];
  /** The responses to its prepares, commits and aborts, in their order. */
  readonly responses: Response[] = [];
  /** The state that the sink reported when a step last asked for the status. Other requests do not update it. */
  lastSeenState: ChildState | undefined;
  /** How many alerts are too old to count for it. */
  oldAlerts = 0;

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
  answer: ({ lastResponse }) => answerOf(lastResponse),
  code: ({ lastResponse }) => codeOf(lastResponse) ?? 'no code',
  /** `answer` with its code, such as "REJECTED EF-040". */
  response: ({ lastResponse }) => answerWithCode(lastResponse),
  error: ({ lastResponse }) =>
    lastResponse.kind !== 'error' ? 'none' : lastResponse.definite ? 'definite' : 'indefinite',
  state: ({ lastSeenState }) => lastSeenState,
  log: ({ register }) => register.value,
  effects: ({ context, child }) => context.effects(child).length,
  reservations: ({ context, child }) => context.trial.driver.service.provider.openFor(child.handle.handleId).length,
  isKept: ({ context, child }) => context.keepsReservation(child),
  hasOwnLedger: ({ context }) => context.trial.capabilities.reservesAt === 'sink',
  ttlMs: ({ child }) => child.ttlMs,
} satisfies Record<string, (subject: Subject) => unknown>;

type Fact = keyof typeof FACTS;
type Pattern = { readonly [F in Fact]?: OneOf<ReturnType<(typeof FACTS)[F]>> };
export type OneOf<T> = T | readonly T[];

export const listOf = <T>(some: OneOf<T>): readonly T[] => [some].flat() as T[];

/** Facts with the values that they may have, a need that the sink meets, a function, or a list of which all hold. */
export type Condition = Pattern | NeedName | ((subject: Subject) => boolean) | readonly Condition[];

const isPattern = (condition: Condition): condition is Pattern =>
  typeof condition === 'object' && !Array.isArray(condition);

export function isMet(condition: Condition, subject: Subject): boolean {
  if (typeof condition === 'function') return condition(subject);
  if (typeof condition === 'string') return whyNotMet(subject.context.trial, [condition]) === null;
  if (Array.isArray(condition)) return condition.every((each) => isMet(each, subject));
  return Object.entries(condition).every(([fact, values]) => listOf(values).includes(FACTS[fact as Fact](subject)));
}

/** A text in which `{fact}` stands for the value of that fact. `{effects}` and `{reservations}` bring their noun. */
export type Sentence = string | ((subject: Subject) => string);

export function textOf(sentence: Sentence, subject: Subject): string {
  if (typeof sentence === 'function') return sentence(subject);
  return sentence.replace(/\{(\w+)\}/g, (_, fact: string) => {
    if (!Object.hasOwn(FACTS, fact)) throw new CouldNotRun('harness', `there is no fact "${fact}": ${sentence}`);
    const value = FACTS[fact as Fact](subject);
    return fact === 'effects' || fact === 'reservations' ? count(Number(value), fact.slice(0, -1)) : String(value);
  });
}

/** Puts the responses or the states that the condition allows beside what was seen. */
export function withExpected(seen: string, condition: Condition): string {
  if (!isPattern(condition)) return seen;
  const { answer = [], state = [] } = condition;
  const allowed = [answer, state].filter((each) => each.length > 0).map((each) => listOf(each).join(' or '));
  return allowed.length === 0 ? seen : `${seen}; expected ${allowed.join(' and ')}`;
}
