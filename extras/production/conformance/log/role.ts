/**
 * Defines the role `log` for `finality test` and `finality doctor`: its cases, its targets, and the report's summary, which says whether the log is fit for
 * the strict profile. Each option names the targets to which it applies, by a pattern (`names`) and in words (`called`).
 */

import { POWER_LOSS_NOT_TESTED_TEXT } from '../../../../conformance/harness/power/coverage.ts';
import { defineRole } from '../../../../conformance/harness/role.ts';
import { ANY_TARGET } from '../../../../conformance/harness/runner/role-options.ts';
import { NotJudged } from '../../../../conformance/io/could-not-run.ts';
import { builtinLog, LOG_MUTANTS } from './builtin.ts';
import { LogCaseContext } from './cases/context.ts';
import { LOG_CASES, LOG_SUITE_VERSION } from './cases/index.ts';
import { LOG_METHODS } from './contract/methods.ts';
import { LOG_RULES } from './contract/rules.ts';
import { logDoctor } from './doctor.ts';
import { adaptedLog } from './log-target.ts';
import { storeTarget } from './stores/store-target.ts';
import { LogTrial } from './trial.ts';

const KILLING = LOG_CASES.filter(({ kills, needsPowerLoss }) => kills === true && needsPowerLoss !== true).map(
  ({ id }) => id,
);
/** A run must have judged these cases before a log is called strict. */
const NEEDED = ['first-write-decides', 'many-writers', 'readers-beside-a-writer', 'settings-keep-promises', ...KILLING];

const IN_A_SERVER = { names: /^(?!(builtin|sqlite)[:+])/, called: 'a log whose data is in a server' };
const STORE = {
  names: /^(?!(builtin|sqlite|stdio|module|https?)[:+])[^ ]+:/,
  called: 'a server that is given by its URL, such as redis://…',
};

export const LOG = defineRole({
  name: 'log',
  suite: LOG_SUITE_VERSION,
  cases: LOG_CASES,
  requirements: { id: 'draft-das-composite-execution-finality-01/1' },
  rules: LOG_RULES,
  published: { methods: LOG_METHODS },
  options: {
    powerLoss: ANY_TARGET,
    start: IN_A_SERVER,
    kill: IN_A_SERVER,
    standby: STORE,
    cut: STORE,
    heal: STORE,
    failover: STORE,
  },
  factory: 'createLog',
  builtin: builtinLog,
  mutants: LOG_MUTANTS,
  targetNamed: storeTarget,
  adaptFactory: adaptedLog,
  starters: { python: { file: 'log.py', run: 'stdio:"python3 FILE"' } },
  open: (options) => new LogTrial(options),
  notApplicable: (each, trial) => each.notFor?.(trial) ?? null,
  async run(each, trial) {
    if (each.kills === true && trial.cannotCrash !== null) throw new NotJudged(trial.cannotCrash);
    await each.run(new LogCaseContext(trial));
  },
  doctor: logDoctor,
  summary(_, { judged, failed, unjudged }) {
    const areJudged = (ids: readonly string[]) => ids.every((id) => judged.includes(id));
    return {
      profile: failed.length > 0 ? 'mitigation' : areJudged(NEEDED) && unjudged.length === 0 ? 'strict' : null,
      limitations: [
        ...(areJudged(KILLING)
          ? []
          : ['durability: the log was not killed and started again, so nothing calls it strict']),
        ...(unjudged.includes('settings-keep-promises')
          ? ['a power failure: the settings of the store could not be read, so nothing calls it strict']
          : []),
        POWER_LOSS_NOT_TESTED_TEXT,
      ],
    };
  },
});
