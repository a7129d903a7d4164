/**
 * SAGA-SUCCESS: the program reported success, and the effect is missing, as when a checkout returns 200 and the provider has no charge. If the effect is
 * missing in a server's own records, EFFECT-ACK reports that instead. `../monitors.ts` lets the saga monitor of the same name decide each account.
 */
import { property } from '../../../../properties/registry.ts';
import { isRecordOfServer, missingText, namesOf, requiredEffectsOf, violationOf } from '../counting.ts';
import { violatesSagaRule } from '../monitors.ts';
import type { Rule } from '../rule.ts';

export const SUCCESS: Rule = {
  statement: property('SAGA-SUCCESS').rule,
  cases: (spec) => namesOf(requiredEffectsOf(spec).filter((effect) => !isRecordOfServer(effect, spec))),
  check: ({ spec, accounts }) =>
    accounts
      .filter((account) => !isRecordOfServer(account.effect, spec) && violatesSagaRule('SAGA-SUCCESS', account))
      .map((account) => violationOf(account, missingText(account))),
  mayResolveLater: true,
};
