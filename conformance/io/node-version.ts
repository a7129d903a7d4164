/** Checks the version of Node at the start. npm only warns of an older Node, on which the package would then fail with misleading errors. */

/** This must agree with `engines` in package.json. */
export const OLDEST_NODE = 26;

/** Returns undefined if the running Node is recent enough. */
export function refusalOfOldNode(): string | undefined {
  const running = process.versions.node;
  if (Number.parseInt(running, 10) >= OLDEST_NODE) return undefined;
  return `composite-finality needs Node ${OLDEST_NODE} or later, and this is Node ${running}. Install a newer Node.`;
}
