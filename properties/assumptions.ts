/**
 * This file states each assumption that a property may make, for `finality explain`. The assumptions A1 to A3 are missing here, because
 * they are checked as properties. The texts call the specification's ambiguities AMB-nn.
 */
import type { AssumptionId } from './property.ts';

export interface Assumption {
  readonly statement: string;
  /** This is the clause that states the assumption. It is null if this project has added the assumption. */
  readonly clause: string | null;
  /** These are the options of `finality verify` under which the assumption does not hold. */
  readonly droppedBy: string;
}

export const ASSUMPTIONS: Readonly<Record<AssumptionId, Assumption>> = {
  A4: {
    statement: 'A child keeps its promise: once the log holds COMMIT, every required child is able to post.',
    clause: 'CEF-THM-A4',
    droppedBy: '--liveness --allow stop',
  },
  A5: {
    statement: 'A party that can repeat a commit, or try a reachable log again, does so in the end.',
    clause: 'CEF-THM-A5',
    droppedBy: '--allow none --without A5',
  },
  A6: {
    statement:
      'From some moment on, the log stays reachable. The draft "reference" assumes that for each party (AMB-19).',
    clause: 'CEF-THM-A6',
    droppedBy: '--allow log-outage --without A6',
  },
  A7: {
    statement:
      'Some required child prepares, or a write of a coordinator reaches the log in the end. Otherwise no timer runs, and the log may stay empty for ever (AMB-07).',
    clause: null,
    droppedBy: '--allow coordinator-crash,loss=2 --without A7',
  },
  'honest coordinator': {
    statement:
      'The coordinator may crash, but follows its rules. So it writes COMMIT only after every required child has prepared (AMB-05).',
    clause: null,
    droppedBy: '--draft reference+coordinator=rogue --allow rogue',
  },
  'decision_trust is not relay': {
    statement: "A child acts on the log or on its certificate, and never on the coordinator's word (AMB-01).",
    clause: null,
    droppedBy: '--draft reference+decision_trust=relay --allow none',
  },
  'decision_trust is not relay, unless no log decides': {
    statement: "Where there is a log, a child never acts on the coordinator's word alone (AMB-01).",
    clause: null,
    droppedBy: '--draft reference+decision_trust=relay --allow none',
  },
  'ehc_check is in_cas': {
    statement: "The log checks the composite's handle as part of the write of COMMIT (AMB-14).",
    clause: null,
    droppedBy: '--draft reference+ehc_check=before_cas --allow revocation --log-access split',
  },
  'prevention is claimed': {
    statement: 'The profile is the strict one, which claims that all children take effect or none does.',
    clause: 'CEF-PRF-09',
    droppedBy: '--draft reference+profile=mitigation_cdl --allow none',
  },
  'a log decides': {
    statement: 'There is a decision log that every child can ask.',
    clause: 'CEF-LOG-08',
    droppedBy: '--draft reference+profile=mitigation_nocdl --allow none',
  },
};
