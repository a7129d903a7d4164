/**
 * Prints the record of a run as one JSON document, for tools that do not read the record's NDJSON. The fields are released. `inSchemaOrder` sorts
 * fields by their schema, so that equal runs give equal bytes, apart from the `envelope` with the times and the host.
 */

import { remarkSchema } from '../../properties/results/remarks/index.ts';
import { checkSchema } from '../check.ts';
import { conclusionOf } from '../checks.ts';
import { inSchemaOrder } from '../in-order.ts';
import type { RunRecord, RunTimings } from '../run/record.ts';
import { checksToReport } from './judged-checks.ts';

const REPORT_FORMAT = 'composite-finality/report';
const REPORT_VERSION = 1;

/** Ends with a line break. Equal runs differ only in the envelope. */
export function runJson(run: RunRecord, envelope: RunTimings | null): string {
  const { kind, release, artifact, plan, shard } = run.header;
  const checks = checksToReport(run);
  const document = {
    format: REPORT_FORMAT,
    version: REPORT_VERSION,
    kind,
    release,
    artifact,
    conclusion: conclusionOf(checks),
    exitCode: run.end?.exitCode ?? null,
    plan,
    shard,
    about: run.about.map(({ name, value }) => ({ name, value })),
    checks: checks.map((each) => inSchemaOrder(checkSchema, each)),
    remarks: run.end?.remarks?.map((each) => inSchemaOrder(remarkSchema, each)),
    envelope,
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}
