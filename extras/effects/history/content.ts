/**
 * Reads the content of a message between services, for two purposes. `shownValues` picks the harmless values, such as `amount=10`, that a report may
 * print without leaking a secret. `contentFingerprintOf` makes a fingerprint, which tells a retry from a different message on the same route.
 */

import type { Field } from '../../../conformance/harness/events/events.ts';
import { isObject, isTooDeep, leavesOf, parseUntrustedJson } from '../../../conformance/io/values.ts';

const MAX_PARSED_BYTES = 65_536;
const MAX_SHOWN_FIELDS = 6;
/** Matches an amount, a count or a state. An id, a time, a card's number and a token are all longer, or mix letters and digits. */
const PLAIN_VALUE = /^(?:-?\d{1,7}(?:\.\d{1,4})?|[a-z][a-z_.-]{0,19}|[A-Z][A-Z_]{0,19}|(?:[A-Z][a-z]{2,11}){1,3})$/;
/** A word may be a password, so it is shown only under one of these names. */
const NAME_OF_STATE = /(?:state|status|type|kind|action|op|operation|event|command|step|result|outcome|currency)$/i;
const PRIVATE_NAME =
  /auth|token|secret|pass|pw|cred(?!it)|session|pin(?!g)|otp|mfa|cv[cvn]|csc|card|code|key|verif|reset|ssn/i;
/** Such a name says nothing of its value, as in `args.0`, or in a list of names and values. */
const VAGUE_NAME = /^(?:(?:value|data|payload|args|params|\d+)(?:\.|$))*$|\d\.value$/i;
/** A retry may have a new key, a new time, and the number of its attempt. */
const withoutIdsAndTimes = (text: string): string =>
  text.replace(/[\w.:+-]{8,}/g, (word) => (/\d/.test(word) ? '?' : word));
const COUNTER_OF_TRIES = /attempt|retr(?:y|ies)|tries/i;

/** Returns the fields of a query string or a body as pairs of name and value. A text that is neither JSON nor a form is one field without a name. */
export function fieldsIn(text: string): readonly Field[] {
  if (text === '') return [];
  const start = text.slice(0, MAX_PARSED_BYTES);
  const json = parseUntrustedJson(start);
  if (isObject(json) && !isTooDeep(json)) return leavesOf(json).map(([name, value]) => [name, String(value)]);
  return /^[\w.%[\]-]+=\S*$/.test(start) ? [...new URLSearchParams(start)] : [['', start]];
}

/**
 * Returns a text such as `amount=10, status=paid`. `label` is the message's name, such as `POST /debit`. A value with a vague name, or none, is
 * private if the label or any value before it names a secret.
 */
export function shownValues(label: string, fields: readonly Field[]): string {
  const shown: string[] = [];
  let isAfterPrivateWord = PRIVATE_NAME.test(label);
  for (const [name, value] of fields) {
    const isPrivate = PRIVATE_NAME.test(name) || (VAGUE_NAME.test(name) && isAfterPrivateWord);
    const isNumberOrState = /^(?:-?\d|true$|false$)/.test(value) || NAME_OF_STATE.test(name);
    const hasPlainName = /^(?:(?:[A-Za-z_]{1,24}|\d{1,2})(?:\.|$))*$/.test(name);
    if (!isPrivate && isNumberOrState && hasPlainName && PLAIN_VALUE.test(value))
      shown.push(name === '' ? value : `${name}=${value}`);
    isAfterPrivateWord ||= PRIVATE_NAME.test(value);
  }
  return [...shown.slice(0, MAX_SHOWN_FIELDS), ...(shown.length > MAX_SHOWN_FIELDS ? ['…'] : [])].join(', ');
}

/** Returns a fingerprint that is equal for two tries of one message. */
export function contentFingerprintOf(fields: readonly Field[] = []): string {
  const stableFields = fields.filter(([name]) => !COUNTER_OF_TRIES.test(name));
  return JSON.stringify(stableFields.map(([name, value]) => `${name}=${withoutIdsAndTimes(value)}`).sort());
}
