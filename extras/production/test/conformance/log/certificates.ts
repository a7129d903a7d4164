/** A CA, and what it has signed, made on the spot by openssl. */
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

export type Certificates = Readonly<Record<'ca' | 'otherCa' | 'cert' | 'key' | 'clientCert' | 'clientKey', string>>;

/**
 * The server is `localhost` and nothing else, so a client that took the proxy's 127.0.0.1 for its name would fail. No
 * subject has a common name, which etcd's gateway refuses beside a password.
 */
export function makeCertificates(folder: string): Certificates {
  mkdirSync(folder);
  const make = (name: string, ...more: readonly string[]) => {
    const [cert, key] = [join(folder, `${name}.pem`), join(folder, `${name}.key`)];
    const options = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-days', '2'];
    execFileSync(
      'openssl',
      ['req', '-x509', ...options, '-subj', `/O=${name}`, '-out', cert, '-keyout', key, ...more],
      {
        stdio: 'pipe',
      },
    );
    return [cert, key] as const;
  };
  const [ca, caKey] = make('ca');
  const signed = ['-CA', ca, '-CAkey', caKey, '-addext', 'basicConstraints=CA:FALSE'];
  const [cert, key] = make('server', ...signed, '-addext', 'subjectAltName=DNS:localhost');
  const [clientCert, clientKey] = make('client', ...signed);
  return { ca, otherCa: make('other')[0], cert, key, clientCert, clientKey };
}
