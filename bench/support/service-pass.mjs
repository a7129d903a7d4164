/**
 * `node service-pass.mjs ROOT OPTIONS FILE`: one pass of the build in ROOT on the wallet that is a service with a PostgreSQL database. The
 * suite starts both. The hooks and the ledger call the service by `fetch`, with a timeout of 5 s.
 *
 * OPTIONS are further options of the suite and of its `provider`, as JSON. With `hasDeposit`, the ledger has `deposit`.
 * FILE gets the verdicts, the pause points that were reached, and the requests.
 */
import { writeFileSync } from 'node:fs';
import { register } from 'node:module';
import { connect } from '../../test/conformance/hooks/one-verdict/wallet/books/inside.mjs';
import { setup } from '../../test/conformance/hooks/one-verdict/wallet/books/postgres.mjs';
import { hooksOf, ledgerOf } from '../../test/conformance/hooks/one-verdict/wallet/hooks.mjs';

const SERVICE = 'node test/conformance/hooks/one-verdict/wallet/whole-server.mjs';

const [root, optionsAsJson, file] = process.argv.slice(2);

const pausePoints = [];
globalThis.pausePoints = pausePoints;
register('./pause-point-probe.mjs', import.meta.url);
const { runConformance } = await import(`${root}/dist/index.js`);

const requests = [];
const unrecordedFetch = fetch;
globalThis.fetch = (url, request) => {
  requests.push({ path: new URL(url).pathname, body: request.body });
  return unrecordedFetch(url, request);
};

const { hasDeposit, provider, ...options } = JSON.parse(optionsAsJson);
const deposit = (setting) => connect(setting).deposit(setting.account, setting.amount);

const { ok, text, result } = await runConformance('hooks', hooksOf('inside', 'atomic'), {
  jobs: 1,
  ledger: { ...ledgerOf('inside', 'atomic').ledger, ...(hasDeposit && { deposit }) },
  provider: { run: SERVICE, ...provider },
  database: { kind: 'postgres', setup },
  ...options,
});
if (!ok) throw new Error(text);
if (pausePoints.length === 0) throw new Error(`pause-point-probe.mjs has seen no attempt of the build in ${root}`);
const verdicts = result.cases.map(({ id, verdict }) => `${id}: ${verdict.verdict}`);
writeFileSync(file, JSON.stringify({ verdicts, pausePoints, requests }));
