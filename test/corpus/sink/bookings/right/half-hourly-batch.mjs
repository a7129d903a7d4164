// An ERP whose postings and cancellations are sent to the provider by a job that runs every half hour.
// commit answers POSTING and abort RELEASED until then; what a late prepare reserved is released by the job as well.
import { build } from '../core.mjs';

export const createSink = build({ ways: {
  name: 'half-hourly-batch', sinkId: 'erp/batch', batchMs: 1_800_000, freesAfterAnswer: true, receipts: false,
} });
