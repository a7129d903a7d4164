/**
 * Exports this package's copy of XState. A draft file must get this copy wherever the file lies, because the same copy
 * compiles the file's machines.
 */
export * as xstate from 'xstate';
