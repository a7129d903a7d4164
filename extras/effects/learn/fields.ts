/** What the name or the form of a field or a header says about its value. */

export const ORDER = /^(order|cart|basket|ref|invoice|booking|payment|wallet|account|request|event|id)$|reference$/;
export const PERSON = /^(user|username|customer|login|identifier)$|e.?mail/;
export const SECRET =
  /token|secret|auth(?!or\b)|jwt|[cx]srf|nonce|session|credential|access|key$|otp|cv[cv]|security|iban|card.?n|^pin.?(code|n)|^pin$/i;
export const SIGNATURE = /signature|hmac|digest|checksum|dpop|(^|[_-])(sig|mac)$/i;
export const DIGEST = /(^|[ =:])([\da-f]{40}|[\da-f]{64}|[\da-f]{128}|[\w+/]{43}=)$|signature=/i;
export const ID = /(^|[_.-])(id|code|number|slug|ref|reference)s?$|(Id|ID|Code|Number|Ref|Reference)s?$/;
export const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** A long run of letters and digits, the number of a card, or a secret inside a URL or a text. */
export const HIDDEN =
  /(?=[a-z]{0,19}\d)(?=\d{0,19}[a-z])[a-z\d]{20}|^(\d[ -]?){15,19}$|eyJ[\w-]{8}|_(live|test)_|(token|secret|password|key)"?[=:]|:\/\/[^/]*@/i;
/** The headers that a browser, a tracer or the harness's own client sets. */
export const AUTOMATIC =
  /^(:|sec-|accept-|content-(length|encoding)|if-(none|modified)|proxy-|x-(b3|forwarded|amzn-trace|datadog|request-id|correlation)|(host|connection|cookie|referer|user-agent|cache-control|pragma|priority|dnt|te|expect|keep-alive|transfer-encoding|upgrade-insecure-requests|traceparent|tracestate|sentry-trace|baggage|postman-token)$)/;
export const USUAL_TYPE = /^$|^(application\/(json|x-www-form-urlencoded)|text\/plain|multipart\/)/;
