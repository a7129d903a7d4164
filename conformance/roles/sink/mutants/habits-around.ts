/**
 * The habits that lie around the built-in sink, from the inside out: its clients and its journal, the acts, the calls,
 * the answers.
 */
import type { CreateTarget } from '../../../process/targets/in-process.ts';
import { withActHabits } from './act-habits.ts';
import { withAnswerHabits } from './answer-habits.ts';
import { withCallHabits } from './call-habits.ts';
import type { Habits } from './habits.ts';
import { withOuterHabits } from './outer-habits.ts';

export const withHabitsAround = (create: CreateTarget, habits: Habits): CreateTarget =>
  withAnswerHabits(withCallHabits(withActHabits(withOuterHabits(create, habits), habits), habits), habits);
