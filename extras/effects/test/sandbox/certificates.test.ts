import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import { expect, test } from 'vitest';
import { certificatesFor } from '../../../../extras/effects/sandbox/certificates.ts';

test('the authority has signed a certificate for the hosts, and for no other', async () => {
  const { authority, key, cert } = await certificatesFor(['bank.test', 'mail.test']);
  const [root, leaf] = [new X509Certificate(authority), new X509Certificate(cert)];
  expect([root.ca, leaf.ca, leaf.checkIssued(root), leaf.verify(root.publicKey)]).toEqual([true, false, true, true]);
  expect(['mail.test', 'other.test'].map((host) => leaf.checkHost(host))).toEqual(['mail.test', undefined]);
  expect(() => createSecureContext({ key, cert })).not.toThrow();
});
