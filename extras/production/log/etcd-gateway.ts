/**
 * An HTTP client for etcd's JSON gateway, with login; etcd.ts uses it. It does not use `fetch`, which takes neither a CA nor a client certificate. It connects
 * to `via`, which may be the suite's proxy, while `server()` is the real address, for TLS and the Host header.
 */

import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { addressText } from '../../../conformance/io/address.ts';
import { excerpt } from '../../../model/excerpt.ts';
import { type Connection, DEFAULT_STORE_TIMEOUT_MS } from './store.ts';
import { tlsOptions } from './tls.ts';

const MOST_CONNECTIONS = 64;
/** A token lives in the memory of one node, expires, and is outdated by a change of users or roles. */
const OLD_TOKEN = /invalid auth token|revision of auth store is old/;

export class EtcdGateway {
  private readonly connection: Connection;
  private readonly agent: http.Agent;
  private token: Promise<string> | undefined;

  constructor(connection: Connection) {
    this.connection = connection;
    /** A resumed TLS session would skip the check of the name. */
    this.agent = new (connection.tls === null ? http : https).Agent({
      keepAlive: true,
      maxCachedSessions: 0,
      maxSockets: MOST_CONNECTIONS,
    });
  }

  /** Calls the API. A call that was refused for its token has done nothing, so it is retried with a new one. */
  async ask<T>(path: string, body: object): Promise<T> {
    if (this.connection.user === '') return this.post(path, body);
    const token = this.loggedIn();
    try {
      return await this.post(path, body, await token);
    } catch (error) {
      if (!OLD_TOKEN.test(String(error))) throw error;
      if (this.token === token) this.token = undefined;
      return this.post(path, body, await this.loggedIn());
    }
  }

  /** Fetches a page that needs no login, such as `version`. */
  get(path: string): Promise<string> {
    return this.request(`/${path}`, {});
  }

  close(): void {
    this.agent.destroy();
  }

  /** Calls share one login, because checking a password is slow on purpose. */
  private loggedIn(): Promise<string> {
    const { user: name, password } = this.connection;
    this.token ??= this.post<{ readonly token: string }>('auth/authenticate', { name, password }).then(
      ({ token }) => token,
      (error: unknown) => {
        this.token = undefined;
        throw error;
      },
    );
    return this.token;
  }

  private async post<T>(path: string, body: object, authorization?: string): Promise<T> {
    const headers = { 'content-type': 'application/json', ...(authorization === undefined ? {} : { authorization }) };
    return JSON.parse(await this.request(`/v3/${path}`, headers, JSON.stringify(body))) as T;
  }

  private async request(path: string, headers: http.OutgoingHttpHeaders, body?: string): Promise<string> {
    const { via, server, tls, timeoutMs = DEFAULT_STORE_TIMEOUT_MS } = this.connection;
    const at = server();
    const options = {
      ...(tls === null ? {} : tlsOptions(tls, server)),
      ...('path' in via ? { socketPath: via.path } : via),
      path,
      method: body === undefined ? 'GET' : 'POST',
      headers: { ...headers, host: 'path' in at ? 'localhost' : addressText(at) },
      agent: this.agent,
      signal: AbortSignal.timeout(timeoutMs),
    };
    const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
      (tls === null ? http : https).request(options, resolve).on('error', reject).end(body);
    });
    const answer = await text(response);
    if (response.statusCode !== 200) throw new Error(`etcd answers ${response.statusCode}: ${reasonIn(answer)}`);
    return answer;
  }
}

/** Up to 3.5 the reason is in `error`, and from 3.6 on only in `message`. */
function reasonIn(answer: string): string {
  try {
    const { error, message } = JSON.parse(answer) as Readonly<Record<string, unknown>>;
    return String(message ?? error ?? answer);
  } catch {
    return excerpt(answer.trim());
  }
}
