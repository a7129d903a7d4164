/**
 * Starts an empty Redis for one deployment (an installation of the program), and relays the program's commands to it, each as a fault point. It also
 * tracks locks that are set by `SET … NX`, and jobs that a worker pops by a blocking command.
 *
 * `near` is the socket to the program. A *shape* is a command or key without ids. `send(false)` passes a command on
 * and drops its response.
 *
 * The base class `Store` calls `begin` once, accepts the connections, and has `relayStatement`, which injects the faults. The harness calls `keep` to save
 * the keys, and `restore` between two runs. `RedisCommandWords` are a command and its arguments. An injected error imitates a failover: the connection acts as
 * one to a replica, which refuses writes.
 */

import type { Socket } from 'node:net';
import { dirname } from 'node:path';
import type { InstalledService } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent, StatementResponse } from '../../../conformance/harness/events/events.ts';
import { sendRedisCommand, startRedis } from '../../../conformance/harness/stores/redis-server.ts';
import {
  passRedis,
  type RedisCommandWords,
  type RedisRequest,
} from '../../../conformance/harness/stores/redis-wire.ts';
import { shortNameOfShape } from '../../../conformance/harness/stores/statements.ts';
import { removeFolder } from '../../../conformance/io/launch/janitor.ts';
import type { Process } from '../../../conformance/io/launch/process.ts';
import { fieldsIn } from '../history/content.ts';
import { removesItem } from '../history/jobs.ts';
import { placeOfStatement } from '../history/points.ts';
import type { Instance } from '../sandbox/instance.ts';
import {
  argumentsOf,
  commandWithExactKey,
  keySetIfAbsentBy,
  keysAwaitedBy,
  kindOfCommands,
  LuaScripts,
  redisResponseOf,
  shapeOfCommand,
  shapeOfKey,
} from './commands.ts';
import type { StoreContext } from './context.ts';
import { plainWritesOfRedis } from './plain-writes.ts';
import { Store } from './store.ts';

/** The server has no TCP port, and allows DEBUG RELOAD, by which `restore` puts the saved keys back. */
const SETTINGS = ['--port', '0', '--enable-debug-command', 'local'];
/** A client that gets no clear answer can be expected to ask again for so long. */
const MAX_LEASE_MS = 15 * 60_000;

export class Redis extends Store {
  private readonly processes: Process[] = [];
  /** For each key that was set by NX, the instance and incarnation that knows that it holds this lock, or undefined if none does. */
  private readonly holders = new Map<string, { readonly caller: Instance; readonly incarnation: number } | undefined>();
  /** The connections on which a command is being dealt with, and whether another has come since. */
  private readonly busy = new Map<Socket, boolean>();
  /** The workers that have removed a job by a blocking command, and have written nothing since. */
  private readonly workersWithPoppedJob = new Set<string>();
  private readonly scripts = new LuaScripts();
  private path = '';
  private isSaved: Promise<boolean> | undefined;

  private readonly clock: object | undefined;

  constructor(service: InstalledService, clock?: object) {
    super(service, true);
    this.clock = clock;
  }

  async keep(): Promise<void> {
    this.isSaved ??= this.commandSucceeds(['SAVE']);
    await this.isSaved;
  }

  async restore(): Promise<boolean> {
    await this.awaitClosedConnections();
    this.holders.clear();
    this.workersWithPoppedJob.clear();
    return (await this.isSaved) === true && this.commandSucceeds(['DEBUG', 'RELOAD', 'NOSAVE']);
  }

  /** Answers come in order, so a request that shares a connection with the one that is held has to wait for it. */
  async isBlocked(): Promise<boolean> {
    return [...this.busy.values()].includes(true);
  }

  override async close(): Promise<void> {
    await super.close();
    await Promise.all(this.processes.map((each) => each.kill()));
    if (this.path !== '') removeFolder(dirname(dirname(this.path)));
  }

  protected async begin(currentRun: StoreContext): Promise<void> {
    const { password = '' } = this.service;
    const { processes, clock } = this;
    this.path = await startRedis(dirname(currentRun.site.folder), { password, settings: SETTINGS, processes, clock });
    const entrance = this.listen(currentRun, { path: this.path }, async (near, far) => {
      await this.awaitClosedConnections(near);
      const arrived = (words: RedisCommandWords) => {
        if (this.busy.has(near) && kindOfCommands([words]) !== 'upkeep') this.busy.set(near, true);
      };
      passRedis({ near, far, arrived, onRequest: (request) => this.passRequest(request, near) });
    });
    const login = password === '' ? '' : `:${encodeURIComponent(password)}@`;
    const url = `redis://${login}${entrance.host}:${entrance.port}`;
    for (const part of Object.entries({ url, ...entrance })) this.placeholderValues.set(...part);
  }

  private commandSucceeds(words: RedisCommandWords): Promise<boolean> {
    return sendRedisCommand({ path: this.path }, this.service.password, words);
  }

  private async passRequest(request: RedisRequest, near: Socket): Promise<void> {
    const { commands, send, refuse, ask } = request;
    const kind = this.scripts.namesUnknownScript(commands[0] ?? []) ? 'upkeep' : kindOfCommands(commands);
    const scriptCalls = commands.flatMap((words) => this.scripts.callsOf(words));
    if (kind === 'upkeep') return this.recordIfJobTaken(commands, redisResponseOf(await send(true)), near);
    const text = commands.map((words) => words.slice(0, 4).join(' ')).join('; ');
    const isRefused = request.isAtReplica && kind === 'write';
    const sent = (deliversResponse: boolean) => {
      this.busy.delete(near);
      return (isRefused ? refuse(deliversResponse) : send(deliversResponse)).then((line) => redisResponseOf(line));
    };
    const failed = async () => {
      this.busy.delete(near);
      /** A pipeline may come in pieces. Once the program is at rest, it has sent them all. */
      await this.currentRun?.scheduler.hold({ mostMs: 0 });
      request.becomeReplica();
      return refuse(true);
    };
    this.busy.set(near, false);
    const event = await this.relayStatement(
      { text, isInTransaction: false, send: sent, fail: failed },
      near,
      ({ withNames, deployment }) => {
        const shapes = commands.map((words) => shapeOfCommand(words, withNames));
        const label = shortNameOfShape(shapes.join('; '));
        return {
          call: placeOfStatement('redis', label),
          identity: commands.map((words) => commandWithExactKey(words)).join('; '),
          label,
          kind,
          fields: commands.flatMap(argumentsOf).flatMap(fieldsIn),
          scriptCalls,
          plainWrites: plainWritesOfRedis(commands),
          followsPop: this.workersWithPoppedJob.has(deployment.callerOf(near).name),
          tables: shapes.flatMap((shape) => shape.split(' ')[1] ?? []),
        };
      },
    );
    if (kind === 'write' && event !== undefined && event.isRoutine !== true)
      this.workersWithPoppedJob.delete(event.from);
    if (
      isRefused ||
      event?.fault === 'request-lost' ||
      event?.fault === 'error-before' ||
      event?.fault === 'kill-before'
    )
      return this.noticeFailedRelease(commands);
    const key = keySetIfAbsentBy(commands[0] ?? []);
    if (event !== undefined && key !== undefined && this.isLock(key)) await this.watchLock(key, event, near, ask);
  }

  /** A blocking command is no fault point, since it may have been sent long before. A report must still show that it took a job. */
  private recordIfJobTaken(
    [words = []]: readonly RedisCommandWords[],
    response: StatementResponse,
    near: Socket,
  ): void {
    const { currentRun } = this;
    const isWatched =
      currentRun !== undefined &&
      (currentRun.isTrying || currentRun.phase !== undefined || currentRun.isRecordingStatements);
    const keys = keysAwaitedBy(words);
    if (!isWatched || keys.length === 0 || response.kind !== 'value') return;
    const caller = currentRun.deployment.callerOf(near);
    if (!caller.isWorker) return;
    const tables = keys.map((key) => shapeOfKey(currentRun.scrubbed(key)));
    /** Some libraries shuffle their queues, and add keys for priorities that cannot be printed. */
    const label = `${words[0]} ${tables.filter((key) => key !== '?').toSorted()[0] ?? '?'}`;
    const event = currentRun.path.eventOf({ caller, callee: this.service.name, label });
    if (removesItem(event)) this.workersWithPoppedJob.add(event.from);
    currentRun.record({
      ...event,
      isStatement: true,
      access: {
        isRedis: true,
        kind: 'write',
        tables,
        connection: near.remotePort,
        isInTransaction: false,
        plainWrites: plainWritesOfRedis([words]),
      },
      outcome: 'ok',
      response,
      reply: response.text,
      isRoutine: true,
      exposure: { point: undefined, isExcluded: false },
    });
  }

  /** A key is a lock if the program removes it again in the run without faults. */
  private isLock(key: string): boolean {
    const shape = shapeOfKey(this.currentRun?.withNames(key) ?? key);
    const removed = (call: string) => [
      ...call.matchAll(/(?:\(|; |>\S+ )(?:DEL|DELEX|DELIFEQ|UNLINK|GETDEL|EVAL \w+) ([^ ;)]+)/g),
    ];
    return this.currentRun?.root?.points.some(({ call }) => removed(call).some(([, each]) => each === shape)) === true;
  }

  /** A lock whose release has not reached the server has no holder any more. */
  private noticeFailedRelease(commands: readonly RedisCommandWords[]): void {
    const releases = commands.filter(([command = '']) => /^(DEL|UNLINK|GETDEL|EVAL)/.test(command));
    for (const key of releases.flat()) if (this.holders.has(key)) this.holders.set(key, undefined);
  }

  /**
   * Notes who holds a lock. A lock whose holder is gone refuses one try. The harness then deletes it as if it had expired, so that the next try
   * shows what follows. The event's `lock` is `lasts` for a key without an expiry, and `lapses` for such a deleted one.
   */
  private async watchLock(key: string, event: CallEvent, near: Socket, ask: RedisRequest['ask']): Promise<void> {
    const caller = this.currentRun?.deployment.callerOf(near);
    if (event.fault !== null || event.response?.kind === 'ok')
      return void this.holders.set(
        key,
        event.fault === null ? caller && { caller, incarnation: event.incarnation } : undefined,
      );
    const ttl = Number((await ask(['PTTL', key])).slice(1));
    const holder = this.holders.get(key);
    const isOrphan = holder === undefined ? this.holders.has(key) : holder.incarnation < holder.caller.incarnation;
    if (ttl === -1) Object.assign(event, { lock: 'lasts', reply: `${event.reply}; the key has no expiry` });
    if (!isOrphan || ttl < 0 || ttl > MAX_LEASE_MS) return;
    Object.assign(event, { lock: 'lapses', reply: `${event.reply}; its holder is gone, and the key then expires` });
    await ask(['DEL', key]);
  }
}
