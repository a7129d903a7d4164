/** The members of an effects file that describe a provider. docs/providers.md explains them. */
import * as z from 'zod';
import { QUIRKS } from '../../../search/faults.ts';
import { call, command, length, pointer } from './parts.ts';

export const PAYMENT_PRESETS = ['stripe', 'paypal', 'adyen'] as const;
export const PRESET_NAMES = [...PAYMENT_PRESETS, 'a2a'] as const;

const field = z.string().min(1).max(256);
const word = z.string().optional();

const isPattern = (text: string): boolean => {
  try {
    return new RegExp(`${text}|`).exec('')?.length === 2;
  } catch {
    return false;
  }
};

const headerText = z.string().refine((text) => !/[^\t -~]/.test(text), {
  message: 'A header cannot carry this text',
  params: { remedy: 'Remove line breaks, and encode what is not ASCII.' },
});

const reply = z
  .strictObject({
    status: z.int().min(200).max(599).optional(),
    json: z.unknown().optional().describe('The whole answer, as JSON.'),
    text: z.string().optional().describe('The whole answer, as it is sent: XML, a form or plain text.'),
    type: headerText.optional().describe('The content type. By default XML if the text begins with "<".'),
  })
  .refine(({ json, text }) => json === undefined || text === undefined, {
    message: 'This reply has two bodies',
    params: { remedy: 'Keep either "json" or "text".' },
  });
export type WrittenReply = z.infer<typeof reply>;

export const signing = z.strictObject({
  signature: z
    .enum(['hmac', 'standard', ...PAYMENT_PRESETS])
    .optional()
    .describe("By default the preset's, or else hmac."),
  secret: z
    .string()
    .min(1)
    .optional()
    .describe('The secret, or "env:NAME" for a variable in which the program gets one.'),
  header: z
    .string()
    .regex(/^[\w-]+$/)
    .optional()
    .describe('Of hmac: the header, "Signature" by default.'),
  prefix: headerText.optional().describe('Of hmac: what comes before the digest, such as "sha256=".'),
  encoding: z.enum(['hex', 'base64']).optional().describe('Of hmac: hex by default.'),
});
export type Signing = z.infer<typeof signing>;

const webhook = signing.extend({
  to: call.describe('The route of the program that takes the events.'),
  events: z.array(z.string()).min(1).optional().describe('The types that it has subscribed to; all by default.'),
  body: z.unknown().optional().describe("In place of the mock's JSON for an event."),
});

export const PROVIDER_ROUTE = {
  by: field.optional().describe('The field that has the id of the effect, if the path does not.'),
  reply: reply.optional().describe("In place of the mock's answer to a success."),
  repeat: reply.optional().describe('What a request gets that asks for what is done already.'),
  updates: z.boolean().optional().describe('Of a read: it stores the fields of its request, and has no other effect.'),
  idPattern: z
    .string()
    .refine(isPattern, {
      message: 'This is no regular expression with one group',
      params: { remedy: 'Put the id in parentheses, as in "<Id>(.+?)</Id>".' },
    })
    .optional()
    .describe("Finds the id in the text of a sandbox's answer."),
};

export const PROVIDER_LIST = {
  lags: z.boolean().optional().describe('It is a search whose index may be behind.'),
};

export const PROVIDER_EFFECT = {
  states: z
    .strictObject({
      held: word,
      stands: word,
      gone: word,
      pending: word,
      action: word,
      failed: word,
      at: pointer.optional().describe("Where a sandbox's answer has the word."),
    })
    .optional()
    .describe("The provider's words for `status`."),
  refusal: z
    .union([z.int().min(200).max(499), reply])
    .optional()
    .describe('The status with which the mock declines, 402 by default, or the whole reply.'),
  amount: field.optional().describe('The field that has the amount.'),
  currency: field.optional().describe('The field that has the currency, or another unit such as the product.'),
  balance: z
    .strictObject({
      start: z.number().nonnegative(),
      expected: field.optional().describe('A field that must state the present balance, or the request gets 412.'),
    })
    .optional()
    .describe('What each order may draw on. Every effect takes its amount from it.'),
  customer: z.boolean().optional().describe('The first request only prepares a page, on which the customer pays.'),
  fenced: z.boolean().optional().describe('An undo that comes first succeeds, and the request after it is refused.'),
  harmlessHold: z.boolean().optional().describe('A hold reserves nothing, and may be left over.'),
};

export const PROVIDER_SERVICE = {
  webhook: webhook.optional(),
  run: command.optional().describe('Starts a server on {port} for each schedule, which answers in place of the mock.'),
  expires: z
    .strictObject({ key: length, hold: length, page: length })
    .partial()
    .optional()
    .describe('Under "clock": when it forgets a key, releases a hold, and closes a payment page.'),
  port: z.int().min(1).max(65_535).optional().describe('The port on localhost at which a contained program calls it.'),
  has: z.array(z.enum(QUIRKS)).optional().describe('Faults that only some providers have, and this one does.'),
  replies: z.record(z.string(), reply).optional().describe('Like `routes`, with whole replies.'),
};
