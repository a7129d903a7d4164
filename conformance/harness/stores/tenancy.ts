/**
 * A *tenancy* is one stay of the harness on the user's own database server. It guards the other databases in one of two modes:
 *
 * - restricted, by default: the program gets a login of the harness, which has rights on the copies alone;
 * - by text, if the file has `useServerLogin`: the program gets the user's own login, and `reachBeyondCopy` checks each statement's text.
 *
 * The text does not show a name that is computed. So the harness never goes from the first mode to the second by itself.
 */
import { hash, randomBytes } from 'node:crypto';
import { excerpt } from '../../../model/excerpt.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { isObject } from '../../io/values.ts';
import type { DatabaseKind, WrittenDatabase } from '../effects-file/flow-schema.ts';
import type { DatabaseAccount, Engine, HarnessConnection, StatementGuard } from './engine.ts';
import type { GuardScope } from './login-changes.ts';
import { reachBeyondCopy, SYSTEM_DATABASE } from './reach-beyond-copy.ts';
import { changesBetween, readInventory, type ServerInventory } from './server-inventory.ts';
import { sqlShapeOf } from './statements.ts';

/** The start of the names of one tenancy. It ends with a checksum, so that nobody else's name is taken for one of the harness. */
export const prefixOf = (random: string): string =>
  `finality_${random}${hash('sha256', `finality ${random}`).slice(0, 8)}`;

const namesBy = async (link: HarnessConnection, sql: string): Promise<string[]> =>
  (await link.rows(sql)).map(({ name }) => String(name));

/** `reached` is a reach as `reachBeyondCopy` words it. `"server"` and `{database.name}` are a field and a placeholder of the user's file. */
function remedyFor(reached: string): string {
  if (reached.startsWith('the database')) return 'leave that out, or name the copy, which is {database.name}';
  if (reached.startsWith('the whole server')) return 'leave that out, or "server", so that the harness starts its own';
  return 'leave that out, or make a new login for the tests';
}

const WAYS_OUT =
  'remove "server", so that the harness starts its own; or, if the server has no data that you need, give the database "useServerLogin": true';
const WEAKER_GUARD =
  'the guard of your other databases was weaker, since the file has "useServerLogin". The program had your rights, and statements were refused only by their text';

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
  /** The restricted login. It is undefined if the file asks for the user's own. */
  login: DatabaseAccount | undefined;
  /** What the program has needed beyond the restricted login, with the ways out. From then on, nothing is judged. */
  lackOfRights: string | undefined;
  private readonly engine: Engine;
  private readonly kind: DatabaseKind;
  private readonly prefix: string;
  private readonly usesServerLogin: boolean;
  private otherDatabases: readonly string[] = [];
  private protectedLogins: GuardScope['protectedLogins'] = 'all';
  /** The statements that were let through and may have made a login, in small letters. */
  private readonly makingLogins = new Set<string>();
  private inventory: ServerInventory = new Map();
  /** The other databases that even the restricted login may change, such as MariaDB's `test`. */
  private publicDatabases: readonly string[] = [];

  constructor(engine: Engine, { kind, useServerLogin = false }: WrittenDatabase, prefix: string) {
    [this.engine, this.kind, this.prefix, this.usesServerLogin] = [engine, kind, prefix, useServerLogin];
  }

  async begin(admin: HarnessConnection, account: DatabaseAccount): Promise<void> {
    const { engine, prefix } = this;
    await admin.rows(engine.claim(prefix));
    this.otherDatabases = await namesBy(admin, engine.databases);
    await this.removeLeftovers(admin);
    this.protectedLogins = await this.loginsToKeep(admin).catch(() => 'all' as const);
    this.inventory = await readInventory(admin, engine.inventoryQueries);
    if (this.usesServerLogin) this.warnings.add(WEAKER_GUARD);
    else await this.addRestrictedLogin(admin, account);
  }

  private async addRestrictedLogin(admin: HarnessConnection, account: DatabaseAccount): Promise<void> {
    const { engine, prefix } = this;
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
      this.lackOfRights = `the harness could not make a login that has rights on the copy alone (${isObject(error) ? error.message : error}). Give a user who may create logins; or ${WAYS_OUT}`;
    }
    await engine.drop(admin, probeDatabase).catch(() => {});
  }

  /** Returns a sentence about all that has changed on the server since the last call, if anything has. */
  async takeChanges(admin: HarnessConnection): Promise<string | undefined> {
    const before = this.inventory;
    this.inventory = await readInventory(admin, this.engine.inventoryQueries);
    const changes = changesBetween(before, this.inventory);
    return changes.length === 0 ? undefined : `your server changed during the run, and stays so: ${changes.join(', ')}`;
  }

  /** Drops the restricted login and every database with the prefix. In MySQL the program may have made some of its own. */
  async end(admin: HarnessConnection): Promise<void> {
    const { engine, prefix } = this;
    for (const name of await namesBy(admin, engine.databases))
      if (new RegExp(`^${prefix}_\\w+$`).test(name)) await engine.drop(admin, name).catch(() => {});
    await this.markNewLogins(admin).catch(() => {});
    await engine.dropLogin(admin, prefix);
  }

  /** Throws once the restricted login is known not to be enough. */
  requireRights(): void {
    if (this.lackOfRights !== undefined) throw new CouldNotRun('adapter', this.lackOfRights);
  }

  /** Returns the guard of one connection to the database `copy`. `refused` gets the reason for each statement that reaches further or lacks rights. */
  guard(copy: string, refused: (why: string) => void): StatementGuard {
    let isRestricted = false;
    /** An error of the server is taken to belong to the text that was checked last. */
    let latestText = '';
    const refuse = (reached: string) => {
      const why = `a statement was refused, since it reaches ${reached}`;
      refused(`${why}: ${remedyFor(reached)}`);
      return why;
    };
    const lack = (why: string) => {
      this.lackOfRights ??= `${why}; or ${WAYS_OUT}`;
      refused(this.lackOfRights);
      return why;
    };
    return {
      loggedIn: (user) => {
        isRestricted = user === this.prefix;
      },
      refusalOf: (text) => {
        latestText = text;
        if (!isRestricted && !this.usesServerLogin)
          return lack(
            'a connection did not log in as {database.user}, and may have rights beyond the copy. Log in as that user',
          );
        if (this.kind === 'mysql' && LISTS_BRANCHES.test(text)) return refuse('the whole server by XA RECOVER');
        /** The server itself keeps the restricted login out of all databases but the public ones. */
        if (isRestricted && !this.publicDatabases.some((name) => text.includes(name))) return undefined;
        const reachable = isRestricted ? this.publicDatabases : this.otherDatabases;
        const reached = reachBeyondCopy(text, this.kind, copy, reachable, this.protectedLogins);
        if (reached === undefined && MAKES_LOGIN.test(text)) this.makingLogins.add(text.toLowerCase());
        return reached && refuse(reached);
      },
      failed: (code, message) => {
        if (!isRestricted || !this.engine.accessDeniedCodes.includes(code)) return;
        const reached = this.reachOfDenial(copy, latestText, message);
        const statement = excerpt(sqlShapeOf(latestText, this.kind));
        if (reached !== undefined) refuse(reached);
        else lack(`the statement \`${statement}\` needs more than rights on the copy (${message}). Leave it out`);
      },
    };
  }

  /**
   * The server has denied the restricted login a statement. Returns its reach, if the text or the server's message shows one.
   * Otherwise the statement only needs more rights in the copy.
   */
  private reachOfDenial(copy: string, text: string, message: string): string | undefined {
    const reachOfText = reachBeyondCopy(text, this.kind, copy, this.otherDatabases, this.protectedLogins);
    if (reachOfText !== undefined) return reachOfText;
    const [, database = copy] = DENIED_DATABASE.exec(message) ?? [];
    const isReadOfSystemDatabase = SYSTEM_DATABASE.test(database) && message.startsWith('SELECT');
    return database === copy || isReadOfSystemDatabase ? undefined : `the database ${database}`;
  }

  /** All logins that exist, except those that an earlier setup has made and that no other database has come to use. */
  private async loginsToKeep(admin: HarnessConnection): Promise<readonly string[]> {
    const { logins, loginsInUse, loginsMadeBySetup: loginsOfSetups } = this.engine;
    const ofSetups = await namesBy(admin, loginsOfSetups).catch((): string[] => []);
    const others = (await namesBy(admin, logins)).filter((name) => !ofSetups.includes(name));
    return [...others, ...(await namesBy(admin, loginsInUse))];
  }

  /** Marks the logins that the setup has made, so that the next run lets the setup drop them and make them again. */
  private async markNewLogins(admin: HarnessConnection): Promise<void> {
    const { engine, protectedLogins, makingLogins, prefix } = this;
    if (protectedLogins === 'all' || makingLogins.size === 0) return;
    const words = new Set([...makingLogins].flatMap((text) => text.match(/[\w$-]+/g) ?? []));
    for (const name of await namesBy(admin, engine.logins))
      if (name !== prefix && !protectedLogins.includes(name) && words.has(name.toLowerCase()))
        await engine.markLoginAsMadeBySetup(admin, name);
  }

  /** Drops the databases and logins of tenancies that have ended without `end`, as after a kill. */
  private async removeLeftovers(admin: HarnessConnection): Promise<void> {
    const { engine, otherDatabases } = this;
    const logins = await namesBy(admin, engine.logins).catch(() => []);
    for (const name of otherDatabases)
      if (await this.isLeftover(admin, name)) await engine.drop(admin, name).catch(() => {});
    for (const name of logins)
      if (await this.isLeftover(admin, name)) await engine.dropLogin(admin, name).catch(() => {});
  }

  /** A tenancy claims its prefix before it makes anything, and the server ends the claim with the connection. */
  private async isLeftover(admin: HarnessConnection, name: string): Promise<boolean> {
    const [, prefix, random = ''] = /^(finality_([\da-f]{12})[\da-f]{8})(_\w+)?$/.exec(name) ?? [];
    return prefix === prefixOf(random) && (await admin.rows(this.engine.claims(prefix))).length === 0;
  }
}
