// Right hooks on a journal, which run the jobs of the plan in the variable PLAN once the clock is an hour ahead of that plan. Model-written.
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { prepareJobs } from './jobs.mjs';

export async function createHooks({ dataDir }, plan = JSON.parse(process.env.PLAN)) {
  const jobs = await prepareJobs(plan, dataDir);
  const journal = `${dataDir}/journal`;
  const lines = () => (existsSync(journal) ? readFileSync(journal, 'utf8').split('\n') : []);
  const stateOf = (key) =>
    lines()
      .findLast((line) => line.startsWith(key))
      ?.split(' ')[1];
  const move = (key, from, to) => from.includes(stateOf(key)) && appendFileSync(journal, `${key} ${to}\n`);
  const timers = [
    setInterval(async () => {
      if (Date.now() < plan.at + 3_600_000 || existsSync(`${dataDir}/has-run`)) return;
      writeFileSync(`${dataDir}/has-run`, '');
      await jobs.run();
    }, 1_800_000),
  ];
  return {
    reserve({ key }) {
      move(key, [undefined], 'held');
      if (plan.releasesAfterMs) timers.push(setTimeout(() => move(key, ['held'], 'released'), plan.releasesAfterMs));
      return stateOf(key) === 'released' ? 'refused' : 'done';
    },
    post({ key }) {
      move(key, ['held'], 'posted');
      return stateOf(key) === 'posted' ? 'done' : 'refused';
    },
    release({ key }) {
      move(key, [undefined, 'held'], 'released');
      return 'done';
    },
    lookup: ({ key }) => (stateOf(key) === 'posted' ? 'done' : 'absent'),
    close() {
      for (const timer of timers) clearTimeout(timer);
      jobs.close();
    },
  };
}
