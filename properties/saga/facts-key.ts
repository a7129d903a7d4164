/**
 * The engines number the states of a monitor by a key. The JSON of a saga's facts has some kilobytes, and every property
 * would write it anew. But a step has only a few hundred different facts, so this key has a number in their place.
 */
const numbersByJson = new Map<string, number>();
const numbersOfSteps = new WeakMap<object, number>();

function numberOfStep(step: object): number {
  const known = numbersOfSteps.get(step);
  if (known !== undefined) return known;
  const json = JSON.stringify(step);
  const number = numbersByJson.get(json) ?? numbersByJson.size;
  numbersByJson.set(json, number);
  numbersOfSteps.set(step, number);
  return number;
}

/** All properties share their facts, and ask for the key one after the other. */
let latest: { readonly facts: object; readonly key: string } | undefined;

/** Returns a key that is equal for equal facts, and only for those. The key depends on the order of the fields. */
export function keyOfFacts(facts: { readonly steps: Readonly<Record<string, object>> }): string {
  if (latest?.facts === facts) return latest.key;
  const steps = Object.entries(facts.steps).map(([name, step]) => [name, numberOfStep(step)]);
  latest = { facts, key: JSON.stringify(Object.values({ ...facts, steps })) };
  return latest.key;
}
