/**
 * A loader hook of Node that makes a build of the suite list its attempts. No report names the pause points that a pass has reached, and a
 * release cannot be changed. So this wraps the build's function `interrupt`, of `conformance/hooks/interruptions/interrupt.ts`.
 *
 * An attempt that has reached its point adds a line to `globalThis.pausePoints`, such as `post, statement 1 "COMMIT": rival-copy`.
 */
const WRAPPER = `
const unprobedInterrupt = interrupt;
interrupt = async (trial, call, place, row, handling) => {
  const attempt = await unprobedInterrupt(trial, call, place, row, handling);
  const { source, point } = place;
  const label = point.label === undefined ? '' : ' "' + point.label + '"';
  if (attempt.pause !== undefined)
    globalThis.pausePoints.push(call[0] + ', ' + source.kind + ' ' + point.nth + label + ': ' + row.name);
  return attempt;
};`;

export function load(url, context, nextLoad) {
  const loaded = nextLoad(url, context);
  const source = url.includes('/dist/') ? String(loaded.source) : '';
  return source.includes('async function interrupt(trial,') ? { ...loaded, source: source + WRAPPER } : loaded;
}
