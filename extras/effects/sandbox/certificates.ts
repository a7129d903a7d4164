/**
 * Makes a certificate authority for one search, and a certificate for the providers' host names, so that the mocks can answer HTTPS calls. The
 * program is set up to trust the authority. The authority's key is never written to disk.
 */
import { createHash, KeyObject, webcrypto } from 'node:crypto';
import { dateOf } from '../../../conformance/io/clock.ts';
import { bundledLibrary } from '../../../conformance/io/libraries/bundled.ts';

export interface Certificates {
  /** In PEM, as are `key` and `cert`. */
  readonly authority: string;
  /** The authority as a Java key store. */
  readonly trustStore: Buffer;
  readonly key: string;
  readonly cert: string;
}

export const TRUST_STORE_PASSWORD = 'changeit';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
/** The keys end with the search, so the dates only have to contain every clock. */
const VALIDITY = { notBefore: dateOf('2020-01-01T00:00:00Z'), notAfter: dateOf('2049-12-31T23:59:59Z') };
const AUTHORITY_NAME = [{ CN: ['composite-finality, for one run'] }];

export async function certificatesFor(hosts: readonly string[]): Promise<Certificates> {
  /** @peculiar/x509 needs this polyfill. */
  bundledLibrary('reflect-metadata');
  const x509 = bundledLibrary('@peculiar/x509');
  const newKeys = (): Promise<webcrypto.CryptoKeyPair> =>
    webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
  const [root, leaf] = [await newKeys(), await newKeys()];
  const signed = { ...VALIDITY, issuer: AUTHORITY_NAME, signingKey: root.privateKey, signingAlgorithm: ALGORITHM };
  const signedByRoot = await x509.AuthorityKeyIdentifierExtension.create(root.publicKey);
  const authority = await x509.X509CertificateGenerator.create({
    ...signed,
    subject: AUTHORITY_NAME,
    publicKey: root.publicKey,
    extensions: [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      await x509.SubjectKeyIdentifierExtension.create(root.publicKey),
      signedByRoot,
    ],
  });
  const certificate = await x509.X509CertificateGenerator.create({
    ...signed,
    subject: [{ CN: ['a service of the harness'] }],
    publicKey: leaf.publicKey,
    extensions: [
      new x509.SubjectAlternativeNameExtension(hosts.map((value) => ({ type: 'dns', value }))),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      await x509.SubjectKeyIdentifierExtension.create(leaf.publicKey),
      signedByRoot,
    ],
  });
  return {
    authority: `${authority.toString('pem')}\n`,
    trustStore: javaKeyStore(Buffer.from(authority.rawData)),
    key: String(KeyObject.from(leaf.privateKey).export({ type: 'pkcs8', format: 'pem' })),
    cert: `${certificate.toString('pem')}\n`,
  };
}

const hex = (text: string): Buffer => Buffer.from(text, 'hex');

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
