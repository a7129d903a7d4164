/**
 * This file writes the result of `finality saga --json`, and its JSON Schema. `inSchemaOrder` keeps only the fields of the schema, in the
 * schema's order.
 */
import * as z from 'zod';
import { type Recovery, recoverySchema } from '../../../properties/results/recovery.ts';
import { inSchemaOrder } from '../../../reports/in-order.ts';

export const recoveryJsonSchema = (): object => z.toJSONSchema(recoverySchema, { target: 'draft-2020-12' });

export const recoveryJson = (recovery: Recovery): string =>
  `${JSON.stringify(inSchemaOrder(recoverySchema, recovery), null, 2)}\n`;
