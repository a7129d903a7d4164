/** Adds sagas as a kind of model, and the role `saga`. */

import type { Part } from '../../bin/part.ts';
import * as rules from './conformance/contract/rules.ts';
import * as saga from './conformance/role.ts';
import * as kind from './library/kind.ts';
import { SAGA_MODELS } from './model-part.ts';

export const SAGAS_PART: Part = {
  ...SAGA_MODELS,
  kinds: () => [kind.SAGA_KIND],
  roles: () => [{ name: 'saga', load: () => saga.SAGA }],
  rules: () => [{ role: 'saga', rules: rules.SAGA_RULES }],
};
