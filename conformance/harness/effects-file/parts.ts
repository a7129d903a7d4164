/**
 * The small zod schemas from which the schemas of the effects file are built: names, commands, routes, durations and so on. Each refusal has a message and a
 * `remedy`, which the user sees. The `describe` texts are copied into the reference in docs/.
 */
import * as z from 'zod';
import { faultNameSchema } from '../../harness/search/faults.ts';
import { DURATION_PATTERN, LONGEST_DURATION_MS, msOf } from './lengths.ts';

export const stringWithPattern = (pattern: RegExp, message: string, remedy: string) =>
  z
    .string()
    .max(4_096)
    .refine((text) => pattern.test(text), { message, params: { remedy } })
    .meta({ pattern: pattern.source });

export const name = stringWithPattern(
  /^[A-Za-z][\w-]{0,39}$/,
  'This is no name',
  'Use a letter, then letters, digits, - or _.',
);
/** The operating system ends a command, a variable and a path at a NUL. */
export const text = z.string().refine((each) => !each.includes('\0'), {
  message: 'This text has a NUL character',
  params: { remedy: 'Remove it: no program can be given one.' },
});
export const command = text.min(1).max(16_384);
export const variable = stringWithPattern(
  /^[A-Za-z_]\w*$/,
  'This is no name of a variable',
  'Write a name such as API_URL.',
);
export const pointer = stringWithPattern(
  /^(\/.*)?$/,
  'This is no JSON pointer',
  'Begin it with a slash, as in "/data".',
);
export const call = stringWithPattern(
  /^(GET|HEAD|POST|PUT|PATCH|DELETE) \/\S*$/,
  'This is no route',
  'Write a method and a path, as in "POST /seats/:id/cancel".',
);
export const key = stringWithPattern(
  /^(header|body|argument):\S+$/,
  'This does not say where the key is',
  'Write "header:Idempotency-Key", "body:FIELD" or, for a tool, "argument:NAME".',
);
export const url = stringWithPattern(
  /^https?:\/\/[^\s/@]+(\/\S*)?$/,
  'This is no URL',
  'Write http://HOST:PORT, without a password.',
);
export const headers = z.record(
  stringWithPattern(/^[\w!#$%&'*+.^`|~-]+$/, 'This is no name of a header', 'Write a name such as Authorization.'),
  z.string().refine((each) => !/[^\t -~\x80-\xff]/.test(each), {
    message: 'A header cannot carry this text',
    params: { remedy: 'Remove line breaks, and encode what is not Latin-1.' },
  }),
);
export const durationStringSchema = stringWithPattern(
  DURATION_PATTERN,
  'This is no length of time',
  'Write a number and s, m, h or d, as in "2d".',
).refine((each) => !(msOf(each) > LONGEST_DURATION_MS), {
  message: 'This is more than 400 days',
  params: { remedy: 'Write "400d" or less.' },
});
export const environment = z.record(variable, text);
export const jsonObjectSchema = z.record(z.string(), z.unknown());
export const stateValuesSchema = z.array(z.union([z.string(), z.number(), z.boolean(), z.null()]));
export const without = z.array(faultNameSchema).optional().describe('The names of faults that are not tried here.');

export const oneOrMore = <Item extends z.ZodType>(item: Item) => z.union([item, z.array(item).min(1)]);

export const sql = text
  .min(1)
  .optional()
  .describe('A query to a database, in place of `call`. Its rows are its response.');

export const request = {
  call: call.optional().describe('The method and the path, as in `POST /payments`.'),
  tool: z.string().min(1).max(256).optional().describe('The name of an MCP tool, in place of `call`.'),
  body: z.unknown().optional().describe('The body that the harness sends, as JSON.'),
  with: jsonObjectSchema.optional().describe('The arguments that the harness gives to the tool.'),
  form: jsonObjectSchema.optional().describe('The body that the harness sends as a form, in place of `body`.'),
  graphql: z
    .string()
    .min(1)
    .optional()
    .describe(
      'A GraphQL query or mutation, whose variables are in `body`. A response with `errors` is `unknown`, unless the file has a matcher for `/errors` and some matcher fits.',
    ),
  headers: headers
    .optional()
    .describe('Further headers. One that uses a kept value is left out until that value is known.'),
};
