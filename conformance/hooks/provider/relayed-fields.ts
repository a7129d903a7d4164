/**
 * Computes the header fields of a message as it leaves the relay to the vendor's service. Fields that this table omits keep their spelling and order.
 *
 * | Part | Change |
 * | --- | --- |
 * | `Host` | A service on a loopback address without TLS gets the `Host` that the hooks have sent, so links and signatures lead back through the relay. Any other service gets its own address, and so does a service that needs it (`host-choice.ts`). |
 * | `Location` | The service's own address becomes the relay's. Other links stay, and a pass says if they lead past the relay. |
 * | `Set-Cookie` | A cookie loses a `Domain` that would exclude the relay. If the service has TLS, the cookie also loses `Secure`, unless its name begins with `__Host-`, `__Secure-` or `__Http-`. |
 * | The fields of one connection | `Connection` and the fields that it names, `Keep-Alive`, `Proxy-…`, `TE`, `Transfer-Encoding`, `Upgrade` and `Expect` end at the relay, and so do responses with 1xx. A short request in chunks gets a `Content-Length`. |
 * | Size | A header may have 1 MiB. A request that the suite delivers late may have 64 MiB. |
 */
import type { IncomingMessage } from 'node:http';
import { isHopByHop } from '../../harness/mocks/forwarding.ts';

export type Field = [name: string, value: string];

/** Pairs up Node's flat list of names and values. */
export const headerFieldsIn = (list: readonly string[]): Field[] =>
  list.flatMap((name, index): Field[] => (index % 2 === 0 ? [[name, list[index + 1] ?? '']] : []));

export const withoutHeaderFields = (fields: readonly Field[], names: RegExp): Field[] =>
  fields.filter(([name]) => !names.test(name));

const endToEnd = ({ rawHeaders, headers }: IncomingMessage): Field[] =>
  headerFieldsIn(rawHeaders).filter(([name]) => !isHopByHop(name, headers.connection));

/** Node sends any other method in chunks, unless the request has a length. */
const USUALLY_WITHOUT_BODY = /^(GET|HEAD|DELETE|OPTIONS|TRACE)$/;

/**
 * Returns the fields that say where the body of a request ends. A body that has arrived as a whole gets a length, since some servers cannot
 * read chunks. Only chunks can have trailers.
 */
function framingOf(request: IncomingMessage, beginning: Buffer): Field[] {
  const { headers, method = '', readableEnded, rawTrailers } = request;
  if (headers['content-length'] !== undefined) return [['Content-Length', headers['content-length']]];
  if (!readableEnded || rawTrailers.length > 0) {
    const announced: Field[] = headers.trailer === undefined ? [] : [['Trailer', headers.trailer]];
    return [['Transfer-Encoding', 'chunked'], ...announced];
  }
  const needsLength = beginning.length > 0 || !USUALLY_WITHOUT_BODY.test(method);
  return needsLength ? [['Content-Length', String(beginning.length)]] : [];
}

export function fieldsOfRequest(request: IncomingMessage, beginning: Buffer, host: string): Field[] {
  const others = withoutHeaderFields(endToEnd(request), /^(host|content-length|trailer)$/i);
  return [['Host', host], ...others, ...framingOf(request, beginning)];
}

const isWithin = (hostname: string, domain: string): boolean => `.${hostname}`.endsWith(`.${domain}`);

/**
 * A client drops a cookie with such a name unless it has `Secure`. So such a cookie keeps `Secure`, which clients such as tough-cookie
 * accept on loopback.
 */
const NEEDS_SECURE = /^\s*__(Host|Secure|Http)-/i;

/**
 * Removes the attributes with which a client would not send the cookie to the relay: the service's `Domain`, and `Secure`, since the relay
 * has no TLS.
 */
function cookieForRelay(cookie: string, service: URL, relay: URL): string {
  const losesSecure = service.protocol === 'https:' && !NEEDS_SECURE.test(cookie);
  function excludesRelay(attribute: string): boolean {
    const domain = /^\s*domain\s*=\s*\.?(\S+)/i.exec(attribute)?.[1]?.toLowerCase();
    if (domain !== undefined) return isWithin(service.hostname, domain) && !isWithin(relay.hostname, domain);
    return losesSecure && /^\s*secure\s*$/i.test(attribute);
  }
  const [nameAndValue, ...attributes] = cookie.split(';');
  return [nameAndValue, ...attributes.filter((attribute) => !excludesRelay(attribute))].join(';');
}

/** A client that follows `Location` must not leave the relay. */
function locationAtRelay(location: string, service: URL, relay: URL): string {
  const path = location.slice(service.origin.length);
  return location.startsWith(service.origin) && /^([/?#]|$)/.test(path) ? `${relay.origin}${path}` : location;
}

export function fieldsOfResponse(response: IncomingMessage, service: URL, relay: URL): Field[] {
  return endToEnd(response).map(([name, value]): Field => {
    if (/^set-cookie$/i.test(name)) return [name, cookieForRelay(value, service, relay)];
    return [name, /^location$/i.test(name) ? locationAtRelay(value, service, relay) : value];
  });
}
