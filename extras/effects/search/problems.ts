/**
 * Finds the *problem* that keeps a run from being checked, for `summary.ts`. A violation is not held against the program if the harness, the effects file or
 * the setup may be to blame for it. The user is then told what to change. The first argument of `CouldNotRun` says who is to blame: `adapter` is the effects
 * file, and `target` the program. A *miss* is a name of the file that a run has looked for in vain; a decisive one forbids a pass. `context.target` is the
 * process that the client drives, and `provider.doubt` says why the effects at a real test server are unknown. A violation's `account` has the changes of one
 * effect for one order.
 */

import { pathOfWhereField } from '../../../conformance/harness/effects-file/items.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { excerpt } from '../../../model/excerpt.ts';
import { isAboutUntrueResponse, type Violation } from '../check/check.ts';
import { textAskingForMatcher } from '../drivers/response-meanings.ts';
import { doubtfulSuccess } from '../drivers/response-shapes.ts';
import type { RunContext } from '../drivers/run-context.ts';
import { type RunHistory, recordIn, snapshotAt } from '../history/history.ts';

/** Returns the problem of a run, if any. Of several, it returns the one that most likely explains the others. */
export function problemOf(
  context: RunContext,
  history: RunHistory,
  violations: readonly Violation[],
): CouldNotRun | undefined {
  const [violation] = violations;
  const problem = context.watchdog.problem ?? context.provider.doubt ?? doubtedSuccess(context, history, violations);
  if (problem !== undefined)
    return distrustedCertificate(context) ?? neverReady(context, problem) ?? withServerError(context, problem);
  if (violation !== undefined)
    return distrustedCertificate(context) ?? unpaidPage(context, violation) ?? unknownRead(context);
  return undefined;
}

/** Finds a read that the mock could not answer, since whatever the program did next may follow from it. A timer's read that the root also had is ignored. */
function unknownRead({ provider, root }: RunContext): CouldNotRun | undefined {
  const suspects = [...provider.unknownReads].filter(
    ([read, isOfTimer]) => !(isOfTimer && root?.unknownTimerReads?.includes(read)),
  );
  const [read] = suspects[0] ?? [];
  return read === undefined ? undefined : new CouldNotRun('adapter', unknownReadText(read));
}

export const unknownReadText = (read: string): string =>
  `the program read ${read}: add it as "read" or "list" of an effect, or to the "routes" of the service`;

/**
 * A 200 whose effect is missing may be an error that only its body reports. If the response differs from that in the run without
 * faults, the user is asked what it means, and the program is not blamed.
 */
function doubtedSuccess(
  { root, spec }: RunContext,
  { events }: RunHistory,
  violations: readonly Violation[],
): CouldNotRun | undefined {
  if (spec.server === undefined) return undefined;
  for (const { order } of violations.filter(isAboutUntrueResponse)) {
    const { call, sign: matcher } = doubtfulSuccess(events, order?.name ?? '', root?.answers) ?? {};
    if (call === undefined) continue;
    const response = `${call.briefReply} ${excerpt((call.text ?? '').replace(/\s+/g, ' '))}`.trimEnd();
    const unusual = root === undefined ? '' : ', unlike without faults';
    return new CouldNotRun(
      'adapter',
      textAskingForMatcher(`${call.label} was ${response}${unusual}, and its effect does not show`, matcher),
    );
  }
  return undefined;
}

/** The program has refused the harness's TLS certificate. Whatever else goes wrong in the run without faults follows from that. */
function distrustedCertificate({ site, isFaultless, target }: RunContext): CouldNotRun | undefined {
  if (site.hostWithRejectedCertificate === undefined || !isFaultless) return undefined;
  const said = target?.lastOutput ? ` It said: ${target.lastOutput}` : '';
  return new CouldNotRun(
    'target',
    `the program began TLS with ${site.hostWithRejectedCertificate}, and sent no request: likely its SDK trusts only a CA bundle of its own. Give it the file that SSL_CERT_FILE names (stripe-python: stripe.ca_bundle_path), or an http:// base URL by "env".${said}`,
  );
}

/** The server is running and responds, but the file's `ready` request never succeeds. That is a mistake in the file, and no hang. */
function neverReady({ lookups, target, spec }: RunContext, problem: CouldNotRun): CouldNotRun | undefined {
  const miss = lookups.all.missed.find(({ id }) => id === `/${spec.kind}/ready`);
  if (miss === undefined || target === undefined || target.exit !== undefined) return undefined;
  return new CouldNotRun(
    problem.fault,
    `${miss.text}; name a request that succeeds once the server is up, or remove it`,
  );
}

/** Adds the error that the server has printed, since its client has seen only a 500 or a closed connection. */
function withServerError({ target, isFaultless, spec }: RunContext, problem: CouldNotRun): CouldNotRun {
  const error = isFaultless && spec.server !== undefined ? target?.error : undefined;
  if (error === undefined || problem.message.includes(error)) return problem;
  return new CouldNotRun(problem.fault, `${problem.message}. The server has on stderr: ${error}`);
}

/** The simulated customer pays only on a page that an action has made, and not on one from a step of `given`. */
function unpaidPage({ isFaultless, provider }: RunContext, { text }: Violation): CouldNotRun | undefined {
  if (!isFaultless || !provider.pages.isUnpaidAfterStep) return undefined;
  const why = 'the payment page that a step of "given" has made stays unpaid: write that step as an action';
  return new CouldNotRun('adapter', `${text}, but ${why}`);
}

/**
 * An effect is missing without any fault, while its list has items that were left out only because they name no order. Then the
 * file needs a `where`. This is reported as a decisive miss, so the search neither passes nor blames the program. `lookups` drops
 * the miss if another run finds an item that names its order.
 */
export function reportUnnamedItems(
  { lookups }: RunContext,
  history: RunHistory,
  violations: readonly Violation[],
): void {
  if (!history.isFaultless) return;
  for (const { account } of violations) {
    if (account === undefined || account.isAtProvider || account.changes.length > 0) continue;
    const { effect, order } = account;
    const count = recordIn(snapshotAt('end', history), effect.name, order)?.unnamedItems ?? 0;
    if (count === 0) continue;
    const items = count === 1 ? `one item of ${effect.name} was` : `${count} items of ${effect.name} were`;
    const remedy = 'say by "where" which items belong to the order, or write "where": {} if all do';
    lookups.noteMissed(pathOfWhereField(effect), `${items} left out for lack of the order's name: ${remedy}`, true);
  }
}
