/**
 * The harness as a guest on the user's server. It guards the other databases in one of two modes:
 *
 * - restricted, while `login` is set: the program gets a login of the harness, which has rights on the copies alone;
 * - by text: the program gets the user's own login, and `trespassIn` checks the text of each statement.
 *
 * `begin` tries for the first mode. `fallBackToText` switches to the second, permanently, and warns.
 */
import { createHash, randomBytes } from 'node:crypto';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { isObject } from '../../io/values.ts';
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import { type Census, censusOf, changesBetween } from './census.ts';
import type { Account, Engine, Guard, Link } from './engine.ts';
import type { Scope } from './login-changes.ts';
import { SYSTEM_DATABASE, trespassIn } from './trespass.ts';

/** The start of the names of one tenancy. It ends with a checksum, so that nobody else's name is taken for one of the harness. */
export const prefixOf = (random: string): string =>
  `finality_${random}${createHash('sha256').update(`finality ${random}`).digest('hex').slice(0, 8)}`;

const namesBy = async (link: Link, sql: string): Promise<string[]> =>
  (await link.rows(sql)).map(({ name }) => String(name));

/** `reached` is a reach as `trespassIn` words it. `"server"` and `{database.name}` are a field and a placeholder of the user's file. */
function remedyFor(reached: string): string {
  if (reached.startsWith('the database')) return 'leave that out, or name the copy, which is {database.name}';
  if (reached.startsWith('the whole server')) return 'leave that out, or "server", so that the harness starts its own';
  return 'leave that out, or make a new login for the tests';
}

const MAKES_LOGIN = /\bcreate\s+(or\s+replace\s+)?(user|role|group)\b/i;
/** Every login may list and decide the XA branches of the whole server, so a recovery under test would roll back those of others. */
const LISTS_BRANCHES = /(^|;|\*\/)\s*xa\s+recover\b/i;
/**
 * Finds `shop` in the server's message for a missing right, such as `permission denied for database shop`,
 * `Access denied for user … to database 'shop'` or ``INSERT command denied … for table `shop`.`orders` ``.
 */
const DENIED_DATABASE = /(?:database ['"]?|(?:table|routine) [`'](?=[^.]+\.))([^'"`.]+)/;

export class Tenancy {
  readonly warnings = new Set<string>();
  /** True once the restricted login was denied something in the copy. The setup and the runs with that login must be repeated. */
  lacksRights = false;
  /** The restricted login, for as long as the program is given it. */
  login: Account | undefined;
  /** A database that a statement has tried to reach by a computed name. A check of the text would not protect it. */
  private computedDatabase: string | undefined;
  private readonly engine: Engine;
  private readonly kind: DatabaseKind;
  private readonly prefix: string;
  private otherDatabases: readonly string[] = [];
  private protectedLogins: Scope['protectedLogins'] = 'all';
  /** The statements that were let through and may have made a login, in small letters. */
  private readonly makingLogins = new Set<string>();
  private census: Census = new Map();
  /** The other databases that even the restricted login may change, such as MariaDB's `test`. */
  private publicDatabases: readonly string[] = [];

  constructor(engine: Engine, kind: DatabaseKind, prefix: string) {
    [this.engine, this.kind, this.prefix] = [engine, kind, prefix];
  }

  async begin(admin: Link, account: Account): Promise<void> {
    const { engine, prefix } = this;
    await admin.rows(engine.claim(prefix));
    this.otherDatabases = await namesBy(admin, engine.databases);
    await this.removeLeftovers(admin);
    this.protectedLogins = await this.loginsToKeep(admin).catch(() => 'all' as const);
    this.census = await censusOf(admin, engine.census);
    /** The password has every class of character that a server's policy may ask for. */
    const login = { ...account, user: prefix, password: `${randomBytes(16).toString('hex')}-Zz9` };
    const probeDatabase = `${prefix}_0`;
    try {
      await engine.addLogin(admin, login);
      await admin.rows(engine.creation(probeDatabase, prefix));
      const link = await engine.connect(login, probeDatabase);
      const seen = await namesBy(link, engine.databases).finally(() => link.close());
      this.publicDatabases = this.kind === 'mysql' ? seen.filter((name) => name !== probeDatabase) : [];
      this.login = login;
    } catch (error) {
      this.fallBackToText(`the harness could not have a login of its own (${isObject(error) ? error.message : error})`);
    }
    await engine.drop(admin, probeDatabase).catch(() => {});
  }

  /** A sentence about all that has changed on the server since this was last asked, if anything has. */
  async takeChanges(admin: Link): Promise<string | undefined> {
    const before = this.census;
    this.census = await censusOf(admin, this.engine.census);
    const changes = changesBetween(before, this.census);
    return changes.length === 0 ? undefined : `your server changed during the run, and stays so: ${changes.join(', ')}`;
  }

  /** Drops the restricted login and every database with the prefix. In MySQL the program may have made some of its own. */
  async end(admin: Link): Promise<void> {
    const { engine, prefix } = this;
    for (const name of await namesBy(admin, engine.databases))
      if (new RegExp(`^${prefix}_\\w+$`).test(name)) await engine.drop(admin, name).catch(() => {});
    await this.markNewLogins(admin).catch(() => {});
    await engine.dropLogin(admin, prefix);
  }

  /** The login that the program gets. It throws if only a check of the text is left, and that is known not to be enough. */
  loginFor(accountOfUser: Account): Account {
    if (this.login !== undefined) return this.login;
    if (this.computedDatabase === undefined) return accountOfUser;
    throw new CouldNotRun(
      'adapter',
      `rights on the copy are not enough, and with yours a statement that computes its name would reach the database ${this.computedDatabase}: remove that statement, or "server"`,
    );
  }

  /** The guard of one connection to the database `copy`. `refused` is told of each statement that reaches further. */
  guard(copy: string, refused: (why: string) => void): Guard {
    let isRestricted = false;
    /** An error of the server is taken to belong to the text that was checked last. */
    let latestText = '';
    const refuse = (reached: string) => {
      const why = `a statement was refused, since it reaches ${reached}`;
      refused(`${why}: ${remedyFor(reached)}`);
      return why;
    };
    return {
      loggedIn: (user) => {
        isRestricted = user === this.prefix;
        if (!isRestricted && this.login !== undefined)
          this.fallBackToText('a connection did not log in as {database.user}');
      },
      refusalOf: (text) => {
        latestText = text;
        if (this.kind === 'mysql' && LISTS_BRANCHES.test(text)) return refuse('the whole server by XA RECOVER');
        /** The server itself keeps the restricted login out of all databases but the public ones. */
        if (isRestricted && !this.publicDatabases.some((name) => text.includes(name))) return undefined;
        const reachable = isRestricted ? this.publicDatabases : this.otherDatabases;
        const reached = trespassIn(text, this.kind, copy, reachable, this.protectedLogins);
        if (reached === undefined && MAKES_LOGIN.test(text)) this.makingLogins.add(text.toLowerCase());
        return reached && refuse(reached);
      },
      failed: (code, message) => {
        if (!isRestricted || !this.engine.denials.includes(code)) return;
        const reached = this.examineDenial(copy, latestText, message);
        if (reached !== undefined) refuse(reached);
      },
    };
  }

  /**
   * The server has denied the restricted login a statement. Returns its reach, if the text or the server's message shows one.
   * Otherwise the statement only needs more rights in the copy, and the program gets the user's login from now on.
   */
  private examineDenial(copy: string, text: string, message: string): string | undefined {
    const reachOfText = trespassIn(text, this.kind, copy, this.otherDatabases, this.protectedLogins);
    if (reachOfText !== undefined) return reachOfText;
    const [, database = copy] = DENIED_DATABASE.exec(message) ?? [];
    const isReadOfSystemDatabase = SYSTEM_DATABASE.test(database) && message.startsWith('SELECT');
    if (database !== copy && !isReadOfSystemDatabase) {
      this.computedDatabase = database;
      return `the database ${database}`;
    }
    if (!this.lacksRights) this.fallBackToText(`rights on the copy were not enough (${message})`);
    this.lacksRights = true;
    return undefined;
  }

  private fallBackToText(why: string): void {
    this.login = undefined;
    this.warnings.add(
      `the guard of your other databases was weaker, since ${why}. The program had your rights, and statements were refused only by their text`,
    );
  }

  /** All logins that exist, except those that an earlier setup has made and that no other database has come to use. */
  private async loginsToKeep(admin: Link): Promise<readonly string[]> {
    const { logins, loginsInUse, loginsOfSetups } = this.engine;
    const ofSetups = await namesBy(admin, loginsOfSetups).catch((): string[] => []);
    const others = (await namesBy(admin, logins)).filter((name) => !ofSetups.includes(name));
    return [...others, ...(await namesBy(admin, loginsInUse))];
  }

  /** Marks the logins that the setup has made, so that the next run lets the setup drop them and make them again. */
  private async markNewLogins(admin: Link): Promise<void> {
    const { engine, protectedLogins, makingLogins, prefix } = this;
    if (protectedLogins === 'all' || makingLogins.size === 0) return;
    const words = new Set([...makingLogins].flatMap((text) => text.match(/[\w$-]+/g) ?? []));
    for (const name of await namesBy(admin, engine.logins))
      if (name !== prefix && !protectedLogins.includes(name) && words.has(name.toLowerCase()))
        await engine.markAsOfSetup(admin, name);
  }

  /** Drops the databases and logins of tenancies that have ended without `end`, as after a kill. */
  private async removeLeftovers(admin: Link): Promise<void> {
    const { engine, otherDatabases } = this;
    const logins = await namesBy(admin, engine.logins).catch(() => []);
    for (const name of otherDatabases)
      if (await this.isLeftover(admin, name)) await engine.drop(admin, name).catch(() => {});
    for (const name of logins)
      if (await this.isLeftover(admin, name)) await engine.dropLogin(admin, name).catch(() => {});
  }

  /** A tenancy claims its prefix before it makes anything, and the server ends the claim with the connection. */
  private async isLeftover(admin: Link, name: string): Promise<boolean> {
    const [, prefix, random = ''] = /^(finality_([\da-f]{12})[\da-f]{8})(_\w+)?$/.exec(name) ?? [];
    return prefix === prefixOf(random) && (await admin.rows(this.engine.claims(prefix))).length === 0;
  }
}
