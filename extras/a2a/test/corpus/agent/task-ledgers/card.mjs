// The agent card. It has no empty or default members, so all of it is signed.
import { jws, ORGANIZATION, URI } from './wire.mjs';

export const MANIFEST_PATH = '/a2a-compensation/manifest.json';
export const MANIFEST = { $schema: 'https://json-schema.org/draft/2020-12/schema', title: `Stand-in for ${URI}`, type: 'object' };

export function cardOf(origin, protocolVersion, keys, serial) {
  const params = {
    organization: ORGANIZATION, manifest: origin + MANIFEST_PATH, serial,
    keys: keys.map(({ kty, crv, kid, x }) => ({ kty, crv, kid, x })),
  };
  return {
    name: 'Hardware supplier', description: 'Takes orders for small parts', version: '1.0.0',
    supportedInterfaces: [{ url: `${origin}/a2a`, protocolBinding: 'JSONRPC', protocolVersion }],
    capabilities: { streaming: false, extensions: [{ uri: URI, description: 'Accounts for revoked orders', params }] },
    defaultInputModes: ['text/plain'], defaultOutputModes: ['text/plain'],
    skills: [{ id: 'order', name: 'Order', description: 'Reserves, buys, bills and ships parts', tags: ['hardware'] }],
  };
}

export function signed(card, cardKey) {
  const [header, , signature] = jws(cardKey, 'JOSE', card).split('.');
  return { ...card, signatures: [{ protected: header, signature }] };
}
