/**
 * Habits that change what the built-in sink says, and not what it does: states, codes and receipts that are not true.
 */
import { actDigest } from '../../../../model/composite/digest.ts';
import type { CreateTarget } from '../../../process/targets/in-process.ts';
import { keyOf } from '../reference/sink-journal.ts';
import type { Habit, Habits } from './habits.ts';

const OF_ANSWERS: readonly Habit[] = [
  'saysEffectuatedInItsStatus',
  'saysEffectuatedToAnAbort',
  'givesReceiptsOfEffectsTooSoon',
  'saysEf048InEveryState',
  'givesReceiptsOfItsLastPromise',
  'givesReceiptsOfWhatIsStaged',
];

interface Answer {
  readonly decision?: string;
  readonly state?: string;
  readonly receipt?: object;
}

interface Asked {
  readonly compositeId: string;
  readonly childId: string;
  readonly act?: object;
}

/** The sink as it is if it has none of them. */
export function withAnswerHabits(create: CreateTarget, habits: Habits): CreateTarget {
  if (!OF_ANSWERS.some((habit) => habits[habit])) return create;
  return async (host) => {
    const sink = await create(host);
    const staged = new Map<string, string>();
    let lastPromise: object | undefined;
    return {
      close: () => sink.close?.(),
      handle: async (method, given) => {
        const asked = given as Asked;
        const answer: Answer = await sink.handle(method, given);
        if (method === 'sink.stage') staged.set(keyOf(asked), actDigest((asked.act ?? {}) as never));
        if (answer.decision === 'PREPARED') lastPromise = answer.receipt;
        return changed(method, answer, habits, lastPromise, staged.get(keyOf(asked)));
      },
    };
  };
}

function changed(
  method: string,
  answer: Answer,
  habits: Habits,
  lastPromise: object | undefined,
  staged: string | undefined,
): object {
  const { decision, state, receipt } = answer;
  if (method === 'sink.status') {
    if (habits.saysEffectuatedInItsStatus && state === 'POSTING') return { ...answer, state: 'EFFECTUATED' };
    return habits.saysEf048InEveryState ? { ...answer, reasonCode: 'EF-048' } : answer;
  }
  if (receipt === undefined) return answer;
  if (habits.givesReceiptsOfWhatIsStaged && staged !== undefined)
    return { ...answer, receipt: { ...receipt, actDigest: staged } };
  if (habits.givesReceiptsOfItsLastPromise && lastPromise !== undefined)
    return { ...answer, receipt: { ...lastPromise, decision } };
  if (decision !== 'POSTING') return answer;
  if (method === 'sink.abort' && habits.saysEffectuatedToAnAbort) return { ...answer, decision: 'EFFECTUATED' };
  return habits.givesReceiptsOfEffectsTooSoon
    ? { ...answer, receipt: { ...receipt, decision: 'EFFECTUATED' } }
    : answer;
}
