/**
 * The schemas by which an effects file says what a server's response means. A *matcher* is a pattern for a response: `done: { "/state": "paid" }` says that a
 * response whose field `state` is "paid" is a success. The `describe` texts are copied into the reference in docs/.
 */
import * as z from 'zod';
import { oneOrMore } from './parts.ts';

export const KEY_FORMS = ['plain', 'uuid', 'quoted'] as const;
export type KeyForm = (typeof KEY_FORMS)[number];

const NAMED = {
  status: oneOrMore(z.int().min(200).max(599)).optional(),
  text: z.string().min(1).optional().describe('A string that the body contains.'),
  location: z.string().min(1).optional().describe('A string that the header Location contains.'),
};

/** The schema of a matcher. Each key that is not in `NAMED` is a JSON pointer, with the values that the response may have there. */
const matcher = z
  .object(NAMED)
  .catchall(oneOrMore(z.union([z.string(), z.number(), z.boolean(), z.null()])))
  .refine((each) => Object.keys(each).every((member) => member in NAMED || member.startsWith('/')), {
    message: 'This has a field that no answer has',
    params: { remedy: 'Write "status", "text", "location", or a JSON pointer such as "/state".' },
  })
  .refine((each) => Object.keys(each).length > 0, {
    message: 'This fits every answer',
    params: { remedy: 'Write what the answer has, as in { "/state": "paid" }.' },
  });
export type ResponseMatcher = z.infer<typeof matcher>;

const matchers = oneOrMore(matcher).optional();

/** If a response matches several meanings, the first one wins. So the more cautious meanings come first. */
export const MEANINGS = {
  unknown: matchers.describe('Matchers for responses after which the effect may or may not exist.'),
  pending: matchers.describe('Matchers for responses that accept the request, and leave its outcome for later.'),
  failed: matchers.describe('Matchers for responses that say that nothing has happened.'),
  done: matchers.describe('Matchers for responses that say that the request was carried out.'),
};
export type Meaning = keyof typeof MEANINGS;
export type Meanings = { readonly [Each in Meaning]?: ResponseMatcher | readonly ResponseMatcher[] | undefined };

export const MEANING_NAMES = Object.keys(MEANINGS) as readonly Meaning[];
