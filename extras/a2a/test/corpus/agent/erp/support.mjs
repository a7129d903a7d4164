// Stores and signatures.
import { createPrivateKey, generateKeyPairSync, sign } from 'node:crypto';
import fs from 'node:fs';

// The public test vector of the extension's page.
export const CARD_KEY = {
  kty: 'OKP', crv: 'Ed25519', kid: 'card-1',
  d: 'TM0Imyj_ltqdtsNG7BFOD1uKMZ81q6Yk2oz27U-4pvs', x: 'PUAXw-hDiVqStwqnTRt-vJyYLM8uxJaMwM1V8Sr0Zgw',
};

function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical)}]`;
  if (typeof value !== 'object') return JSON.stringify(value);
  const names = Object.keys(value).filter((name) => value[name] !== undefined).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(value[name])}`)}}`;
}

export const newKey = (kid) => ({ ...generateKeyPairSync('ed25519').privateKey.export({ format: 'jwk' }), kid });

/** The three parts of a JWS. */
export function signed(jwk, typ, payload) {
  const parts = [{ alg: 'EdDSA', kid: jwk.kid, typ }, payload].map((part) => Buffer.from(canonical(part)).toString('base64url'));
  return [...parts, sign(null, Buffer.from(parts.join('.')), createPrivateKey({ key: jwk, format: 'jwk' })).toString('base64url')];
}

export function journal(folder) {
  const path = `${folder}/journal`;
  fs.appendFileSync(path, '');
  const data = fs.readFileSync(path);
  fs.truncateSync(path, data.lastIndexOf(10) + 1);
  const rows = new Map(data.toString().split('\n').slice(0, -1).map((line) => JSON.parse(line)));
  return { rows, put: (key, value) => fs.appendFileSync(path, `${JSON.stringify([key, value])}\n`) };
}

export function snapshot(folder) {
  const path = `${folder}/snapshot`;
  const rows = new Map(fs.existsSync(path) ? JSON.parse(fs.readFileSync(path)) : []);
  function put(key, value) {
    fs.writeFileSync(`${path}.new`, JSON.stringify([...rows.set(key, value)]));
    fs.renameSync(`${path}.new`, path);
  }
  return { rows, put };
}
