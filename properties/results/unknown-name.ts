/** This file defines how a result reports a name in a user's file that nothing defines, together with the name that was probably meant. */
import * as z from 'zod';
import type { Plain } from './plain.ts';

export { intendedNameIfTypo, nearestNameAdvice } from '../../model/nearest-name.ts';

export const unknownNameSchema = z.object({
  kind: z.string().describe('What it names: a child, a step, a field, and so on.'),
  name: z.string(),
  nearest: z.string().nullable().describe('The most similar name that could have stood there.'),
  line: z.int().describe('The first line of the file that has it.'),
  mayChangeVerdict: z.boolean().describe('If so, the file is no pass; otherwise this is a warning.'),
  says: z.string(),
});
export type UnknownName = Plain<typeof unknownNameSchema>;
