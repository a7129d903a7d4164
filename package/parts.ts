/** Adds every extra to the core. The order is that of the help, and decides which kind of model gets an input that two accept. */

import { A2A_PART } from '../extras/a2a/part.ts';
import { CAMPAIGNS_PART } from '../extras/campaigns/part.ts';
import { EFFECTS_PART } from '../extras/effects/part.ts';
import { INCIDENTS_PART } from '../extras/incidents/part.ts';
import { OWN_MODELS_PART } from '../extras/own-models/part.ts';
import { PRODUCTION_PART } from '../extras/production/part.ts';
import { SAGAS_PART } from '../extras/sagas/part.ts';
import { SPIN_PART } from '../extras/spin/part.ts';
import { addParts } from '../runs/parts.ts';

addParts([
  EFFECTS_PART,
  PRODUCTION_PART,
  INCIDENTS_PART,
  OWN_MODELS_PART,
  SAGAS_PART,
  A2A_PART,
  SPIN_PART,
  CAMPAIGNS_PART,
]);
