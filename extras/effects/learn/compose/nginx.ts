/**
 * Drafts for `services.ts` a command that starts the machine's nginx with the configuration of a container. Under the harness, a process cannot become another
 * user, and can write only in its folder `{dir}`. So the command runs nginx as one process, on a copy of the configuration without users and logs.
 */
import { relative } from 'node:path';
import { shellWord } from '../../../../conformance/io/launch/shell.ts';
import type { Container } from './container.ts';
import { filesIn, hostPathOf } from './mounts.ts';
import { portIn } from './ports.ts';
import { type DraftedService, type Project, unlessEmpty } from './project.ts';

export interface Configuration {
  readonly paths: readonly string[];
  /** True if the files are those of `conf.d`, which belong inside the block `http`. */
  readonly isPart: boolean;
  /** The text of all these files, without comments. */
  readonly text: string;
}

/** `sed` removes these directives from the copy. */
const REMOVED = String.raw`(user|pid|daemon|master_process|error_log|access_log|[a-z_]+_temp_path)\s[^;]*|include\s[^;]*mime.types|listen\s+\[[^;]*`;
const TEMPORARY_FOLDERS = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((use) => `${use}_temp_path tmp;`);
const GLOBALS = 'daemon off; master_process off; user root root; pid nginx.pid; error_log stderr;';

export function nginxConfigurationOf({ sort, mounts }: Container, { files }: Project): Configuration | undefined {
  if (sort !== 'nginx') return undefined;
  const textOf = (path: string) => (files.text(path) ?? '').replace(/#.*/g, '');
  const main = hostPathOf('/etc/nginx/nginx.conf', mounts, files);
  const mainText = main === undefined ? '' : textOf(main);
  const parts = filesIn('/etc/nginx/conf.d', mounts, files)
    .filter(({ inContainer, onHost }) => inContainer.endsWith('.conf') && textOf(onHost) !== '')
    .map(({ onHost }) => onHost);
  const hasServer = /\bserver\s*\{/.test(mainText);
  if (main !== undefined && hasServer) return { paths: [main], isPart: false, text: mainText };
  return parts.length === 0 ? undefined : { paths: parts, isPart: true, text: parts.map(textOf).join('\n') };
}

export function nginxService(
  { name }: Container,
  { paths, isPart, text }: Configuration,
  { here, guess }: Project,
): DraftedService {
  const edits = [
    String.raw`s/(^|[;{[:space:]])(${REMOVED});/\1/g`,
    String.raw`s/(^|\s)http\s*\{/& access_log off; ${TEMPORARY_FOLDERS.join(' ')}/`,
  ];
  const sed = `sed -E ${edits.map((edit) => `-e ${shellWord(edit)}`).join(' ')}`;
  const sources = paths.map((path) => shellWord(relative(here, path))).join(' ');
  const copy = isPart ? `(echo 'events {} http {'; cat ${sources}; echo; echo '}') | ${sed}` : `${sed} ${sources}`;
  const start = `exec nginx -e stderr -p {dir} -c nginx.conf -g '${GLOBALS}'`;
  guess(`${name}: it is a gateway, so it has "faults: false". Put nginx 1.19.5 or later on the PATH.`);
  const foreign = text.match(/(?<![\w$])(?:include(?![^;]*mime\.types)|resolver|ssl_certificate|root)\s[^;{]*;/g) ?? [];
  if (foreign.length > 0)
    guess(`${name}: its configuration needs the container for "${foreign.join(' ')}". Remove or correct that.`);
  const listened = [...text.matchAll(/\blisten\s+(?:[\d.*]+:)?(\d+)\s*(?:default_server\s*)?;/g)];
  const [port = 80, ...ports] = new Set(listened.flatMap(([, number]) => portIn(number) ?? []));
  return { run: `${copy} > {dir}/nginx.conf && ${start}`, port, ports: unlessEmpty(ports), faults: false };
}
