import { join } from 'node:path';
import type { FenceJournal } from '../../fence/journal.ts';

/**
 * The path of the file from which a Node process reads the clock. The file exists only if `preload.ts` is to move the clock. `followers.ts` describes its
 * content.
 */
export const clockFileIn = ({ folder }: FenceJournal): string => join(folder, 'clock');
