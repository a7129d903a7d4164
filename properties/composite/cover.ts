/**
 * COVER: a receipt may call a split composite CONTAINED only if the damage is over. Every post must have been reversed
 * in full, and no other required child may still be able to post (AMB-32).
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';
import { countPostOnly, countRequired } from './listed-children.ts';

/** The numbers count required children. */
interface GlobalState {
  /** This is null until the trace has listed the children. */
  readonly required: number | null;
  /** This counts the children whose post is still applied, fully or in part. */
  readonly applied: number;
  /** This counts the children whose post has been reversed in full. */
  readonly reversed: number;
  /** This counts the children that have not posted, and never can. */
  readonly unable: number;
  /** This counts the post-only children that have not been tried yet. They cannot prepare, and so post after all others. */
  readonly untried: number;
  readonly isAborted: boolean;
  /** The trace shows every effect: one of our engines has issued the composite, or a recorded trace shows a post. */
  readonly showsEffects: boolean;
}

interface Child {
  readonly phase: 'may post' | 'applied' | 'reversed' | 'unable';
  readonly reversedPercent: number;
}

function isContained({ required, applied, reversed, unable, untried, isAborted }: GlobalState): boolean {
  /** The post-only children are no longer tried once another child cannot post (CEF-PRE-14), or after ABORT. */
  const givenUp = unable > 0 || isAborted ? untried : 0;
  const canNoChildPost = required !== null && applied + reversed + unable + givenUp === required;
  return canNoChildPost && applied === 0 && reversed > 0;
}

export const COVER = defineProperty<GlobalState, Child>({
  id: 'COVER',
  rule: 'CONTAINED is declared only when each posted child has an effective compensation and no other one can post any more.',
  clauses: ['CEF-THM-18', 'CEF-CMP-06', 'CEF-CMP-01', 'AMB-32'],
  assumptions: [],
  kind: 'safety',
  scope: 'required',
  occasion: 'two effects',
  exercisedWhen: 'a CONTAINED receipt is issued',
  observes: [
    'composite.issued',
    'prepared',
    'posted',
    'dropped',
    'cannot.post',
    'rejected',
    'tombstone',
    'compensation.posted',
    'log.effective',
    'receipt',
  ],
  monitor: ({ witness: traceSource }) => ({
    whole: { required: null, applied: 0, reversed: 0, unable: 0, untried: 0, isAborted: false, showsEffects: false },
    child: { phase: 'may post', reversedPercent: 0 },
    step(whole, child, observation, membership) {
      if (observation.type === 'composite.issued') {
        const required = countRequired(observation);
        const untried = countPostOnly(observation);
        const showsEffects = traceSource !== 'recorder' && observation.role === 'engine';
        return { whole: { ...whole, required, untried, showsEffects }, child };
      }
      if (observation.type === 'receipt') {
        if (observation.state !== 'CONTAINED') return { whole, child };
        const seemsFalse = !isContained(whole);
        return {
          whole,
          child,
          exercised: true,
          violated: seemsFalse && whole.showsEffects,
          unjudged: seemsFalse && !whole.showsEffects,
          lacks: '"compensation.posted" of each child that had posted, and "cannot.post" of the others',
        };
      }
      if (observation.type === 'log.effective')
        return { whole: { ...whole, isAborted: observation.value === 'ABORT' }, child };
      /** After a promise, or after a refusal that leaves the handle usable, the child may still post. */
      if (observation.type === 'prepared' && observation.readOnly !== true) return { whole, child };
      if (observation.type === 'rejected' && observation.handleUsable) return { whole, child };

      const after = childAfter(child, observation);
      const changeIn = (phase: Child['phase']) => Number(after.phase === phase) - Number(child.phase === phase);
      const triesPostOnlyChild = membership === 'unprepared' && child.phase === 'may post';
      return {
        whole: {
          ...whole,
          showsEffects: whole.showsEffects || (traceSource === 'recorder' && observation.type === 'posted'),
          applied: whole.applied + changeIn('applied'),
          reversed: whole.reversed + changeIn('reversed'),
          unable: whole.unable + changeIn('unable'),
          untried: whole.untried - Number(triesPostOnlyChild),
        },
        child: after,
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'posted',
});

function childAfter(child: Child, observation: Observation): Child {
  switch (observation.type) {
    case 'posted':
      return child.phase === 'reversed' ? child : { ...child, phase: 'applied' };
    case 'compensation.posted': {
      if (child.phase !== 'applied') return child;
      const reversedPercent = child.reversedPercent + (observation.percent ?? 100);
      return reversedPercent >= 100 ? { phase: 'reversed', reversedPercent: 100 } : { ...child, reversedPercent };
    }
    /** What is left rules a post out: a drop, a final refusal, a tombstone, `cannot.post`, or a read-only vote. */
    default:
      return child.phase === 'may post' ? { ...child, phase: 'unable' } : child;
  }
}
