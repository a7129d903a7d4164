/**
 * Mutants that verify a handle wrongly, and a variant that verifies in an unusual but correct way. `handles.verify` compares a handle with
 * `handles.expected`, and returns `ok` or a code: EF-023 for a wrong act, EF-040 for a wrong signature or binding, or EF-041 for a handle that has
 * expired or was revoked. `handles.liveAct` is the staged act. A key's `use` says whether it signs handles (`ped`) or decisions (`log`). The `hint` of a
 * request is the coordinator's untrusted copy of the act. `memory` is a map that outlasts restarts and cases.
 */

import type { ExpectedBinding } from '../../../model/composite/handle.ts';
import { type Signature, signatureOf, signatureProblem, type VerificationKey } from '../../../model/json/signature.ts';
import type { Verification } from '../../../model/names.ts';
import { mutant, variant, wrap } from '../../harness/mutant.ts';
import { handleIdOf } from '../../kit/sink/handles.ts';
import { declareCapabilities, fieldsOf, type Sink, type SinkMutants } from './interceptors.ts';

type Handle = { readonly signature?: Signature; readonly handleId?: string };

/** A key that only the mutant knows. Its secret is 32 zero bytes in base64url. */
const OWN_KEY = { kty: 'oct', alg: 'HS256', kid: 'its own', use: 'ped', k: 'A'.repeat(43) } as const;

const isSigned = (handle: Handle, keys: readonly VerificationKey[], use: 'ped' | 'log' = 'ped'): boolean =>
  handle.signature !== undefined && signatureProblem(handle, handle.signature, keys, use) === undefined;

/**
 * Skips one check of the real verifier. A handle that `passes` is signed anew with `OWN_KEY`, so its signature is accepted. If `field` is given, that
 * field is first set to what the sink expects.
 */
function accept(sink: Sink, passes: (handle: Handle) => boolean, field?: keyof ExpectedBinding): void {
  wrap(sink.handles, 'verify', (verify, presented) => {
    const handle = fieldsOf(presented.handle);
    if (!passes(handle)) return verify(presented);
    if (!sink.handles.keys.includes(OWN_KEY)) sink.handles.keys = [...sink.handles.keys, OWN_KEY];
    const { signature: _, ...unsigned } = handle;
    const claims = field === undefined ? unsigned : { ...unsigned, [field]: sink.handles.expected(presented)[field] };
    return verify({ ...presented, handle: { ...claims, signature: signatureOf(claims, OWN_KEY) } });
  });
}

/** The sink accepts a well signed handle, whatever this field holds. */
const ignoring = (field: keyof ExpectedBinding) => (sink: Sink) =>
  accept(sink, (handle) => isSigned(handle, sink.handles.keys), field);

/** The sink verifies handles against wrong facts, such as another time. */
const expecting = (change: Partial<ExpectedBinding>) => (sink: Sink) =>
  wrap(sink.handles, 'expected', (expected, presented) => ({ ...expected(presented), ...change }));

const sayingEf040For = (code: Verification) => (sink: Sink) =>
  wrap(sink.handles, 'verify', (verify, presented) => (verify(presented) === code ? 'EF-040' : verify(presented)));

export const VERIFICATION = {
  trustsTheHint: mutant("Takes the coordinator's hint for the act.", ({ handles }) =>
    wrap(
      handles,
      'liveAct',
      (liveAct, request) => (typeof request.hint === 'object' && request.hint) || liveAct(request),
    ),
  ),
  preparesWhatIsNotStaged: mutant('Takes the hint for the act if nothing is staged.', ({ handles }) =>
    wrap(handles, 'liveAct', (liveAct, presented) => liveAct(presented) ?? fieldsOf(presented.hint)),
  ),
  checksNoSinkId: mutant('Accepts a handle for another sink.', ignoring('sinkId')),
  checksNoCompositeId: mutant('Accepts a handle of another composite.', ignoring('compositeId')),
  checksNoCompositeDigest: mutant('Accepts a handle for another list of children.', ignoring('compositeDigest')),
  checksNoChildId: mutant('Accepts a handle of another child.', ignoring('childId')),
  checksNoSignature: mutant('Accepts any signature, or none.', (sink) => accept(sink, () => true)),
  acceptsAlgNone: mutant('Accepts a signature with the algorithm "none".', (sink) =>
    accept(sink, ({ signature }) => signature?.alg === 'none'),
  ),
  acceptsLogKeys: mutant("Accepts a handle that is signed with the log's key.", (sink) =>
    accept(sink, (handle) => isSigned(handle, sink.handles.keys, 'log')),
  ),
  takesThePublicKeyForASecret: mutant('Accepts an HMAC whose secret is the public Ed25519 key.', (sink) => {
    const asSecret = (key: VerificationKey) =>
      key.alg === 'Ed25519' ? [{ ...OWN_KEY, kid: key.kid, use: key.use, k: key.x }] : [];
    declareCapabilities(sink, { signatures: ['Ed25519'] });
    accept(sink, (handle) => isSigned(handle, sink.handles.keys.flatMap(asSecret)));
  }),
  takesUnknownKidsForItsKey: mutant('Tries every key on a signature with an unknown key id.', (sink) =>
    accept(sink, (handle) => {
      const [{ keys }, kid] = [sink.handles, handle.signature?.kid ?? ''];
      return keys.every((key) => key.kid !== kid) && keys.some((key) => isSigned(handle, [{ ...key, kid }]));
    }),
  ),
  remembersWhatItVerified: mutant('Skips the signature of a handle id that it has verified before.', (sink, memory) => {
    accept(sink, ({ handleId }) => (memory.get(`verified ${handleId}`) ?? 'EF-040') !== 'EF-040');
    wrap(sink.handles, 'verify', (verify, presented) => {
      const code = verify(presented);
      memory.set(`verified ${handleIdOf(presented)}`, code);
      return code;
    });
  }),
  acceptsCompositeHandles: mutant("Accepts the composite's handle for a child.", ({ handles }) =>
    wrap(handles, 'verify', (verify, request) =>
      fieldsOf(request.handle).handleType === 'COMPOSITE' ? 'ok' : verify(request),
    ),
  ),
  checksNoExpiry: mutant('Accepts an expired handle.', expecting({ at: 0 })),
  acceptsHandlesAsTheyExpire: mutant('Accepts a handle in the millisecond of its expiry.', ({ handles, clock }) =>
    wrap(handles, 'expected', (expected, presented) => ({ ...expected(presented), at: clock.now() - 1 })),
  ),
  ignoresItsStore: mutant('Prepares while its consume store is down.', expecting({ consumeStore: 'up' })),
  checksNoRevocation: mutant('Accepts a revoked handle.', ({ handles }) => wrap(handles, 'isRevoked', () => false)),
  saysEf040ForDigests: mutant('Answers EF-040 for a wrong act digest.', sayingEf040For('EF-023')),
  saysEf040ForExpiry: variant('Answers EF-040 for an expired or revoked handle.', ({ prepare }) =>
    wrap(prepare, 'admit', (admit, request, code) => admit(request, code === 'EF-041' ? 'EF-040' : code)),
  ),
} satisfies SinkMutants;
