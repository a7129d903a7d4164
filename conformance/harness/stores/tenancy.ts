/**
 * The harness as a guest on the user's server. The program gets a login that has rights on the copies alone. Where that cannot be had
 * or is not enough, it gets the user's login, and the text of each statement is checked.
 */
import { createHash, randomBytes } from 'node:crypto';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import { type Census, censusOf, changesBetween } from './census.ts';
import type { Account, Engine, Guard, Link } from './engine.ts';
import type { Surroundings } from './server-statements.ts';
import { CATALOG, trespassIn } from './trespass.ts';

/** It ends with a checksum, so no name that somebody else has chosen is taken for one of the harness. */
export const prefixOf = (random: string): string =>
  `finality_${random}${createHash('sha256').update(`finality ${random}`).digest('hex').slice(0, 8)}`;

const namesBy = async (link: Link, sql: string): Promise<string[]> =>
  (await link.rows(sql)).map(({ name }) => String(name));

function remedyFor(reached: string): string {
  if (reached.startsWith('the database')) return 'leave that out, or name the copy, which is {database.name}';
  if (reached.startsWith('the whole server')) return 'leave that out, or "server", so that the harness starts its own';
  return 'leave that out, or make a new login for the tests';
}

const MAKES_LOGIN = /\bcreate\s+(or\s+replace\s+)?(user|role|group)\b/i;
/** Every login may list and decide the XA branches of the whole server, so a recovery under test would roll back those of others. */
const LISTS_BRANCHES = /(^|;|\*\/)\s*xa\s+recover\b/i;

export class Tenancy {
  readonly warnings = new Set<string>();
  /** The harness's login was denied something, so what was set up or played with it is void. */
  lacksRights = false;
  /** The harness's login, for as long as the program is given it. */
  login: Account | undefined;
  /** A database that a statement has tried to reach, although its text does not show that. */
  private hiddenName: string | undefined;
  private readonly engine: Engine;
  private readonly kind: DatabaseKind;
  private readonly prefix: string;
  private others: readonly string[] = [];
  private logins: Surroundings['logins'] = 'all';
  /** The statements that were let through and may have made a login, in small letters. */
  private readonly makingLogins = new Set<string>();
  private census: Census = new Map();
  /** Those of the others that every login may change, as MariaDB's `test`. */
  private open: readonly string[] = [];

  constructor(engine: Engine, kind: DatabaseKind, prefix: string) {
    [this.engine, this.kind, this.prefix] = [engine, kind, prefix];
  }

  async begin(admin: Link, account: Account): Promise<void> {
    const { engine, prefix } = this;
    await admin.rows(engine.claim(prefix));
    this.others = await namesBy(admin, engine.databases);
    await this.removeLeftovers(admin);
    this.logins = await this.loginsToKeep(admin).catch(() => 'all' as const);
    this.census = await censusOf(admin, engine.census);
    /** With every class of character that a server's policy may ask for. */
    const login = { ...account, user: prefix, password: `${randomBytes(16).toString('hex')}-Zz9` };
    const trial = `${prefix}_0`;
    try {
      await engine.addLogin(admin, login);
      await admin.rows(engine.creation(trial, prefix));
      const link = await engine.connect(login, trial);
      const seen = await namesBy(link, engine.databases).finally(() => link.close());
      this.open = this.kind === 'mysql' ? seen.filter((name) => name !== trial) : [];
      this.login = login;
    } catch (error) {
      this.weaken(`the harness could not have a login of its own (${Object(error).message})`);
    }
    await engine.drop(admin, trial).catch(() => {});
  }

  /** A sentence about all that has changed on the server since this was last asked, if anything has. */
  async takeChanges(admin: Link): Promise<string | undefined> {
    const before = this.census;
    this.census = await censusOf(admin, this.engine.census);
    const changes = changesBetween(before, this.census);
    return changes.length === 0 ? undefined : `your server changed during the run, and stays so: ${changes.join(', ')}`;
  }

  /** In MySQL the program may have made further databases under the prefix. */
  async end(admin: Link): Promise<void> {
    const { engine, prefix } = this;
    for (const name of await namesBy(admin, engine.databases))
      if (new RegExp(`^${prefix}_\\w+$`).test(name)) await engine.drop(admin, name).catch(() => {});
    await this.markNewLogins(admin).catch(() => {});
    await engine.dropLogin(admin, prefix);
  }

  /** The login of the harness, or else `users`. */
  loginFor(users: Account): Account {
    if (this.login !== undefined || this.hiddenName === undefined) return this.login ?? users;
    throw new CouldNotRun(
      'adapter',
      `rights on the copy are not enough, and with yours a statement that computes its name would reach the database ${this.hiddenName}: remove that statement, or "server"`,
    );
  }

  /** For one connection to `database`. `refused` is told of each statement that reaches further. */
  guard(database: string, refused: (why: string) => void): Guard {
    let [isOwn, latest] = [false, ''];
    const refuse = (reached: string) => {
      const why = `a statement was refused, since it reaches ${reached}`;
      refused(`${why}: ${remedyFor(reached)}`);
      return why;
    };
    return {
      loggedIn: (user) => {
        isOwn = user === this.prefix;
        if (!isOwn && this.login !== undefined) this.weaken('a connection did not log in as {database.user}');
      },
      refusalOf: (text) => {
        latest = text;
        if (this.kind === 'mysql' && LISTS_BRANCHES.test(text)) return refuse('the whole server by XA RECOVER');
        if (isOwn && !this.open.some((name) => text.includes(name))) return undefined;
        const reached = trespassIn(text, this.kind, database, isOwn ? this.open : this.others, this.logins);
        if (reached === undefined && MAKES_LOGIN.test(text)) this.makingLogins.add(text.toLowerCase());
        return reached && refuse(reached);
      },
      failed: (code, message) => {
        if (!isOwn || !this.engine.denials.includes(code)) return;
        /** The server knows the name also if the statement has computed it. */
        const [, named = database] =
          /(?:database ['"]?|(?:table|routine) [`'](?=[^.]+\.))([^'"`.]+)/.exec(message) ?? [];
        const shown = trespassIn(latest, this.kind, database, this.others, this.logins);
        const isBeyond = named !== database && !(CATALOG.test(named) && message.startsWith('SELECT'));
        if (shown === undefined && isBeyond) this.hiddenName = named;
        if (shown !== undefined || isBeyond) return void refuse(shown ?? `the database ${named}`);
        if (!this.lacksRights) this.weaken(`rights on the copy were not enough (${message})`);
        this.lacksRights = true;
      },
    };
  }

  private weaken(why: string): void {
    this.login = undefined;
    this.warnings.add(
      `the guard of your other databases was weaker, since ${why}. The program had your rights, and statements were refused only by their text`,
    );
  }

  /** All that exist, except those that an earlier setup has made and that no other database has come to use. */
  private async loginsToKeep(admin: Link): Promise<readonly string[]> {
    const { logins, loginsInUse, loginsOfSetups } = this.engine;
    const ofSetups = await namesBy(admin, loginsOfSetups).catch((): string[] => []);
    const others = (await namesBy(admin, logins)).filter((name) => !ofSetups.includes(name));
    return [...others, ...(await namesBy(admin, loginsInUse))];
  }

  /** So that the next run lets the setup drop them and make them again. */
  private async markNewLogins(admin: Link): Promise<void> {
    const { engine, logins, makingLogins, prefix } = this;
    if (logins === 'all' || makingLogins.size === 0) return;
    const words = new Set([...makingLogins].flatMap((text) => text.match(/[\w$-]+/g) ?? []));
    for (const name of await namesBy(admin, engine.logins))
      if (name !== prefix && !logins.includes(name) && words.has(name.toLowerCase()))
        await engine.markAsOfSetup(admin, name);
  }

  /** A search claims its prefix before it makes anything, and the server ends the claim with the connection. */
  private async removeLeftovers(admin: Link): Promise<void> {
    const { engine, others } = this;
    const logins = await namesBy(admin, engine.logins).catch(() => []);
    for (const [turn, name] of [...others, ...logins].entries()) {
      const [, prefix, random = ''] = /^(finality_([\da-f]{12})[\da-f]{8})(_\w+)?$/.exec(name) ?? [];
      if (prefix !== prefixOf(random) || (await admin.rows(engine.claims(prefix))).length > 0) continue;
      await (turn < others.length ? engine.drop(admin, name) : engine.dropLogin(admin, name)).catch(() => {});
    }
  }
}
