/** The recovery view for other tools, in the order of its schema. */
import * as z from 'zod';
import { type Recovery, recoverySchema } from '../../../properties/results/recovery.ts';
import { inOrder } from '../../../reports/in-order.ts';

export const recoveryJsonSchema = (): object => z.toJSONSchema(recoverySchema, { target: 'draft-2020-12' });

export const recoveryJson = (recovery: Recovery): string =>
  `${JSON.stringify(inOrder(recoverySchema, recovery), null, 2)}\n`;
