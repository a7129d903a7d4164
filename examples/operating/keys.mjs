// Makes the issuer's keys, and for each server a token for each of its callers.
import { writeFileSync } from 'node:fs';
import { createIssuerKeys } from 'composite-finality/issuer';

const save = (file, text) => writeFileSync(file, text, { flag: 'wx', mode: 0o600 });
const { privateKey, publicKey } = createIssuerKeys('issuer-1');
save('issuer.json', JSON.stringify(privateKey));
save('keys.json', JSON.stringify({ keys: [publicKey] }));
const callersOf = {
  bank: ['coordinator', 'service'],
  log: ['coordinator', 'service'],
  coordinator: ['service'],
  issuer: ['coordinator'],
};
for (const [server, callers] of Object.entries(callersOf)) {
  const tokens = callers.map((caller) => [caller, [crypto.randomUUID()]]);
  save(`${server}-callers.json`, JSON.stringify(Object.fromEntries(tokens)));
  for (const [caller, [token]] of tokens) save(`${caller}-at-${server}.token`, token);
}
