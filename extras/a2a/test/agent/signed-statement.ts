/** A statement as an agent in a test signs it. */

import { type Key, signed } from '../../../../extras/a2a/delegator/signing.ts';
import { STATEMENT_TYPE } from '../../../../model/delegation/extension.ts';
import { canonicalJson } from '../../../../model/json/canonical-json.ts';

/** `kid`: the name of the key that the header gives. */
export const signedStatement = (statement: object, key: Key, kid = key.kid): string =>
  signed({ alg: 'EdDSA', kid, typ: STATEMENT_TYPE }, canonicalJson(statement), key);
