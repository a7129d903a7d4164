/** The members of an effects file that say what the answers of a server mean. */
import * as z from 'zod';
import { oneOrMore } from './parts.ts';

export const KEY_FORMS = ['plain', 'uuid', 'quoted'] as const;
export type KeyForm = (typeof KEY_FORMS)[number];

const NAMED = {
  status: oneOrMore(z.int().min(200).max(599)).optional(),
  text: z.string().min(1).optional().describe('A string that the body contains.'),
  location: z.string().min(1).optional().describe('A string that the header Location contains.'),
};

/** Every other member is a JSON pointer, with the values that it may have. */
const sign = z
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
export type Sign = z.infer<typeof sign>;

const signs = oneOrMore(sign).optional();

/** The more cautious meaning comes first, and wins. */
export const MEANINGS = {
  unknown: signs.describe('Matchers for responses after which the effect may or may not exist.'),
  pending: signs.describe('Matchers for responses that accept the request, and leave its outcome for later.'),
  failed: signs.describe('Matchers for responses that say that nothing has happened.'),
  done: signs.describe('Matchers for responses that say that the request was carried out.'),
};
export type Meaning = keyof typeof MEANINGS;
export type Meanings = { readonly [Each in Meaning]?: Sign | readonly Sign[] | undefined };

export const MEANING_NAMES = Object.keys(MEANINGS) as readonly Meaning[];
