/** The entry of the process that runs a draft file. */
import './model-parts.ts';
import { readDraftFile } from '../runs/inputs/drafts/reading.ts';

await readDraftFile(() => import('./index.ts'));
