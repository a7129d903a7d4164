/**
 * Selects the list of clauses that the sink suite must test. Each revision of the Internet-Draft has a frozen list in `requirements/`. The cases may
 * check more clauses, but never fewer. A test verifies that, and pins each list by its digest.
 */

import { DRAFT_01 } from './requirements/draft-das-composite-execution-finality-01.ts';
import type { Requirements } from './requirements/requirements.ts';

export const REQUIREMENTS: Requirements = DRAFT_01;
