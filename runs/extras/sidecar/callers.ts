/** Who may call a sidecar, and what. The coordinator cannot stage, so it has no say in what the act is (CEF-PRE-02). */
import { createHash } from 'node:crypto';
import * as z from 'zod';

const tokens = z.array(z.string().regex(/^[!-~]{16,}$/, 'a token has 16 or more printable ASCII characters')).min(1);

export const callersSchema = z
  .strictObject({ coordinator: tokens, service: tokens }, 'write {"coordinator": ["TOKEN"], "service": ["TOKEN"]}')
  .refine(
    ({ coordinator, service }) => !coordinator.some((token) => service.includes(token)),
    'the coordinator and the service have the same token',
  );

export type Callers = z.infer<typeof callersSchema>;
export type Caller = keyof Callers;

const OF_BOTH = ['initialize', 'sink.status'];
const OF_THE_SERVICE = ['sink.stage', 'sink.revoke', 'sink.list', 'sink.settle', 'world.event'];

export const mayCall = (caller: Caller, method: string): boolean =>
  OF_BOTH.includes(method) || OF_THE_SERVICE.includes(method) === (caller === 'service');

/** Digests are compared, so the time of a comparison tells nothing about a token. */
const digestOf = (token: string): string => createHash('sha256').update(token).digest('base64');

/** The result reads the header `Authorization`: a bearer token, or the same as the password of any user. */
export function recognising(callers: Callers): (authorization: string | undefined) => Caller | undefined {
  const names = Object.keys(callers) as Caller[];
  const known = new Map(names.flatMap((name) => callers[name].map((token) => [digestOf(token), name] as const)));
  return (authorization = '') => {
    const [, basic, given = ''] = /^(?:bearer|(basic)) +(\S+)$/i.exec(authorization) ?? [];
    return known.get(
      digestOf(
        basic
          ? Buffer.from(given, 'base64')
              .toString()
              .replace(/^[^:]*:/, '')
          : given,
      ),
    );
  };
}
