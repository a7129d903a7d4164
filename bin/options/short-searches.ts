import { setFlagsFromString } from 'node:v8';

/**
 * Short searches end before inlined code has repaid its compilation. The flag holds for the whole process, so only a command may set
 * it, and never the library.
 */
export function tuneForShortSearches(): void {
  setFlagsFromString('--no-turbo-inlining');
}
