/**
 * Tests that a condition has the same answer when symmetric parties change places. The answer to each question is computed once,
 * however many others it is a renaming of.
 */
import type { CachedCondition, Standings } from './conditions.ts';
import type { Questions } from './questions.ts';

/** A condition is tried on all renamings of a state if they are at most so many, and else with each party in each place. */
const MAX_RENAMINGS = 120;

export class RenamedAnswers {
  readonly questions: Questions;
  /** The parties that the condition had read when this was made. */
  readonly read: readonly number[];
  private readonly condition: CachedCondition;
  private readonly swapCount: number;
  /** By question: its answer, and the last test that has come upon it. */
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

  /** The place of a swap that changes the answer, for these standings or for a renaming of them. */
  swapThatChanges(standings: Standings, answer: boolean): number | undefined {
    const { answers, lastTests } = this;
    const asked = this.withRoom(this.questions.number(standings, this.condition.party));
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

  /** One round of all swaps moves each party on by one place. */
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
    this.answers[image] ??= this.condition.compute(questions.standingsOf(image), questions.partyOf(image));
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
