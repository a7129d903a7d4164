/**
 * The record of a run says what a command did. Every report and the decision of the CI gate are made from it. The code
 * here is pure, and `runs/store/` reads and writes the files.
 */

export { CHANGES, type Difference, difference } from './difference.ts';
export { envelopeJson, readEnvelope } from './envelope.ts';
export { KINDS } from './header-schema.ts';
export { type Build, isOfSameCode, isSameJob, type Job, jobOfParts, jobText } from './identity.ts';
export { headerLine, INTERRUPTED_LINE, planKeyOf, runLines, unitLine } from './lines.ts';
export { joinShards, type NamedRecord } from './parts.ts';
export { type ReadRun, RunReader } from './reader.ts';
export {
  type AskedFile,
  checksOfRun,
  type Named,
  type RunEnvelope,
  type RunHeader,
  type RunRecord,
  type RunUnit,
  type Shard,
  type TimedRun,
} from './record.ts';
export { recordOf } from './record-of.ts';
export { Chain } from './seal.ts';
