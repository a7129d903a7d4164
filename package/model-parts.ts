/** Adds the models of the extras, which is all that a worker and the reader of drafts need. */

import { OWN_MODELS } from '../extras/own-models/model-part.ts';
import { SAGA_MODELS } from '../extras/sagas/model-part.ts';
import { addParts } from '../runs/parts.ts';

addParts([OWN_MODELS, SAGA_MODELS]);
