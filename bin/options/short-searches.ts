import { setFlagsFromString } from 'node:v8';

/**
 * Turns off V8's inlining, since a short search ends before inlined code has repaid its compilation. The flag affects the whole process, so only a command may
 * set it, and never the library.
 */
export function tuneForShortSearches(): void {
  setFlagsFromString('--no-turbo-inlining');
}
