/**
 * Starts the sidecar of `finality sidecar`: it opens the journal (the sink's durable record of its promises), the user's hooks, the kit and the HTTP server.
 * It closes them in the reverse order. `conceal` hides secrets in the text of the log.
 */

import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as z from 'zod';
import { isLoopback } from '../../../../conformance/io/address.ts';
import { within } from '../../../../conformance/io/clock.ts';
import { openHooks } from '../../../../conformance/kit/hooks/open.ts';
import { EXIT } from '../../../../runs/exit.ts';
import { readBytes } from '../../../../runs/files.ts';
import { badInput, InputError, orThrow, usageError } from '../../../../runs/input-error.ts';
import { secretHiderForRun } from '../../../../runs/run-secrets.ts';
import { type Callers, callersIn } from '../../callers.ts';
import * as kit from '../../sink/index.ts';
import { keysSchema } from '../../sink/keys.ts';
import { type OwnOptions, openSink as openKit, openSinkUnderTest } from '../../sink/open.ts';
import { journalUrl } from './journal-url.ts';
import { listenerFor, type Report } from './server.ts';

export interface SidecarOptions {
  readonly sinkId: string;
  readonly journal?: string;
  readonly restored?: boolean;
  readonly acceptSetting?: readonly string[];
  readonly log?: string;
  /** This option and the next three are paths of files. */
  readonly keys?: string;
  readonly callers?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly allowPlainHttp?: boolean;
  readonly host: string;
  readonly port: number;
  /** This option and the next three are in ms. */
  readonly retry: number;
  readonly callTimeout: number;
  readonly grace: number;
  readonly alertAfter: number;
  readonly underTest?: 'sink' | 'system';
}

export interface Sidecar {
  /** Resolves if the journal has failed. */
  readonly failed: Promise<unknown>;
  close(): Promise<void>;
}

/** How long a shutdown waits for the last responses to be sent. */
const DRAINING_MS = 1_000;
/** Longer than the minute for which proxies keep a connection. */
const IDLE_MS = 75_000;
const NEW_JOURNAL =
  'this is a new journal. If the sink has run before, its promises are not here: stop it, and bring its journal back or give --restored';

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
const bytesOf = (path: string): Buffer => Buffer.from(orThrow(path, readBytes(path)));

/** Reads an effects file that describes the hooks. Most hooks have none, so its reader is imported only here. */
async function readFile(path: string) {
  const { SIDECAR_FILE, withoutSamples } = await import('../../../../conformance/hooks/file/file.ts');
  const file = await (await import('../../../../runs/inputs/document-file.ts')).readDocumentOrThrow(path, SIDECAR_FILE);
  return { hooks: withoutSamples(file), written: file.spec.source.file };
}

/** Neither file is ever quoted: both hold secrets. */
function fileOf<T>(path: string, schema: z.ZodType<T>): T {
  const text = new TextDecoder().decode(bytesOf(path));
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw badInput(`${path} is not JSON`, 'docs/extras/production/sidecar.md shows the files of keys and callers');
  }
  const read = schema.safeParse(value);
  if (read.success) return read.data;
  const problems = read.error.issues.map(({ path, message }) => ({ pointer: path.join('/'), reason: message }));
  throw new InputError(
    path,
    problems.map((each) => ({ ...each, remedy: '' })),
  );
}

function callersFrom(path: string): Callers {
  const file = fileOf(path, z.unknown());
  try {
    return callersIn(file, ['coordinator', 'service']);
  } catch (error) {
    throw badInput(`${path}: ${messageOf(error)}`);
  }
}

function checkOptions({ log, keys, callers, tlsCert, tlsKey, host, underTest, allowPlainHttp }: SidecarOptions): void {
  if ((tlsCert === undefined) !== (tlsKey === undefined)) throw usageError('give both --tls-cert and --tls-key');
  if (underTest !== undefined) {
    if (log !== undefined || keys !== undefined)
      throw usageError('under test the harness names the log and the keys', 'leave out --log and --keys');
    if (!isLoopback(host)) throw usageError('under test a sidecar listens on loopback only', 'leave out --host');
    return;
  }
  const missing = Object.entries({ log, keys, callers }).flatMap(([name, is]) => (is === undefined ? `--${name}` : []));
  if (missing.length > 0) throw usageError(`a sidecar needs ${missing.join(', ')}`, 'see finality sidecar --help');
  if (!isLoopback(host) && tlsCert === undefined && allowPlainHttp !== true)
    throw usageError(
      `at --host ${host}, tokens and handles would cross the network in clear`,
      'Give --tls-cert and --tls-key. If TLS ends in front of the sidecar, or only trusted machines are on the network, give --allow-plain-http.',
    );
  if (log?.startsWith('sqlite:'))
    throw usageError(
      'a log in SQLite belongs to one machine, and the coordinator must reach it too',
      'serve it with the log server of examples/coordinator, and give its http:// URL',
    );
}

async function serverFor({ tlsCert, tlsKey }: SidecarOptions): Promise<Server> {
  if (tlsCert === undefined || tlsKey === undefined) return createServer();
  return (await import('node:https')).createServer({ cert: bytesOf(tlsCert), key: bytesOf(tlsKey) });
}

/** Resolves once it listens. */
export async function startSidecar(target: string, options: SidecarOptions, write: Report): Promise<Sidecar> {
  checkOptions(options);
  const {
    sinkId,
    log = '',
    restored = false,
    underTest,
    acceptSetting: acceptSettings = [],
    callTimeout: timeoutMs,
  } = options;
  const callers = options.callers === undefined ? undefined : callersFrom(options.callers);
  const { keys = [] } = options.keys === undefined ? {} : fileOf(options.keys, z.object({ keys: keysSchema }));
  const where = journalUrl(options.journal);
  const secrets = [...(callers?.tokens ?? []), ...keys.flatMap((key) => ('k' in key ? key.k : []))];
  const given = { given: [target, where, log], headers: secrets.map((each) => `Authorization: Bearer ${each}`) };
  let conceal = secretHiderForRun(given);
  /** The functions that close what has been opened, in the order in which they must run. */
  const opened: (() => Promise<unknown>)[] = [];
  let isServing = true;
  const close = async (): Promise<void> => {
    isServing = false;
    for (const each of opened.splice(0))
      await each().catch((error) => write('warn', 'closing failed', { error: conceal(messageOf(error)) }));
  };
  const { promise: failure, resolve: fail } = Promise.withResolvers<Error>();
  const failed = failure.then((error) => write('error', 'the journal has failed', { error: conceal(error.message) }));

  let canAlert = true;
  const alert = ({ message, ...about }: kit.Alert): Promise<void> =>
    new Promise((resolve, reject) => {
      write('error', message, { alert: true, ...about }, (error) => {
        canAlert = !error;
        if (error) reject(error);
        else resolve();
      });
    });

  async function openSink(journal: kit.JournalStore, providerUrl?: string): Promise<kit.Sink> {
    const printed = (text: string) => write('info', 'the hooks printed', { text: conceal(text.trimEnd()) });
    const reportRestart = (why: string) => write('warn', 'the hooks are restarted', { error: why });
    const hooks = await openHooks(target, {
      timeoutMs,
      printed,
      onUnresponsive: reportRestart,
      readFile: async (path) => {
        const file = await readFile(path);
        conceal = secretHiderForRun({ ...given, described: file.written });
        return file.hooks;
      },
      ...(providerUrl && { providerUrl }),
    });
    opened.unshift(hooks.close);
    const own: OwnOptions & Pick<kit.SinkOptions, 'alert'> = {
      ...{ sinkId, hooks, timeoutMs, retryMs: options.retry, graceMs: options.grace, alertAfterMs: options.alertAfter },
      journal,
      alert,
      warn: (what, error, about) => write('warn', what, { ...about, error: conceal(messageOf(error)) }),
    };
    const sink = await (underTest ? openSinkUnderTest(own, underTest) : openKit({ ...own, log, keys, acceptSettings }));
    opened.unshift(sink.close);
    void sink.failed.then(fail);
    return sink;
  }

  try {
    const server = await serverFor(options);
    const { close: closeJournal, ...journal } = await kit.openJournal(where, { restored }).catch((error) => {
      throw new Error(`the journal ${conceal.command(where)} cannot be opened: ${messageOf(error)}`);
    });
    opened.push(async () => closeJournal?.());
    const isNew = underTest === undefined && (await journal.load('live')).length === 0;
    /** Under the test of a sink, the provider is the harness's, whose URL comes with `initialize` as `world.url`. */
    let sink = underTest === 'sink' ? undefined : Promise.resolve(await openSink(journal));
    const handle = async (method: string, params: unknown): Promise<object> => {
      if (method === 'initialize') sink ??= openSink(journal, Object(params).world?.url);
      if (sink === undefined) throw new Error('under test, initialize comes first');
      return (await sink).handle(method, params);
    };
    server.keepAliveTimeout = IDLE_MS;
    server.on(
      'request',
      listenerFor({
        handle,
        isServing: () => isServing,
        canAlert: () => canAlert,
        recognise: callers?.recognise,
        report: write,
      }),
    );
    await once(server.listen(options.port, options.host), 'listening');
    server.on('error', (error) => write('warn', 'the server failed', { error: error.message }));
    const { address, family, port } = server.address() as AddressInfo;
    const url = `http${options.tlsCert ? 's' : ''}://${family === 'IPv6' ? `[${address}]` : address}:${port}`;
    write('info', 'listening', { url, sinkId, journal: conceal.command(where), underTest });
    if (isNew) write('warn', NEW_JOURNAL, { journal: conceal.command(where) });
    return {
      failed,
      async close() {
        const drained = new Promise((resolve) => server.close(resolve));
        await close();
        await within(drained, DRAINING_MS);
        server.closeAllConnections();
      },
    };
  } catch (error) {
    await close();
    if (error instanceof InputError) throw error;
    throw new InputError('', [{ pointer: '', reason: conceal(messageOf(error)), remedy: '' }], EXIT.targetUnusable);
  }
}
