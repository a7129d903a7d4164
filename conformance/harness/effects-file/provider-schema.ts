/**
 * The schemas of the fields that describe a provider, which the harness mocks: its responses, webhooks and states. `schema.ts` spreads each `PROVIDER_…`
 * object into the schema of a route, a list, an effect or a service. `PROVIDER_FAULTS` names the provider-specific faults. The `describe` texts are copied
 * into the reference in docs/, and docs/extras/effects/providers.md explains the fields.
 */
import * as z from 'zod';
import { PROVIDER_FAULTS } from '../../harness/search/faults.ts';
import { call, command, durationStringSchema, pointer } from './parts.ts';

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
    status: z.int().min(200).max(599).optional().describe('The HTTP status.'),
    json: z.unknown().optional().describe('The whole body, as JSON.'),
    text: z.string().optional().describe('The whole body as it is sent: XML, a form or plain text.'),
    type: headerText.optional().describe('The content type. By default it is XML if `text` begins with `<`.'),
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
    .describe(
      "How events are signed: the name of a preset, `standard` (Standard Webhooks) or `hmac` (an HMAC-SHA256 of the body). The default is the service's preset, or else `hmac`.",
    ),
  secret: z
    .string()
    .min(1)
    .optional()
    .describe(
      'The signing secret, or `env:NAME`. The harness makes up a secret for that variable, unless the file sets it.',
    ),
  header: z
    .string()
    .regex(/^[\w-]+$/)
    .optional()
    .describe('For `hmac`, the header that carries the signature. The default is `Signature`.'),
  prefix: headerText
    .optional()
    .describe('For `hmac`, what comes before the digest, such as `sha256=`. By default nothing does.'),
  encoding: z.enum(['hex', 'base64']).optional().describe('For `hmac`, `hex` or `base64`. The default is `hex`.'),
});
export type Signing = z.infer<typeof signing>;

export const webhook = signing.extend({
  to: call.describe('The route of your program that takes the events.'),
  events: z
    .array(z.string())
    .min(1)
    .optional()
    .describe(
      "The types of events to which your program has subscribed. By default these are all but PayPal's `CHECKOUT.ORDER.APPROVED`. Each event adds seven runs, so name only those that you need.",
    ),
  body: z
    .unknown()
    .optional()
    .describe(
      'Without a preset, the JSON of an event. It may use the placeholders of a response, `{event}` for its id, and `{type}`.',
    ),
});

export const PROVIDER_ROUTE = {
  by: field.optional().describe("The field that has the effect's id, if the path does not. An unknown id gets 404."),
  reply: reply.optional().describe("The response to a success, in place of the mock's own."),
  repeat: reply.optional().describe('The response to a request for something that is already done.'),
  updates: z
    .boolean()
    .optional()
    .describe('With `true`, a `read` stores the fields of its request, and has no other effect.'),
  idPattern: z
    .string()
    .refine(isPattern, {
      message: 'This is no regular expression with one group',
      params: { remedy: 'Put the id in parentheses, as in "<Id>(.+?)</Id>".' },
    })
    .optional()
    .describe("A regular expression with one group, which finds the id in a sandbox's response."),
};

export const PROVIDER_LIST = {
  lags: z.boolean().optional().describe('`true` says that this is a search whose index may be behind.'),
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
    .describe(
      "Your provider's words for the states `held`, `stands` (applied), `gone` (reverted), `pending`, `action` (the customer must act) and `failed`. The mock's own words are, in this order, `held`, `done`, `undone`, `pending`, `requires_action` and `failed`. `at` points to the state in a sandbox's response.",
    ),
  refusal: z
    .union([z.int().min(200).max(499), reply])
    .optional()
    .describe('The status with which the mock declines, or a whole response. The default is 402.'),
  amount: field.optional().describe('The field of a request that has the amount.'),
  currency: field
    .optional()
    .describe('The field of a request that has the currency, or another unit such as the product.'),
  balance: z
    .strictObject({
      start: z.number().nonnegative(),
      expected: field.optional().describe('A field that must state the present balance, or the request gets 412.'),
    })
    .optional()
    .describe(
      '`start` is how much each order may draw in all. `expected` names a field in which a request must state the current balance.',
    ),
  customer: z
    .boolean()
    .optional()
    .describe(
      '`true` says that the first request only prepares a payment page. The effect follows when the customer pays.',
    ),
  fenced: z
    .boolean()
    .optional()
    .describe('With `true`, the mock accepts an undo that comes before its request, and then refuses that request.'),
  harmlessHold: z
    .boolean()
    .optional()
    .describe(
      '`true` says that `prepare` reserves nothing, like an order that the buyer has not paid. Such a hold may be left over, or be made twice.',
    ),
};

export const PROVIDER_SERVICE = {
  webhook: webhook.optional().describe('How the provider tells your server of each change.'),
  sandbox: command
    .optional()
    .describe(
      'A command that starts a server on `{port}` for each schedule. That server responds in place of the mock.',
    ),
  expires: z
    .strictObject({ key: durationStringSchema, hold: durationStringSchema, page: durationStringSchema })
    .partial()
    .optional()
    .describe(
      'Under `clock`, the times after which the provider forgets a `key`, releases a `hold`, and closes a payment `page`.',
    ),
  port: z
    .int()
    .min(1)
    .max(65_535)
    .optional()
    .describe('The port on localhost at which a contained program always calls this provider.'),
  has: z
    .array(z.enum(PROVIDER_FAULTS))
    .optional()
    .describe('The optional faults to inject at this provider, such as `pending-fails`.'),
  replies: z
    .record(z.string(), reply)
    .optional()
    .describe('This is like `routes`, but each entry describes a whole response.'),
};
