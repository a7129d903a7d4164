import { join } from 'node:path';
import type { Journal } from '../../fence/journal.ts';

/** The file exists only if the preloaded script is to move the clock. `followers.ts` describes its text. */
export const clockFileIn = ({ folder }: Journal): string => join(folder, 'clock');
