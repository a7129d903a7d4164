/** The built command, which is what a user installs, as the arguments of a Node process. */
import { dirname, join } from 'node:path';
import { builtFolder } from './built.ts';

process.env.FINALITY_COMMAND ??= join(builtFolder('command'), 'bin', 'finality.js');

export const COMMAND = [process.env.FINALITY_COMMAND] as const;

/** The program that reads a draft file, built: the sources take twice as long to start. */
export const DRAFT_READER = [join(dirname(process.env.FINALITY_COMMAND), 'reading.js')] as const;
