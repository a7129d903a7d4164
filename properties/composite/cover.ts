/** COVER: CONTAINED covers every effect, and no further effect is possible (AMB-32). */
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';

interface Whole {
  readonly required: number | null;
  readonly posted: number;
  readonly covered: number;
  /** Children that can never post. */
  readonly unable: number;
  /** Children that are attempted last and have not been attempted yet. */
  readonly untried: number;
  /** The composite is aborted, so these children are not attempted any more. */
  readonly aborted: boolean;
  /**
   * The trace shows every effect: an engine has issued the composite, or a recorded trace has shown at least one
   * effect.
   */
  readonly complete: boolean;
}

interface Child {
  readonly end: 'fresh' | 'posted' | 'covered' | 'unable';
  /** How much of the child's effect has been reversed, in percent. */
  readonly reversed: number;
}

const NEW: Child = { end: 'fresh', reversed: 0 };

const count = ({ end }: Child, wanted: Child['end']): number => (end === wanted ? 1 : 0);

export const COVER = defineProperty<Whole, Child>({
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
  monitor: ({ witness }) => ({
    whole: { required: null, posted: 0, covered: 0, unable: 0, untried: 0, aborted: false, complete: false },
    child: NEW,
    step(whole, child, observation, standing) {
      if (observation.type === 'composite.issued') {
        const ofR = observation.children.filter((each) => each.required);
        const untried = ofR.filter((each) => each.unprepared === true).length;
        return {
          whole: {
            ...whole,
            required: ofR.length,
            untried,
            complete: witness !== 'recorder' && observation.role === 'engine',
          },
          child,
        };
      }
      if (observation.type === 'receipt') {
        if (observation.state !== 'CONTAINED') return { whole, child };
        const { required, posted, covered, unable, untried, aborted, complete } = whole;
        /**
         * Children that are attempted last are given up once another child cannot post (CEF-PRE-14), or after ABORT.
         */
        const givenUp = unable > 0 || aborted ? untried : 0;
        const closed = required !== null && posted + covered + unable + givenUp === required;
        const violated = posted > 0 || !closed || covered === 0;
        return {
          whole,
          child,
          exercised: true,
          violated: violated && complete,
          unjudged: violated && !complete,
          lacks: '"compensation.posted" of each child that had posted, and "cannot.post" of the others',
        };
      }
      if (observation.type === 'log.effective')
        return { whole: { ...whole, aborted: observation.value === 'ABORT' }, child };
      /** The handle is still usable, so the child may yet prepare and post. */
      if (observation.type === 'rejected' && observation.handleUsable) return { whole, child };
      /** A child that votes read-only never posts. */
      if (observation.type === 'prepared' && observation.readOnly !== true) return { whole, child };
      const after = next(child, observation);
      const tried = standing === 'unprepared' && child.end === 'fresh' ? 1 : 0;
      const isShown = witness === 'recorder' && observation.type === 'posted';
      return {
        whole: {
          ...whole,
          complete: whole.complete || isShown,
          posted: whole.posted + count(after, 'posted') - count(child, 'posted'),
          covered: whole.covered + count(after, 'covered') - count(child, 'covered'),
          unable: whole.unable + count(after, 'unable') - count(child, 'unable'),
          untried: whole.untried - tried,
        },
        child: after,
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'posted',
});

function next(child: Child, observation: Observation): Child {
  switch (observation.type) {
    case 'posted':
      return child.end === 'covered' ? child : { ...child, end: 'posted' };
    case 'compensation.posted': {
      if (child.end !== 'posted') return child;
      const reversed = child.reversed + (observation.percent ?? 100);
      return reversed >= 100 ? { end: 'covered', reversed: 100 } : { ...child, reversed };
    }
    default:
      return child.end === 'fresh' ? { ...child, end: 'unable' } : child;
  }
}
