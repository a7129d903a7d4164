/**
 * T2: closure. It is judged at the end of a run, and only if the run went quiet; a run that was cut short is not
 * judged. A7 is assumed unless the draft says otherwise (AMB-07).
 *
 * A7 says that some party will write a decision. That is so if a child has promised, or if a coordinator is up. Under
 * `restart_policy=wait`, a restarted coordinator does not decide, so it counts only if one of its writes has reached the log.
 * T2 also fails if a promise stays open for ever after ABORT.
 */
import { mayHold } from '../evidence.ts';
import { defineProperty } from '../property.ts';
import { counted, EMPTY_TALLY, TALLY_TYPES, type Tally } from '../tally.ts';
import { type ChildFacts, NEW_CHILD } from './promise.ts';

interface Whole {
  readonly tally: Tally;
  /** The run contained an event that closure must survive. */
  readonly tested: boolean;
}

export const T2 = defineProperty<Whole, ChildFacts>({
  id: 'T2',
  rule: 'At the end, enough children for the join rule have posted, or none has and the log holds ABORT; no promise stays open.',
  clauses: [
    'CEF-THM-T2',
    'CEF-TIM-02',
    'CEF-TIM-03',
    'CEF-TIM-04',
    'CEF-LOG-05',
    'CEF-TIM-13',
    'CEF-TIM-14',
    'CEF-HLD-06',
    'CEF-COO-10',
  ],
  assumptions: ['A4', 'A5', 'A6', 'A7', 'honest coordinator'],
  kind: 'liveness',
  scope: 'required',
  exercisedWhen: 'a run with a fired timer, a crash or an outage goes quiet with its assumptions met',
  observes: [...TALLY_TYPES, 'timer.fired', 'crashed', 'log.down', 'run.ended'],
  monitor: ({ readings, witness, presumedAbort }) => ({
    whole: { tally: EMPTY_TALLY, tested: false },
    child: NEW_CHILD,
    step(whole, before, observation, standing) {
      const { tally, child } = counted(whole.tally, before, observation, standing, witness);
      const after: Whole = {
        tally,
        tested:
          whole.tested ||
          observation.type === 'crashed' ||
          observation.type === 'log.down' ||
          (observation.type === 'timer.fired' && observation.timer === 'reservation'),
      };
      if (observation.type !== 'run.ended') return { whole: after, child };
      const { A4, A5, A6, A7 } = observation.assumptions;
      if (!(A4 && A5 && A6 && (A7 || readings.A7 === 'off'))) return { whole: after, child };
      const { required, least, posted, cannot, open, claimed, showsLosses, untried, log } = after.tally;
      if (!observation.quiet || required === null)
        return { whole: after, child, unjudged: true, lacks: 'a run that went quiet' };
      const effect = posted >= least && (posted > 0 || required === 0);
      const isPresumed = presumedAbort && mayHold(log, 'COMMIT') !== 'yes';
      const aborted = posted > 0 ? 'no' : isPresumed ? 'yes' : mayHold(log, 'ABORT');
      /**
       * Mitigation allows splits, but no open promises (CEF-PRF-07). A child that is attempted last has no timer, so it
       * stays open without a coordinator. Without a log, an operator may post by hand what is aborted.
       */
      const excused = cannot > 0 || (untried > 0 && observation.coordinator !== 'up');
      const unproven = readings.profile === 'mitigation_nocdl' && mayHold(log, 'ABORT') === 'yes';
      const settled =
        effect || unproven || (readings.profile !== 'strict' && excused && mayHold(log, 'COMMIT') === 'yes');
      /** Only the child's own report says that its promise has ended. */
      const isClaimed = open > 0 && open === claimed && !showsLosses;
      const closed = isClaimed ? 'perhaps' : open > 0 ? 'no' : settled ? 'yes' : aborted;
      return {
        whole: after,
        child,
        exercised: after.tested,
        violated: closed === 'no',
        unjudged: closed === 'perhaps',
        lacks: isClaimed ? '"dropped" or "posted" of each child' : '"log.answered": what the log held in the end',
      };
    },
  }),
  counterpart: (_violating, earlier) =>
    earlier.type === 'timer.fired' || earlier.type === 'held' || earlier.type === 'posted',
});
