/** The built-in orchestrator: `reference`, and the same with a habit that is wrong. */
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { CreateTarget } from '../../process/targets/in-process.ts';
import { isOrchestratorHabit, ORCHESTRATOR_HABITS, withHabits } from './mutants/ways.ts';
import { referenceOrchestrator } from './reference/reference-orchestrator.ts';

export function builtinOrchestrator(name: string): Parsed<CreateTarget> {
  const [base, ...habits] = name.split('+');
  if (base !== 'reference') return refused('', `there is no built-in orchestrator "${base}"`, 'use builtin:reference');
  const unknown = habits.find((habit) => !isOrchestratorHabit(habit));
  if (unknown !== undefined)
    return refused(
      '',
      `the built-in orchestrator has no habit "${unknown}"`,
      `it has: ${ORCHESTRATOR_HABITS.join(', ')}`,
    );
  return parsed(referenceOrchestrator(withHabits(habits.filter(isOrchestratorHabit))));
}
