/** A certificate authority for one search, and a certificate for the hosts of its file. The authority's key is never written. */
import { createHash, generateKeyPairSync, type KeyObject, randomBytes, sign } from 'node:crypto';

export interface Certificates {
  /** In PEM, as are `key` and `cert`. */
  readonly authority: string;
  /** The authority as a Java key store. */
  readonly trustStore: Buffer;
  readonly key: string;
  readonly cert: string;
}

export const TRUST_STORE_PASSWORD = 'changeit';

/** One DER element. */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const size = body.length;
  const length = size < 0x80 ? [size] : size < 0x100 ? [0x81, size] : [0x82, size >> 8, size & 0xff];
  return Buffer.concat([Buffer.from([tag, ...length]), body]);
}

const hex = (text: string): Buffer => Buffer.from(text, 'hex');
const sequence = (...parts: readonly Buffer[]): Buffer => der(0x30, ...parts);
const oid = (encoded: string): Buffer => der(0x06, hex(encoded));
const TRUE = hex('0101ff');
const ECDSA_WITH_SHA256 = sequence(oid('2a8648ce3d040302'));
/** The keys end with the search, so the dates only have to contain every clock. */
const VALIDITY = sequence(der(0x17, Buffer.from('200101000000Z')), der(0x17, Buffer.from('491231235959Z')));

const commonName = (name: string): Buffer => sequence(der(0x31, sequence(oid('550403'), der(0x0c, Buffer.from(name)))));
const extension = (id: string, value: Buffer, isCritical = false): Buffer =>
  sequence(oid(id), ...(isCritical ? [TRUE] : []), der(0x04, value));
const publicInfo = (key: KeyObject): Buffer => key.export({ type: 'spki', format: 'der' });
const keyId = (key: KeyObject): Buffer => createHash('sha1').update(publicInfo(key)).digest();

const pem = (certificate: Buffer): string =>
  `-----BEGIN CERTIFICATE-----\n${certificate.toString('base64').replace(/.{1,64}/g, '$&\n')}-----END CERTIFICATE-----\n`;

export function certificatesFor(hosts: readonly string[]): Certificates {
  const pair = () => generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const [root, leaf] = [pair(), pair()];
  const issuer = commonName('composite-finality, for one run');
  const certificate = (subject: Buffer, key: KeyObject, extensions: readonly Buffer[]): Buffer => {
    const identifiers = [
      extension('551d0e', der(0x04, keyId(key))),
      extension('551d23', sequence(der(0x80, keyId(root.publicKey)))),
    ];
    const signed = sequence(
      der(0xa0, hex('020102')),
      der(0x02, hex('01'), randomBytes(15)),
      ECDSA_WITH_SHA256,
      issuer,
      VALIDITY,
      subject,
      publicInfo(key),
      der(0xa3, sequence(...extensions, ...identifiers)),
    );
    return sequence(signed, ECDSA_WITH_SHA256, der(0x03, hex('00'), sign('sha256', signed, root.privateKey)));
  };
  const isAuthority = extension('551d13', sequence(TRUE), true);
  const signsCertificates = extension('551d0f', hex('03020204'), true);
  const authority = certificate(issuer, root.publicKey, [isAuthority, signsCertificates]);
  const names = extension('551d11', sequence(...hosts.map((host) => der(0x82, Buffer.from(host)))));
  const isForServers = extension('551d25', sequence(oid('2b06010505070301')));
  return {
    authority: pem(authority),
    trustStore: javaKeyStore(authority),
    key: String(leaf.privateKey.export({ type: 'pkcs8', format: 'pem' })),
    cert: pem(certificate(commonName('a service of the harness'), leaf.publicKey, [names, isForServers])),
  };
}

/** The JKS format with one trusted certificate: magic, version 2, one entry of kind 2, and a keyed digest. */
function javaKeyStore(certificate: Buffer): Buffer {
  const number = (value: number, bytes: number) => hex(value.toString(16).padStart(2 * bytes, '0'));
  const text = (value: string) => Buffer.concat([number(value.length, 2), Buffer.from(value)]);
  const entry = [
    number(2, 4),
    text('harness'),
    number(0, 8),
    text('X.509'),
    number(certificate.length, 4),
    certificate,
  ];
  const store = Buffer.concat([hex('feedfeed'), number(2, 4), number(1, 4), ...entry]);
  const password = Buffer.from(TRUST_STORE_PASSWORD, 'utf16le').swap16();
  return Buffer.concat([store, createHash('sha1').update(password).update('Mighty Aphrodite').update(store).digest()]);
}
