/**
 * All parties of a production site as real processes in one folder: log server, sidecars with their hooks, coordinator.
 * With `KEEP_SITE=1`, the folder `finality-site-…` stays in the temporary folder, with all books and output.
 */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { killUntilNoneFound, pidsStartedSince, undefinedIfThrows } from '../../../../conformance/io/launch/tree.ts';
import type { Composite } from '../../../../extras/production/coordinator/ports.ts';
import {
  type Compensation,
  type CompensationOrder,
  type CompositeOrder,
  createIssuerKeys,
  issueCompensation,
  issueComposite,
} from '../../../../extras/production/issuer/issuer.ts';
import { COMMAND } from '../../../../test/command.ts';
import { diskAt } from '../../../../test/conformance/io/power/machine.ts';
import { freePort } from '../../../../test/free-port.ts';
import { TOKENS } from '../sidecar/sidecars.ts';
import { Party } from './party.ts';

const BANK = fileURLToPath(new URL('bank.mjs', import.meta.url));
const END_MS = 120_000;
const built = (name: string): string => join(dirname(COMMAND[0]), `${name}.js`);
/** The URL of a store stays as it is. */
const withToken = (url: string, caller: keyof typeof TOKENS): string =>
  url.replace('http://', `http://${caller}:${TOKENS[caller]}@`);

/** What differs from a payment of 100 at the sink that has the child's name. */
export type Children = Readonly<Record<string, Partial<CompositeOrder['children'][number]>>>;

const inFull = (children: Children): CompositeOrder['children'] =>
  Object.entries(children).map(([childId, own]) => ({ childId, sinkId: childId, act: { cents: 100 }, ...own }));

/** A line of a provider's books. That of a refund has the `compositeId` of the payment. */
export interface Booking {
  readonly what: string;
  readonly key: string;
  readonly compositeId: string;
}

export class ProductionSite {
  readonly folder = mkdtempSync(join(tmpdir(), 'finality-site-'));
  readonly parties = new Map<string, Party>();
  private readonly keys = createIssuerKeys('issuer-1');
  private readonly sinks = new Map<string, Party>();

  private readonly hasDisks: boolean;

  /** With `hasDisks`, each party keeps its files in NAME.data, whose power can be cut. */
  constructor(hasDisks = false) {
    this.hasDisks = hasDisks;
    const callers = { coordinator: [TOKENS.coordinator], service: [TOKENS.service] };
    writeFileSync(this.path('keys.json'), JSON.stringify({ keys: [this.keys.publicKey] }));
    writeFileSync(this.path('callers.json'), JSON.stringify(callers));
  }

  path(name: string): string {
    return join(this.folder, name);
  }

  /** From the site's folder. */
  fileOf(party: string, name: string): string {
    return this.hasDisks ? `${party}.data/${name}` : name;
  }

  logServer(store = `sqlite:${this.fileOf('log', 'log.sqlite')}`, name = 'log'): Promise<Party> {
    return this.started(name, [built('log-server'), '--store', store, '--callers', 'callers.json']);
  }

  /** `hooks`: by default `bank.mjs`, which keeps its books in NAME.books. */
  async sidecar(name: string, log: string, more: readonly string[] = [], hooks = bankHooks(name)): Promise<Party> {
    const journal = `sqlite:${this.fileOf(name, `${name}.sqlite`)}`;
    const files = ['--keys', 'keys.json', '--callers', 'callers.json', '--journal', journal];
    const party = await this.started(name, [
      ...COMMAND,
      'sidecar',
      hooks,
      '--sink-id',
      name,
      '--log',
      withToken(log, 'service'),
      ...files,
      ...more,
    ]);
    this.sinks.set(name, party);
    return party;
  }

  /** Of the sidecars that were started before. */
  coordinator(log: string, more: readonly string[] = []): Promise<Party> {
    const sinks = [...this.sinks].flatMap(([name, { url }]) => ['--sink', `${name}=${withToken(url, 'coordinator')}`]);
    const data = this.fileOf('coordinator', 'joins');
    return this.started('coordinator', [
      built('coordinator'),
      '--data',
      data,
      '--callers',
      'callers.json',
      '--log',
      withToken(log, 'coordinator'),
      ...sinks,
      ...more,
    ]);
  }

  /** Issues a composite and stages its acts. `messages` has the params of prepare, commit and abort, by child. */
  async order(compositeId: string, children: Children, terms: Partial<CompositeOrder> = {}) {
    await this.stage(compositeId, children);
    const composite = this.issue(compositeId, children, terms);
    const register = { compositeId, compositeDigest: composite.compositeDigest };
    const messages = composite.children.map(({ childId, handle, ttlMs }) => ({ ...register, childId, handle, ttlMs }));
    return { composite, register, messages };
  }

  async stage(compositeId: string, children: Children): Promise<void> {
    for (const child of inFull(children)) await this.stageAt(child.sinkId, { compositeId, ...child });
  }

  issue(compositeId: string, children: Children, terms: Partial<CompositeOrder> = {}): Composite {
    return issueComposite(this.keys.privateKey, { compositeId, children: inFull(children), ...terms });
  }

  /** Issues a compensation and stages its act. */
  async compensation(order: CompensationOrder): Promise<Compensation> {
    const compensation = issueCompensation(this.keys.privateKey, order);
    await this.stageAt(order.sinkId, compensation);
    return compensation;
  }

  books(name: string): readonly Booking[] {
    const file = this.path(`${name}.books`);
    const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
    return lines
      .map((line) => line.split(' '))
      .map(([what = '', key = '', compositeId = '']) => ({ what, key, compositeId }));
  }

  count(name: string, what: 'held' | 'paid' | 'released' | 'refunded'): number {
    return this.books(name).filter((line) => line.what === what).length;
  }

  async close(): Promise<void> {
    await Promise.all([...this.parties.values()].map((party) => party.stop('SIGKILL')));
    await Promise.all([...this.parties.values()].map(({ disk }) => disk?.close()));
    await this.endOrphans();
    if (process.env.KEEP_SITE === undefined) rmSync(this.folder, { recursive: true, force: true });
  }

  /** The processes that work in the site's folder. */
  private processes(): readonly number[] {
    const folder = undefinedIfThrows(() => realpathSync(this.folder));
    if (folder === undefined) return [];
    return pidsStartedSince(1).filter((pid) => undefinedIfThrows(() => readlinkSync(`/proc/${pid}/cwd`)) === folder);
  }

  /** Hooks outlive a sidecar that was killed, and would write their books while the folder is removed. */
  private async endOrphans(): Promise<void> {
    killUntilNoneFound(() => this.processes());
    const haveEnded = await waitUntil(async () => this.processes().length === 0, END_MS);
    if (!haveEnded) throw new Error(`the processes ${this.processes().join(', ')} still work in ${this.folder}`);
  }

  private async stageAt(sinkId: string, params: object): Promise<void> {
    const response = await this.sinks.get(sinkId)?.call('sink.stage', params);
    if (response?.error !== undefined || response?.status !== undefined)
      throw new Error(`${sinkId} has not staged the act: ${JSON.stringify(response)}`);
  }

  private async started(name: string, args: readonly string[]): Promise<Party> {
    const data = this.path(`${name}.data`);
    if (this.hasDisks) mkdirSync(data);
    const party = new Party(this.folder, name, await freePort(), args, this.hasDisks ? diskAt(data) : undefined);
    this.parties.set(name, party);
    return party.start();
  }
}

export const bankHooks = (name: string): string => `stdio:'${process.execPath}' '${BANK}' ${name}`;
