/** EXTRA: nothing takes effect outside the authorized unit (AMB-10, AMB-22, AMB-29). */
import { leastOf, parseJoinRule } from '../../model/composite/join-rule.ts';
import { evidenceOf, KNOWN_LOG_TYPES, recordsLog } from '../evidence.ts';
import { defineProperty } from '../property.ts';

interface Whole {
  /** Size of R, and how many of its children have posted. */
  readonly required: number | null;
  readonly posted: number;
  /** How many children that can prepare must post before the others may, and how many have. */
  readonly first: number;
  readonly promised: number;
  /** The trace shows the log's values, so a COMMIT that it does not show was not recorded. */
  readonly recorded: boolean;
  /** Whether the COMMIT in the register belongs to this composite. */
  readonly commit: 'none' | 'own' | 'foreign';
}

export const EXTRA = defineProperty<Whole, { readonly posted: boolean }>({
  id: 'EXTRA',
  rule: 'Only listed children post, on a COMMIT for their own list; one that cannot prepare comes last, an optional one after Effect on R.',
  clauses: ['CEF-PRE-14', 'CEF-JOIN-11', 'CEF-JOIN-12', 'CEF-JOIN-03', 'CEF-LOG-01', 'AMB-10', 'AMB-22', 'AMB-29'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a child posts while COMMIT is recorded, or an optional child posts',
  observes: [...KNOWN_LOG_TYPES, 'prepared', 'posted'],
  monitor: ({ readings, witness }) => ({
    whole: { required: null, posted: 0, first: 0, promised: 0, recorded: false, commit: 'none' },
    child: { posted: false },
    step(before, child, observation, standing) {
      const whole = { ...before, recorded: recordsLog(before.recorded, observation, witness) };
      switch (observation.type) {
        case 'composite.issued': {
          if (whole.required !== null) return { whole, child };
          const ofR = observation.children.filter((each) => each.required);
          const promising = ofR.filter((each) => each.unprepared !== true).length;
          const first = leastOf(parseJoinRule(observation.joinRule) ?? { kind: 'ALL_REQUIRED' }, promising);
          return { whole: { ...whole, required: ofR.length, first }, child };
        }
        case 'log.effective': {
          if (observation.register !== undefined) return { whole, child };
          if (observation.value !== 'COMMIT') return { whole: { ...whole, commit: 'none' }, child };
          return { whole: { ...whole, commit: observation.foreign === true ? 'foreign' : 'own' }, child };
        }
        /** A child that has nothing to post keeps no other one waiting. */
        case 'prepared': {
          if (observation.readOnly !== true || standing !== 'required' || child.posted) return { whole: before, child };
          return {
            whole: { ...whole, posted: whole.posted + 1, promised: whole.promised + 1 },
            child: { posted: true },
          };
        }
        case 'posted': {
          const ofR = standing === 'required' || standing === 'unprepared';
          const posted = whole.posted + (ofR && !child.posted ? 1 : 0);
          const promised = whole.promised + (standing === 'required' && !child.posted ? 1 : 0);
          const after = { whole: { ...whole, posted, promised }, child: { posted: true } };
          if (standing === 'unlisted') return { ...after, exercised: true, violated: true };
          if (standing === 'unprepared') {
            const early = whole.promised < whole.first;
            const unproven = whole.commit !== 'own' && !early;
            return {
              ...after,
              exercised: true,
              violated: early || (unproven && whole.recorded),
              unjudged: unproven && !whole.recorded,
              lacks: '"log.answered" or "log.effective": what the log held when the child posted',
            };
          }
          if (standing !== 'optional') {
            return { ...after, exercised: whole.commit !== 'none', violated: whole.commit === 'foreign' };
          }
          const effect = whole.commit === 'own' && whole.posted === whole.required;
          const early = readings.optional_when === 'after_commit' ? whole.commit !== 'own' : !effect;
          return { ...after, exercised: true, violated: early };
        }
        default: {
          const known = whole.commit === 'none' && evidenceOf(observation) === 'COMMIT';
          return { whole: known ? { ...whole, commit: 'own' } : whole, child };
        }
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'log.effective' || earlier.type === 'composite.issued',
});
