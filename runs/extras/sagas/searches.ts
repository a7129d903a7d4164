/** The searches of a saga. */

import { verifyingSaga } from '../../../extras/sagas/system/verification.ts';
import { classified } from '../../../reports/policy/plan-members.ts';
import type { Limits } from '../../../sims/model-checker/verification.ts';
import { formOfDraft } from '../../fingerprints/system-form.ts';
import type { Search, Searches } from '../../kinds/searches.ts';
import { refuseProof } from '../../library/prove-options.ts';
import type { VerifySettings } from '../../library/verify-options.ts';
import { refuseAllBut } from '../../library/verify-options.ts';
import { sagaBoundsOf, sagaSystemFrom, sagaUnder } from './saga.ts';

export const SAGA_SEARCHES: Searches = {
  verifier(_asked, options) {
    refuseAllBut(options, 'a saga', ['draft', 'allow', 'closure', 'despiteLint']);
    return sagaSearch;
  },
  proof: () => refuseProof('a saga', 'its steps are not interchangeable'),
};

function sagaSearch(options: VerifySettings, limits: Limits): Search {
  const settings = { ...limits, closure: options.closure };
  const bounds = sagaBoundsOf(options.allow);
  const plan = sagaUnder(options.file, options);
  const { draft } = sagaSystemFrom(options.draft, [plan], options.inline.definition);
  return {
    plan: classified('verification', { draft: draft.name, plan, bounds, settings }),
    test: formOfDraft(draft, plan),
    unchecked: draft.written?.unchecked,
    slices: verifyingSaga(draft, plan, bounds, settings),
  };
}
