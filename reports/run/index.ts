/**
 * The record of a run says what a command did. Every report and the decision of the CI gate are made from it. The code
 * here is pure, and `runs/store/` reads and writes the files.
 */

export { CHANGES, type Difference, difference } from './difference.ts';
export { envelopeJson, readEnvelope } from './envelope.ts';
export { KINDS } from './header-schema.ts';
export { type Build, isOfSameCode, isSameJob, type Job, jobOfShards, jobText } from './identity.ts';
export { headerLine, INTERRUPTED_LINE, planKeyOf, runLines, unitLine } from './lines.ts';
export { joinShards, type RecordWithPath } from './parts.ts';
export { type ReadRun, RunReader } from './reader.ts';
export {
  checksOfRun,
  type FileWithDigest,
  type RecordWithTimings,
  type RunFact,
  type RunHeader,
  type RunRecord,
  type RunTimings,
  type RunUnit,
  type Shard,
} from './record.ts';
export { recordOf } from './record-of.ts';
export { UnitDigestChain } from './seal.ts';
