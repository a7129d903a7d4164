/** The core's entry of the process that runs a draft file. */
import { readDraftFile } from '../runs/inputs/drafts/reading.ts';

await readDraftFile(() => import('../index.ts'));
