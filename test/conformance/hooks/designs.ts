/** Right hooks in three designs, as objects whose methods a mutant replaces. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { LaunchContext } from '../../../conformance/kit/hooks/environment.ts';
import type { HookCall } from '../../../conformance/kit/sink/hooks.ts';
import { providerKeyOf } from '../../../conformance/kit/sink/provider-key.ts';

/** Wider than the kit's type, because a mutant may say anything. */
export type Said = string | { readonly outcome: string; readonly reference: string };
export type Meanings = Readonly<Record<number, Said>>;
export type Form = Readonly<Record<string, unknown>>;

/** In place of a status. */
export const [NO_REPLY, TIMEOUT] = [0, 1];
export const MADE: Meanings = { 200: 'done', 201: 'done', 402: 'refused' };

/** On the test provider. */
export class OnProvider {
  readonly url: string;
  /** It is lost in a kill. */
  readonly memory = new Map<string, Said>();

  constructor({ providerUrl = '' }: LaunchContext) {
    this.url = providerUrl;
  }

  async send(route: string, form?: Form, key?: string): Promise<{ status: number; text: string }> {
    const [method = '', path] = route.split(' ');
    const headers = key === undefined ? {} : { 'idempotency-key': key };
    const body = form === undefined ? null : JSON.stringify(form);
    try {
      const reply = await fetch(`${this.url}${path}`, { method, headers, body, signal: AbortSignal.timeout(3_000) });
      return { status: reply.status, text: (await reply.text()).trim() };
    } catch (error) {
      return { status: Object(error).name === 'TimeoutError' ? TIMEOUT : NO_REPLY, text: '' };
    }
  }

  async call(route: string, meanings: Meanings, form?: Form, key?: string): Promise<Said> {
    return meanings[(await this.send(route, form, key)).status] ?? 'unknown';
  }

  name(call: HookCall): string {
    return encodeURIComponent(call.reservationId || providerKeyOf(call));
  }

  hold(call: HookCall, meanings = MADE, more: Form = {}): Promise<Said> {
    return this.call(`PUT /holds/${this.name(call)}`, meanings, { ...call.act, seconds: call.holdMs / 1000, ...more });
  }

  chargeOf(call: HookCall): Form {
    return {
      ...call.act,
      order: decodeURIComponent(this.name(call)),
      hold: call.reservationId && decodeURIComponent(this.name(call)),
    };
  }

  charge(call: HookCall, meanings: Meanings = {}, more: Form = {}, key = this.name(call)): Promise<Said> {
    return this.call(
      'POST /charges',
      { ...MADE, 410: 'refused', ...meanings },
      { ...this.chargeOf(call), ...more },
      key,
    );
  }

  void(call: HookCall, meanings: Meanings = {}): Promise<Said> {
    return this.call(`DELETE /holds/${this.name(call)}`, { 200: 'done', 410: 'done', ...meanings });
  }

  find(call: HookCall, meanings: Meanings = {}, at = 'charges'): Promise<Said> {
    return this.call(`GET /${at}/${this.name(call)}`, { 200: 'done', 404: 'absent', ...meanings });
  }

  reserve(call: HookCall): Promise<Said> {
    return this.hold(call);
  }

  post(call: HookCall): Promise<Said> {
    return this.charge(call);
  }

  async release(call: HookCall, meanings: Meanings = {}): Promise<Said> {
    const said = await this.void(call, { ...meanings, 404: 'absent' });
    if (said !== 'absent') return said;
    await this.hold(call);
    return this.void(call, meanings);
  }

  lookup(call: HookCall): Promise<Said> {
    return this.find(call);
  }
}

export class Refunding extends OnProvider {
  reverse(call: HookCall, meanings: Meanings = {}, more: Form = {}, key = this.name(call)): Promise<Said> {
    const form = {
      ...call.act,
      order: providerKeyOf(call),
      charge: call.parentReservationId || call.parentKey,
      ...more,
    };
    return this.call('POST /refunds', { ...MADE, ...meanings }, form, key);
  }

  override lookup(call: HookCall): Promise<Said> {
    return this.find(call, {}, call.parent === undefined ? 'charges' : 'refunds');
  }
}

const disks = new Map<string | undefined, Map<string, string>>();

/** With books of their own, which outlive a kill. */
export class OwnBooks {
  books: Map<string, string>;
  readonly memory = new Map<string, string>();

  constructor({ dataDir }: LaunchContext) {
    this.books = disks.get(dataDir) ?? new Map();
    disks.set(dataDir, this.books);
  }

  async reserve({ reservationId: key }: HookCall): Promise<Said> {
    if (!this.books.has(key)) this.books.set(key, 'held');
    return this.books.get(key) === 'released' ? 'refused' : 'done';
  }

  async post({ reservationId: key }: HookCall): Promise<Said> {
    if (this.books.get(key) === 'held') this.books.set(key, `effect-${this.books.size}`);
    const reference = this.books.get(key) ?? '';
    await nextTurn();
    return reference.startsWith('effect') ? { outcome: 'done', reference } : 'refused';
  }

  async release({ reservationId: key }: HookCall): Promise<Said> {
    this.books.set(key, 'released');
    return 'done';
  }

  async lookup({ reservationId: key }: HookCall): Promise<Said> {
    return this.books.get(key)?.startsWith('effect') ? 'done' : 'absent';
  }
}

/** With funds in a file, which all accounts share. */
export class Wallet extends OwnBooks {
  readonly file: string;

  constructor(setting: LaunchContext) {
    super(setting);
    this.file = join(setting.dataDir ?? '', 'funds');
  }

  funds(): number {
    return existsSync(this.file) ? Number(readFileSync(this.file, 'utf8')) : 50_000_000;
  }

  add(amount: unknown, to = this.funds()): void {
    writeFileSync(this.file, String(to + Number(amount)));
  }

  override async reserve(call: HookCall): Promise<Said> {
    if (!this.books.has(call.reservationId)) {
      if (Number(call.act.amount) > this.funds()) return 'refused';
      this.add(-Number(call.act.amount));
    }
    return super.reserve(call);
  }

  override async release(call: HookCall): Promise<Said> {
    if (this.books.get(call.reservationId) === 'held') this.add(call.act.amount);
    return super.release(call);
  }
}
