/**
 * Tests that a condition gives the same answer when symmetric parties change places, which symmetry reduction needs. For example, "worker 1 is done"
 * fails this test. `symmetry-checks.ts` keeps one instance for each condition. A *question* is one input of the condition, and a *renaming* is what a
 * series of swaps makes of it. Each question is answered only once.
 *
 * `questions.image` returns the number of a question after one swap. `condition.compute` calls the user's function without its cache.
 */
import type { CachedCondition, PartyStates } from './conditions.ts';
import type { Questions } from './questions.ts';

/** A condition is tried on all renamings of a state if there are at most this many (5!), and else with each party in each position. */
const MAX_RENAMINGS = 120;

export class RenamedAnswers {
  readonly questions: Questions;
  /** The parties that the condition had read when this instance was made. If it reads more, the caller needs a new instance. */
  readonly read: readonly number[];
  private readonly condition: CachedCondition;
  private readonly swapCount: number;
  /** For each question, its answer, and the number of the last test that has visited it. */
  private readonly answers: (boolean | undefined)[] = [];
  private readonly lastTests: number[] = [];
  /** The questions of which all renamings have been tried. */
  private readonly complete = new Set<number>();
  private tests = 0;

  constructor(condition: CachedCondition, questions: Questions, swapCount: number) {
    this.condition = condition;
    this.questions = questions;
    this.read = condition.read;
    this.swapCount = swapCount;
  }

  /** Returns the index of a swap that changes the answer, for these party states or for a renaming of them. Returns undefined if there is none. */
  swapThatChanges(partyStates: PartyStates, answer: boolean): number | undefined {
    const { answers, lastTests } = this;
    const asked = this.withRoom(this.questions.number(partyStates, this.condition.party));
    if (this.complete.has(asked) && answers[asked] === answer) return undefined;
    const test = ++this.tests;
    answers[asked] = answer;
    lastTests[asked] = test;
    const renamings = [asked];
    for (let next = 0; next < renamings.length && renamings.length <= MAX_RENAMINGS; next++)
      for (let swap = 0; swap < this.swapCount; swap++) {
        const image = this.answeredImage(renamings[next] as number, swap);
        if (answers[image] !== answer) return swap;
        if (lastTests[image] !== test) renamings.push(image);
        lastTests[image] = test;
      }
    if (renamings.length > MAX_RENAMINGS) return this.swapThatChangesInRotation(asked, answer);
    for (const question of renamings) this.complete.add(question);
    return undefined;
  }

  /** Tries only rotations: one round of all swaps moves each party on by one position. */
  private swapThatChangesInRotation(asked: number, answer: boolean): number | undefined {
    let question = asked;
    for (let round = 0; round < this.swapCount; round++)
      for (let swap = 0; swap < this.swapCount; swap++) {
        question = this.answeredImage(question, swap);
        if (this.answers[question] !== answer) return swap;
      }
    return undefined;
  }

  private answeredImage(question: number, swap: number): number {
    const { questions } = this;
    const image = this.withRoom(questions.image(question, swap));
    this.answers[image] ??= this.condition.compute(questions.partyStatesOf(image), questions.partyOf(image));
    return image;
  }

  /** Keeps the lists free of holes, which would make reading them slow. */
  private withRoom(question: number): number {
    while (this.answers.length <= question) {
      this.answers.push(undefined);
      this.lastTests.push(0);
    }
    return question;
  }
}
