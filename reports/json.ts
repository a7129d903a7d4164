/**
 * Writes what a command prints with `--json`: the fields of its result, after a conclusion and the checks. Other tools read this document, so
 * its fields are released, and `inSchemaOrder` keeps their order stable.
 */
import * as z from 'zod';
import { CONCLUSIONS, checkSchema } from './check.ts';
import { checksOf, conclusionOf } from './checks.ts';
import { inSchemaOrder } from './in-order.ts';
import { RESULT_SCHEMAS, type Report, type Results } from './report.ts';

const RESULT_FORMAT = 'composite-finality/result';
const RESULT_VERSION = 1;

const CHECK = checkSchema.omit({ shows: true }).meta({ id: 'Check' });

const documentSchema = (kind: keyof Results) =>
  z.object({
    format: z.literal(RESULT_FORMAT),
    version: z.literal(RESULT_VERSION),
    kind: z.literal(kind),
    conclusion: z.enum(CONCLUSIONS).describe('The exit code says the same.'),
    checks: z.array(CHECK),
    ...RESULT_SCHEMAS[kind].shape,
  });

const DOCUMENT_SCHEMAS = new Map(
  (Object.keys(RESULT_SCHEMAS) as (keyof Results)[]).map((kind) => [kind, documentSchema(kind)]),
);

/** The JSON Schema of what `--json` prints. */
export function resultJsonSchema(): object {
  return z.toJSONSchema(z.union([...DOCUMENT_SCHEMAS.values()]), { target: 'draft-2020-12' });
}

/** Ends with a line break. */
export function resultJson<Kind extends keyof Results>(kind: Kind, result: Results[Kind]): string {
  const checks = checksOf({ kind, result } as Report);
  const document = {
    format: RESULT_FORMAT,
    version: RESULT_VERSION,
    kind,
    conclusion: conclusionOf(checks),
    checks,
    ...result,
  };
  return `${JSON.stringify(inSchemaOrder(DOCUMENT_SCHEMAS.get(kind) ?? z.never(), document), null, 2)}\n`;
}
