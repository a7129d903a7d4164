import { join } from 'node:path';
import type { Journal } from '../../fence/journal.ts';

/**
 * The path of the file from which a Node process reads the clock. The file exists only if `preload.ts` is to move the clock. `followers.ts` describes its
 * content.
 */
export const clockFileIn = ({ folder }: Journal): string => join(folder, 'clock');
