/** A copy of a user's project, in which commands run as in the user's shell. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';

interface TestResult {
  readonly fullName: string;
  readonly status: string;
  readonly failureMessages: readonly string[];
}

const inherited = Object.entries(process.env).filter(
  ([name]) => !/^(VITEST|NODE_PATH|npm_config_local_prefix)/.test(name),
);

export class Project {
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;

  constructor(folder: string) {
    this.folder = folder;
    const PATH = `${join(folder, 'node_modules/.bin')}${delimiter}${process.env.PATH}`;
    this.env = { ...Object.fromEntries(inherited), PATH, NO_COLOR: '1' };
    mkdirSync(folder, { recursive: true });
  }

  /** `source`: a folder of the repository. */
  copy(source: string, into = '.'): void {
    cpSync(new URL(`../../${source}`, import.meta.url), join(this.folder, into), { recursive: true });
  }

  read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }

  /** Until the end of the test. */
  edit(file: string, from: string | RegExp, to: string): void {
    const before = this.read(file);
    expect(before).toMatch(from);
    writeFileSync(join(this.folder, file), before.replace(from, to));
    onTestFinished(() => writeFileSync(join(this.folder, file), before));
  }

  /** Returns the output. */
  run(script: string, exitCode = 0): string {
    const options = { cwd: this.folder, env: this.env, encoding: 'utf8', timeout: 1_000_000 } as const;
    const { status, stdout, stderr } = spawnSync('bash', ['-e', '-c', script], options);
    expect(status, `${script}\n${stdout}${stderr}`).toBe(exitCode);
    return `${stdout}${stderr}`;
  }

  /** `runner`: a command of vitest or Jest that reports in JSON. */
  test(runner: string, exitCode = 0): readonly TestResult[] {
    rmSync(join(this.folder, 'results.json'), { force: true });
    this.run(`${runner} --outputFile=results.json`, exitCode);
    const files: { assertionResults: TestResult[] }[] = JSON.parse(this.read('results.json')).testResults;
    return files.flatMap(({ assertionResults }) => assertionResults);
  }

  /** This field of the header of each stored run. */
  recorded(field: string): readonly string[] {
    const names = readdirSync(join(this.folder, '.finality/runs')).filter((name) => name.endsWith('.ndjson'));
    const pattern = new RegExp(`"${field}":"(.*?)"`);
    return names.flatMap((name) => pattern.exec(this.read(`.finality/runs/${name}`))?.[1] ?? []).sort();
  }
}

export const namesOf = (results: readonly TestResult[], wanted: string): readonly string[] =>
  results.filter(({ status }) => status === wanted).map(({ fullName }) => fullName.replace(/:.*/, ''));
