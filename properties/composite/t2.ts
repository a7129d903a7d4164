/**
 * T2 is Theorem 2 of the Internet-Draft, closure: once the faults end, every composite ends. The monitor counts during
 * the run, and judges at `run.ended`. A composite is closed if no promise is open, and one of these is true:
 *
 * - It has taken effect: as many children have posted as the composite needs (`needed`), which is all required ones unless it is a quorum or best effort.
 * - It is aborted: no child has posted, and the log holds ABORT.
 * - It has ended in part, and the profile is one of mitigation, which allows that.
 *
 * A run that was cut short before it went quiet is not judged.
 */
import type { Observation, ObservationOf } from '../../model/observation.ts';
import { defineProperty, type MonitorSettings } from '../property.ts';
import { logHolds, type YesNoOrPerhaps } from './known-log.ts';
import { type ChildFacts, INITIAL_CHILD_FACTS } from './promise.ts';
import { EMPTY_TALLY, TALLY_OBSERVATIONS, type Tally, tallyAfter } from './tally.ts';
import { hasNoLog } from './without-log.ts';

type RunEnd = ObservationOf<'run.ended'>;

interface GlobalState {
  readonly tally: Tally;
  /** The run has had a crash, an outage or a timeout. Without any, closure is not put to the test. */
  readonly hasHadTrouble: boolean;
}

export const T2 = defineProperty<GlobalState, ChildFacts>({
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
  observes: [...TALLY_OBSERVATIONS, 'timer.fired', 'crashed', 'log.down', 'run.ended'],
  monitor: (settings) => ({
    whole: { tally: EMPTY_TALLY, hasHadTrouble: false },
    child: INITIAL_CHILD_FACTS,
    step(before, childBefore, observation, membership) {
      const { tally, child } = tallyAfter(before.tally, childBefore, observation, membership, settings.witness);
      const whole: GlobalState = { tally, hasHadTrouble: before.hasHadTrouble || isTrouble(observation) };
      if (observation.type !== 'run.ended' || !areAssumptionsMet(observation, settings)) return { whole, child };
      const areChildrenUnknown = tally.required === null;
      if (!observation.quiet || areChildrenUnknown)
        return { whole, child, unjudged: true, lacks: 'a run that went quiet' };
      const closed = isClosed(tally, observation, settings);
      return {
        whole,
        child,
        exercised: whole.hasHadTrouble,
        violated: closed === 'no',
        unjudged: closed === 'perhaps',
        lacks: mayAllPromisesHaveEnded(tally)
          ? '"dropped" or "posted" of each child'
          : '"log.answered": what the log held in the end',
      };
    },
  }),
  counterpart: (_violating, earlier) =>
    earlier.type === 'timer.fired' || earlier.type === 'held' || earlier.type === 'posted',
});

const isTrouble = (observation: Observation): boolean =>
  observation.type === 'crashed' ||
  observation.type === 'log.down' ||
  (observation.type === 'timer.fired' && observation.timer === 'reservation');

/**
 * The last observation of a run says which assumptions have held in it. The printed theorem lacks A7, and is false
 * without it (AMB-07). The switch `A7=off` selects that printed reading, which demands closure even if nobody decides.
 */
function areAssumptionsMet({ assumptions }: RunEnd, { readings }: MonitorSettings): boolean {
  const { A4: childrenCanPost, A5: partiesRetry, A6: logComesBack, A7: somePartyDecides } = assumptions;
  return childrenCanPost && partiesRetry && logComesBack && (somePartyDecides || readings.A7 === 'off');
}

function isClosed(tally: Tally, end: RunEnd, settings: MonitorSettings): YesNoOrPerhaps {
  if (mayAllPromisesHaveEnded(tally)) return 'perhaps';
  if (tally.openPromises > 0) return 'no';
  if (hasTakenEffect(tally) || isAllowedPartialEnd(tally, end, settings)) return 'yes';
  return isAborted(tally, settings);
}

/** In a recorded trace that shows no losses, only the children's own reports say that the open promises have ended. */
const mayAllPromisesHaveEnded = ({ openPromises, perhapsLost, showsLosses }: Tally): boolean =>
  openPromises > 0 && openPromises === perhapsLost && !showsLosses;

/** `required` is 0 if every required child has voted read-only. Such a composite takes effect without a post. */
const hasTakenEffect = ({ posted, needed, required }: Tally): boolean =>
  posted >= needed && (posted > 0 || required === 0);

function isAborted({ posted, log }: Tally, { presumedAbort }: MonitorSettings): YesNoOrPerhaps {
  if (posted > 0) return 'no';
  /** Under presumed abort, ABORT is never written, so the absence of COMMIT is enough. */
  if (presumedAbort && logHolds(log, 'COMMIT') !== 'yes') return 'yes';
  return logHolds(log, 'ABORT');
}

/** The mitigation profiles allow a composite to end with only some of its effects (CEF-PRF-07). */
function isAllowedPartialEnd(tally: Tally, end: RunEnd, { readings: { profile } }: MonitorSettings): boolean {
  /**
   * Without a log, `tally.log` stands for the coordinator's own decision. An operator may then have posted by hand
   * although that decision was ABORT.
   */
  if (hasNoLog(profile) && logHolds(tally.log, 'ABORT') === 'yes') return true;
  /** `untried` counts the post-only children that have not been tried yet. Such a child has no timer, so it never posts unless a coordinator tells it to. */
  const isPostOnlyChildStranded = tally.untried > 0 && end.coordinator !== 'up';
  const someChildWillNotPost = tally.cannotPost > 0 || isPostOnlyChildStranded;
  return profile !== 'strict' && someChildWillNotPost && logHolds(tally.log, 'COMMIT') === 'yes';
}
