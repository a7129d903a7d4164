/**
 * What a revision of the draft requires of a sink, frozen: a suite may judge more, never less. A new revision gets a
 * list of its own; a test holds the cases to each, and each to its digest.
 */

import { DRAFT_01 } from './requirements/draft-das-composite-execution-finality-01.ts';
import type { Requirements } from './requirements/requirements.ts';

export const REQUIREMENTS: Requirements = DRAFT_01;
