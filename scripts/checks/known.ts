/** Which test files replay known faults and past false alarms. */
import { importsAnyOf } from './test-imports.ts';

export const KNOWN_TAG = 'known';

export const hasKnownTests = (testFile: string): boolean => importsAnyOf(testFile, ['test/known.ts']);
