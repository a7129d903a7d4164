/**
 * Has the patterns by which `templates.ts` guesses what a value in a recorded request is. Most match the name of a field or a header; `DIGEST`, `UUID`,
 * `SECRET_LOOKING_VALUE` and `USUAL_CONTENT_TYPE` match a value. A narrower `SECRET` or `SECRET_LOOKING_VALUE` can let a real secret into a draft.
 */

/** A field with such a name may have the client's own name for its order. */
export const ORDER = /^(order|cart|basket|ref|invoice|booking|payment|wallet|account|request|event|id)$|reference$/;
/** A field with such a name may have the client's name for its user. */
export const PERSON = /^(user|username|customer|login|identifier)$|e.?mail/;
export const SECRET =
  /token|secret|auth(?!or\b)|jwt|[cx]srf|nonce|session|credential|access|key$|otp|cv[cv]|security|iban|card.?n|^pin.?(code|n)|^pin$/i;
export const SIGNATURE = /signature|hmac|digest|checksum|dpop|(^|[_-])(sig|mac)$/i;
/** Such a value looks like a hash or a signature, which the client has computed and the harness cannot. */
export const DIGEST = /(^|[ =:])([\da-f]{40}|[\da-f]{64}|[\da-f]{128}|[\w+/]{43}=)$|signature=/i;
export const ID = /(^|[_.-])(id|code|number|slug|ref|reference)s?$|(Id|ID|Code|Number|Ref|Reference)s?$/;
export const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** This matches a value that must be hidden: a long run of letters and digits, the number of a card, or a secret inside a URL or a text. */
export const SECRET_LOOKING_VALUE =
  /(?=[a-z]{0,19}\d)(?=\d{0,19}[a-z])[a-z\d]{20}|^(\d[ -]?){15,19}$|eyJ[\w-]{8}|_(live|test)_|(token|secret|password|key)"?[=:]|:\/\/[^/]*@/i;
/** A browser, a tracer or the harness's own client sets these headers, so a draft leaves them out. */
export const AUTOMATIC_HEADER =
  /^(:|sec-|accept-|content-(length|encoding)|if-(none|modified)|proxy-|x-(b3|forwarded|amzn-trace|datadog|request-id|correlation)|(host|connection|cookie|referer|user-agent|cache-control|pragma|priority|dnt|te|expect|keep-alive|transfer-encoding|upgrade-insecure-requests|traceparent|tracestate|sentry-trace|baggage|postman-token)$)/;
/** A draft need not state these content types. */
export const USUAL_CONTENT_TYPE = /^$|^(application\/(json|x-www-form-urlencoded)|text\/plain|multipart\/)/;
