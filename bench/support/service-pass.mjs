/**
 * `node service-pass.mjs ROOT SERVICE OPTIONS FILE`: one pass of the build in ROOT on a service of `services.mjs`. OPTIONS are further
 * options of the suite, as JSON. FILE gets the verdicts, the pause points that were reached, and the requests.
 */
import { writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { load } from './pause-point-probe.mjs';
import { enterService } from './services.mjs';

const [root, service, optionsAsJson, file] = process.argv.slice(2);

const pausePoints = [];
globalThis.pausePoints = pausePoints;
registerHooks({ load });
const { runConformance } = await import(`${root}/dist/index.js`);

const requests = [];
const unrecordedFetch = fetch;
globalThis.fetch = (url, request) => {
  requests.push({ path: new URL(url).pathname, body: request.body });
  return unrecordedFetch(url, request);
};

const { createHooks, options } = await enterService(service);
const { ok, text, result } = await runConformance('hooks', createHooks, { ...options, ...JSON.parse(optionsAsJson) });
if (!ok) throw new Error(text);
if (pausePoints.length === 0) throw new Error(`pause-point-probe.mjs has seen no attempt of the build in ${root}`);
const verdicts = result.cases.map(({ id, verdict }) => `${id}: ${verdict.verdict}`);
writeFileSync(file, JSON.stringify({ verdicts, gaps: result.unseen, pausePoints, requests }));
