/**
 * All clauses, and the type of their ids. The ids are the literals that the rows have, so code that names a clause which
 * does not exist fails to compile. `test/golden/registry-ids.txt` keeps an id from being changed or removed.
 */
import { CEF_BND } from './cef-bnd.ts';
import { CEF_CMP } from './cef-cmp.ts';
import { CEF_COD } from './cef-cod.ts';
import { CEF_COO } from './cef-coo.ts';
import { CEF_DIG } from './cef-dig.ts';
import { CEF_HLD } from './cef-hld.ts';
import { CEF_JOIN } from './cef-join.ts';
import { CEF_LOG } from './cef-log.ts';
import { CEF_OPS } from './cef-ops.ts';
import { CEF_PRE } from './cef-pre.ts';
import { CEF_PRF } from './cef-prf.ts';
import { CEF_SEC } from './cef-sec.ts';
import { CEF_THM } from './cef-thm.ts';
import { CEF_TIM } from './cef-tim.ts';
import type { ClauseRow } from './clause-row.ts';
import { GATE } from './gate.ts';
import { SAGA } from './saga.ts';

/** The clauses are listed in this order: composites (`CEF-`), the delegation gate, and sagas. */
const GROUPS = [
  CEF_DIG,
  CEF_PRE,
  CEF_COO,
  CEF_LOG,
  CEF_TIM,
  CEF_HLD,
  CEF_OPS,
  CEF_CMP,
  CEF_JOIN,
  CEF_PRF,
  CEF_COD,
  CEF_THM,
  CEF_BND,
  CEF_SEC,
  GATE,
  SAGA,
] as const;

export type ClauseId = (typeof GROUPS)[number][number]['id'];

export interface Clause extends ClauseRow {
  readonly id: ClauseId;
}

export const CLAUSES: readonly Clause[] = GROUPS.flat();
