/** The processor time in which the logs of two parties are judged, at 5,000 lines and at ten times as many. */
import { type Logs, runsOf, TOKEN_GAME, verdictsOn } from '../extras/own-models/test/party/joint/logs.ts';

const LINES = 5_000;

function secondsFor(logs: Logs): number {
  const before = process.cpuUsage();
  const verdicts = verdictsOn(TOKEN_GAME, logs, true);
  if (Object.values(verdicts).some((verdict) => verdict !== 'held')) throw new Error(JSON.stringify(verdicts));
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

const [short, long] = [runsOf(TOKEN_GAME)(1, LINES), runsOf(TOKEN_GAME)(1, 10 * LINES)];
/** The first run only warms the compiler up. */
secondsFor(short);
const seconds = { short: secondsFor(short), long: secondsFor(long) };
const figures = { ...seconds, ratio: seconds.long / seconds.short, linesPerSecond: (10 * LINES) / seconds.long };
process.stdout.write(`${JSON.stringify(figures)}\n`);
