// Makes the issuer's keys, and a token for each caller of the sidecar.
import { writeFileSync } from 'node:fs';
import { createIssuerKeys } from 'composite-finality/issuer';

const save = (file, text) => writeFileSync(file, text, { flag: 'wx', mode: 0o600 });
const { privateKey, publicKey } = createIssuerKeys('issuer-1');
const [coordinator, service] = [crypto.randomUUID(), crypto.randomUUID()];
save('issuer.json', JSON.stringify(privateKey));
save('keys.json', JSON.stringify({ keys: [publicKey] }));
save('callers.json', JSON.stringify({ coordinator: [coordinator], service: [service] }));
save('coordinator.token', coordinator);
save('service.token', service);
