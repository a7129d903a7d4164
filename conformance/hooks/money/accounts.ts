/** The accounts of one case in the vendor's `ledger`. It opens them, gives each order its act, and knows which orders they have had. */
import { randomBytes } from 'node:crypto';
import { preciseTime, sleep } from '../../io/clock.ts';
import { CouldNotRun, NotJudged } from '../../io/could-not-run.ts';
import { thrownOf, thrownText } from '../../io/thrown.ts';
import type { HookName } from '../../kit/sink/hooks.ts';
import type { Order } from '../record/history.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import { type Balance, balanceIn, differenceOf, expectedBalance } from './expected-balance.ts';
import { Scale } from './scale.ts';

export const CURRENCY = 'EUR';
const RETRY_MS = 100;
const NAME_PREFIX = 'test-';

export type AccountId = string | number;

/** The `ledger` of a test or of a file, on the books of one fixture. */
export interface BoundLedger {
  readonly maxFunds?: number | undefined;
  readonly pastOrders?: number | undefined;
  open(account: string, funds: number): Promise<unknown>;
  balance(account: AccountId): Promise<unknown>;
  act(account: AccountId, amount: number): unknown;
}

export interface TestAccount {
  readonly funds: number;
  /** With the amount of each. */
  readonly orders: Map<Order, number>;
  id?: Promise<AccountId>;
  /** The first call that has met a rival or a fault since the balance was last right. */
  suspect?: { readonly hook: HookName; readonly order: Order } | undefined;
}

export const newAccount = (funds: number): TestAccount => ({ funds, orders: new Map() });

/** What an order takes from which account. */
export interface Charge {
  readonly account: TestAccount;
  readonly amount: number;
}

/** The hooks may still be making their tables, and a replica may not have the account yet. */
async function withRetries<T>(name: string, work: () => Promise<T>, hint = ''): Promise<T> {
  for (const deadline = preciseTime() + MAX_LAG_MS; ; await sleep(RETRY_MS)) {
    const isLastTry = preciseTime() > deadline;
    try {
      return await work();
    } catch (error) {
      if (isLastTry)
        throw new CouldNotRun('adapter', `\`ledger.${name}\` failed: ${thrownText(thrownOf(error))}${hint}`);
    }
  }
}

/** Acts are JSON, which has no bigint. What a driver returns for an insert is no id. */
function idIn(returned: unknown): AccountId | undefined {
  if (typeof returned === 'bigint') return String(returned);
  return typeof returned === 'number' || (typeof returned === 'string' && returned !== '') ? returned : undefined;
}

export class Accounts {
  /** An order has had an act that the ledger did not make, so nothing says what is due. */
  hasForeignAct = false;
  readonly scale: Scale;
  /** Whether the balances have `free`. The first balance decides that. */
  hasFree: boolean | undefined;
  private readonly ledger: BoundLedger;
  private readonly charges = new Map<Order, Charge>();
  private readonly unprepared: (() => Promise<void>)[] = [];
  private preparing: Promise<void> = Promise.resolve();
  /** Until then, a failure is a mistake in the ledger's own functions. */
  isOpeningChecked = false;

  constructor(ledger: BoundLedger) {
    this.ledger = ledger;
    this.scale = new Scale(ledger.maxFunds);
  }

  /** What an order of this usual amount takes from the account, which is a new one unless it is given. */
  chargeOf(usualAmount: number, account = newAccount(this.scale.funds)): Charge {
    return { account, amount: this.scale.amountFor(usualAmount) };
  }

  of(order: Order): Charge | undefined {
    return this.charges.get(order);
  }

  /** The order gets its act at the next `prepare`. Without a charge, it has the act of an earlier order. */
  add(order: Order, charge = this.chargeWith(order.call.act)): void {
    if (charge === undefined) {
      this.hasForeignAct = true;
      return;
    }
    const { account, amount } = charge;
    account.orders.set(order, amount);
    this.charges.set(order, charge);
    this.unprepared.push(async () => {
      const act = this.actOf(await this.idOf(account), amount);
      order.call = { ...order.call, act };
    });
  }

  /** Opens the accounts of all new orders at once, since none can be opened while a stopped call has a lock. */
  prepare(): Promise<void> {
    for (const work of this.unprepared.splice(0)) this.preparing = this.preparing.then(work);
    return this.preparing;
  }

  /** For a case that goes on with new orders although an account could not be opened. */
  forgetFailure(): void {
    this.unprepared.length = 0;
    this.preparing = Promise.resolve();
  }

  suspect(hook: HookName, order: Order): void {
    const account = this.of(order)?.account;
    if (account !== undefined) account.suspect ??= { hook, order };
  }

  async balanceOf(account: TestAccount): Promise<Balance> {
    return this.read(await this.idOf(account));
  }

  /** Opens the account of this order in other books too, and returns the act that the order has there. */
  async openAlsoIn(ledger: BoundLedger, order: Order): Promise<Order['call']['act']> {
    const charge = this.of(order);
    if (charge === undefined) return order.call.act;
    const id = await this.idOf(charge.account);
    return this.actOf(idIn(await ledger.open(String(id), charge.account.funds)) ?? id, charge.amount);
  }

  private chargeWith(act: object): Charge | undefined {
    return [...this.charges].find(([order]) => order.call.act === act)?.[1];
  }

  private read(id: AccountId): Promise<Balance> {
    const isIdInDoubt = !this.isOpeningChecked && !String(id).startsWith(NAME_PREFIX);
    const hint = `. \`ledger.open\` has returned ${id}, which was taken for the account's id: if it is none, return nothing`;
    const readOnce = async (): Promise<Balance> => {
      const balance = balanceIn(await this.ledger.balance(id), this.hasFree === true);
      this.hasFree ??= balance.free !== undefined;
      return balance;
    };
    return withRetries('balance', readOnce, isIdInDoubt ? hint : '');
  }

  private idOf(account: TestAccount): Promise<AccountId> {
    account.id ??= this.open(account.funds);
    return account.id;
  }

  private async open(funds: number): Promise<AccountId> {
    const openOnce = async (): Promise<AccountId> => {
      const name = `${NAME_PREFIX}${randomBytes(7).toString('hex')}`;
      return idIn(await this.ledger.open(name, funds)) ?? name;
    };
    const id = await withRetries('open', openOnce, this.isOpeningChecked ? '' : this.scale.hint);
    if (!this.isOpeningChecked || funds !== this.scale.funds) await this.checkOpening(id, funds);
    this.isOpeningChecked = true;
    return id;
  }

  /** A mistake in the ledger's own functions must not be blamed on a hook. */
  private async checkOpening(id: AccountId, funds: number): Promise<void> {
    for (const deadline = preciseTime() + MAX_LAG_MS; ; await sleep(RETRY_MS)) {
      const isLastTry = preciseTime() > deadline;
      const difference = differenceOf(await this.read(id), expectedBalance(funds, []));
      if (difference === undefined) return;
      if (isLastTry)
        throw new NotJudged(
          `before any call, a new account ${difference}. Let \`ledger.open\` give it \`funds\`, and return nothing or its id; let \`ledger.balance\` count in the unit of \`funds\` and \`amount\`, which are minor units such as cents, whichever unit your acts have${this.scale.hint}`,
        );
    }
  }

  private actOf(id: AccountId, amount: number): Order['call']['act'] {
    try {
      const act = JSON.parse(JSON.stringify(this.ledger.act(id, amount)) ?? 'null');
      if (typeof act === 'object' && Object.keys(act ?? {}).length > 0) return act;
      throw new Error('it must return the act as an object, and not in a promise');
    } catch (error) {
      throw new CouldNotRun('adapter', `\`ledger.act\` failed: ${thrownText(thrownOf(error))}`);
    }
  }
}
