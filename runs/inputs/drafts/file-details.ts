/**
 * What a draft's file says beyond the draft itself. No verdict depends on these details, so they are kept beside the draft, where
 * they reach neither a thread nor the digest of a policy.
 */
import type { Outlines } from '../../../model/machine/outline.ts';

export interface FileDetails {
  /** Of the machines that the file edits. */
  readonly outlines: Outlines;
  /** The switches that the file names, even if it gives them their usual values. */
  readonly namedSwitches?: readonly string[];
}

export const FILE_DETAILS = new WeakMap<object, FileDetails>();

/** `late_prepare` for `reference+late_prepare=accept`. */
export const switchesNamedIn = (draftName: string): readonly string[] =>
  [...draftName.matchAll(/\+(\w+)=/g)].map(([, name = '']) => name);
