/**
 * A target behind HTTP. The harness posts each request to the target's URL, and the target calls the decision log and the provider at
 * the URLs that `initialize` names. The user's commands, if there are any, start and kill it. Every request and command ends with its
 * incarnation.
 */

import { excerpt } from '../../../../model/excerpt.ts';
import { parseJsonOrUndefined } from '../../../../model/lenient.ts';
import { waitUntil } from '../../../io/clock.ts';
import { httpPostJson, reasonOfFetchError, respondsAt, UnusableAnswer } from '../../../io/http-request.ts';
import { Process, runScript } from '../../../io/launch/process.ts';
import type { Wire, WireListener } from '../wire/wire.ts';
import { CannotStart, type EnvironmentVariables, type Incarnation, type Target } from './target.ts';

/** The flags by which the harness controls a server: the target itself, or the database behind it (`commanded-server.ts`). */
export interface ServerCommands {
  /** Starts the server, with FINALITY_DATA_DIR. The server must respond soon after. */
  readonly start?: string;
  /** Kills the server as SIGKILL would. */
  readonly kill?: string;
  /** HOST:PORT of a standby node of the database. */
  readonly standby?: string;
  /** Partitions the standby from the other nodes. */
  readonly cut?: string;
  /** Undoes `cut`. */
  readonly heal?: string;
  /** Ends the primary, and lets the standby take over. */
  readonly failover?: string;
}

/** All flags about a target at a URL. The additional ones are for an agent that speaks A2A, and become its `Service` (see `target.ts`). */
export interface HttpCommands extends ServerCommands {
  /** The task that the agent is given. */
  readonly order?: string;
  /** `Name: value`, for every request to the agent. */
  readonly headers?: readonly string[];
  /** A file with the key that verifies the agent's card. */
  readonly cardKey?: string;
  /** `--allow-origin`: further origins to which the agent's card may direct requests. */
  readonly allowOrigin?: string;
  /** `--left-standing`: whether the agent fails if a canceled task leaves an effect applied (`Service.mustUndo`). */
  readonly leftStanding?: string;
}

const STARTING_MS = 10_000;
/** For `--kill-cmd`, and for the server to be gone after it. */
export const KILL_TIMEOUT_MS = 10_000;
/** The timeout of a GET that checks whether the server is up. Once a server has outlasted `KILL_TIMEOUT_MS`, its later kills wait only this long. */
const RESPONDING_MS = 1_000;
/** The timeout of a GET that checks whether the server is gone. */
const QUICK_PROBE_MS = 15;
/** The commands of servers that still responded long after a kill, as one does behind a proxy or under a service manager. */
const stillRespondAfterKill = new WeakSet<HttpCommands>();

export function httpTarget(url: string, commands: HttpCommands = {}): Target {
  const canCrash = commands.start !== undefined && commands.kill !== undefined;
  return {
    name: url,
    reachesUrls: true,
    needsFolder: true,
    severalAtOnce: false,
    cannotCrash: canCrash ? null : 'it cannot be killed: give --kill-cmd and --start-cmd',
    takesVariables: canCrash,
    start: async (dataDir, isGivenUp = () => false, variables = {}) => {
      const incarnation = new HttpIncarnation(url, commands);
      await incarnation.open(dataDir, isGivenUp, variables);
      return incarnation;
    },
  };
}

class HttpIncarnation implements Incarnation {
  private readonly url: string;
  private readonly commands: HttpCommands;
  private listener: WireListener | undefined;
  private readonly over = new AbortController();
  /** The part of each incomplete response that has arrived, by the id of the request. */
  private readonly soFar = new Map<unknown, string>();
  private starting: Process | undefined;

  constructor(url: string, commands: HttpCommands) {
    this.url = url;
    this.commands = commands;
  }

  async open(dataDir: string, isGivenUp: () => boolean, variables: EnvironmentVariables): Promise<void> {
    if (this.commands.start === undefined) return;
    const env = { ...process.env, ...variables };
    this.starting = new Process({ command: this.commands.start, kind: 'script', dataDir, env });
    if (await waitUntil(async () => isGivenUp() || (await respondsAt(this.url, RESPONDING_MS)), STARTING_MS)) return;
    await this.kill();
    throw new CannotStart(`nothing answers at ${this.url} ${STARTING_MS} ms after: ${this.commands.start}`);
  }

  connect(listener: WireListener): Wire {
    this.listener = listener;
    return {
      send: (message) => void this.send(message as Readonly<Record<string, unknown>>),
      close: () => {
        this.listener = undefined;
      },
      soFar: (id) => this.soFar.get(id),
    };
  }

  private async send(message: Readonly<Record<string, unknown>>): Promise<void> {
    const { signal } = this.over;
    const { id } = message;
    try {
      const progress = (what: string) => void this.soFar.set(id, what);
      const { status, text } = await httpPostJson(this.url, message, { signal, progress });
      const response = messageIn(text);
      /** An ordinary service answers an unknown request with JSON too, but never with the id of the request. */
      const isOtherService = message.method === 'initialize' && response !== undefined && !('id' in response);
      if (response === undefined || isOtherService) throw new UnusableAnswer(`HTTP ${status}, and ${described(text)}`);
      if (!signal.aborted) this.listener?.message(response);
    } catch (error) {
      if (signal.aborted) return;
      const hasResponded = error instanceof UnusableAnswer;
      const why = hasResponded ? error.message : `${this.url} does not answer: ${reasonOfFetchError(error)}`;
      this.listener?.trouble({ kind: 'no answer', id, isThere: hasResponded, why });
    } finally {
      this.soFar.delete(id);
    }
  }

  /** Requests stay open until the server is dead. It could take a closed request for a caller that has changed its mind. */
  async kill(): Promise<void> {
    if (this.commands.kill !== undefined) {
      await runScript(this.commands.kill, KILL_TIMEOUT_MS);
      const withinMs = stillRespondAfterKill.has(this.commands) ? RESPONDING_MS : KILL_TIMEOUT_MS;
      if (!(await waitUntil(async () => !(await respondsAt(this.url, QUICK_PROBE_MS)), withinMs)))
        stillRespondAfterKill.add(this.commands);
    }
    /** A start command that stays in the foreground is the server, or its shell. */
    void this.starting?.kill();
    this.over.abort();
  }

  ended(): Promise<string | undefined> {
    return Promise.resolve('it is a server, and stays');
  }

  log(): string {
    return '';
  }
}

/** Parses a response. Any JSON object counts as a message here, and `Peer` checks its fields. */
function messageIn(text: string): object | undefined {
  const read = parseJsonOrUndefined(text);
  return typeof read === 'object' && read !== null ? read : undefined;
}

const described = (text: string): string => (text === '' ? 'no body' : `a body that is no message: ${excerpt(text)}`);
