/**
 * Keeps guards such as `context.card === VISA` working. A stored state holds copies of its objects, so that comparison would never be true. If the
 * chart shows every object that the field may hold, and no two of them are equal, their contents tell which object it is, and the state gets the
 * author's own object.
 */
import type { Chart } from '../../../model/system/chart.ts';
import { dataText, frozenDataCopy } from '../../../model/system/data.ts';

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** A Set or Map cannot be frozen, so only its copy is safe from a step that changes it. */
const canBeFrozen = (value: unknown): boolean =>
  !isObject(value) || (!(value instanceof Set || value instanceof Map) && Object.values(value).every(canBeFrozen));

function frozen<Value>(value: Value): Value {
  if (isObject(value)) for (const inner of Object.values(Object.freeze(value))) frozen(inner);
  return value;
}

/** Says whether the code has `context.field === NAME`, or the same the other way round. */
function comparesByIdentity(source: string, field: string): boolean {
  if (!/^\w+$/.test(field)) return false;
  const name = String.raw`(?!null\b|undefined\b|void\b)[A-Za-z_$][\w$.]*`;
  const own = String.raw`\bcontext\.${field}\b(?![.?[])`;
  return new RegExp(String.raw`${own}\s*[!=]==?\s*${name}|\b${name}\s*[!=]==?\s*${own}`).test(source);
}

export class ConstantObjects {
  /** The author's objects, by field and by the canonical text of their contents. */
  private readonly objects = new Map<string, ReadonlyMap<string, object>>();

  constructor(chart: Chart, firstContext: object) {
    if (chart.hasComputedAssignments) return;
    for (const [field, first] of Object.entries(firstContext)) {
      const values = [...new Set([first, ...chart.valuesAssignedTo(field)])];
      const constants = values.filter(isObject);
      if (constants.length === 0 || values.some((value) => typeof value === 'function')) continue;
      if (!comparesByIdentity(chart.guardSource, field) || !constants.every(canBeFrozen)) continue;
      const byText = new Map(constants.map((constant) => [dataText(constant), constant]));
      if (byText.size === constants.length) this.objects.set(field, byText);
    }
  }

  /** Returns a context whose fields are frozen copies, except that a field which is compared by identity has the author's own object. */
  sealedContext(context: object, keepsOrder: boolean): Record<string, unknown> {
    const sealedField = ([field, value]: [string, unknown]): readonly [string, unknown] => {
      const original = this.objects.get(field)?.get(dataText(value));
      return [field, original === undefined ? frozenDataCopy(value, keepsOrder) : frozen(original)];
    };
    return Object.fromEntries(Object.entries(context).map(sealedField));
  }
}
