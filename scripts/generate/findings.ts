/**
 * `npm run generate -- findings` writes the output of `finality findings`, our review of the Internet-Draft, to docs/generated/findings.md. If the command
 * fails, the page stays as it is.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const command = fileURLToPath(new URL('../../package/finality.ts', import.meta.url));
const page = execFileSync(process.execPath, ['--import', 'tsx', command, 'findings'], {
  stdio: ['ignore', 'pipe', 'inherit'],
});
writeFileSync(new URL('../../docs/generated/findings.md', import.meta.url), page);
