/** The provider that hooks find at FINALITY_PROVIDER_URL: forms in, a status out. docs/hooks.md specifies it. */

import { parametersOf, type RawReply, type Request } from '../../harness/mocks/request.ts';
import { asText } from '../../io/values.ts';
import type { Books, Entry } from '../record/provider-books.ts';

interface Hold extends Entry {
  word: 'held' | 'charged' | 'voided' | 'declined';
}

type Fields = Readonly<Record<string, unknown>>;
type Said = readonly [status: number, text?: string];

export const NO_SUCH_ROUTE = 501;
const DAY_MS = 24 * 3_600_000;
const MEMBERS = ['amount', 'currency', 'account'];
const contentOf = (fields: Fields, ...more: string[]): string =>
  JSON.stringify([...MEMBERS, ...more].map((name) => asText(fields[name])));

export class TestProvider implements Books {
  readonly entries: Entry[] = [];
  readonly hasHolds = true;
  readonly compared = MEMBERS;
  private readonly holds = new Map<string, Hold>();
  private readonly keys = new Map<string, { readonly content: string; readonly said: Said }>();
  private readonly charges = new Map<string, string>();
  private readonly refunds = new Map<string, string>();
  private indexed = new Map<string, string>();

  async carryOut(request: Request, declines: boolean): Promise<RawReply> {
    const [status, text = ''] = this.route(request, declines);
    return { status, headers: { 'content-type': 'text/plain' }, body: Buffer.from(`${text}\n`) };
  }

  passDay(): void {
    this.keys.clear();
    this.indexed = new Map(this.charges);
    for (const hold of this.holds.values()) if ((hold.lastsMs ?? 0) < DAY_MS) end(hold, 'voided');
  }

  private route(request: Request, declines: boolean): Said {
    const { fields, raw } = request;
    const lacks = (...more: string[]): Said | undefined => {
      const name = [...MEMBERS, ...more].find((each) => (asText(fields[each]) ?? '') === '');
      return name === undefined ? undefined : [400, `${name} is missing`];
    };
    const key = asText(raw.headers['idempotency-key']);
    const found = (text: string | undefined): Said => (text === undefined ? [404] : [200, text]);
    const open = () =>
      [...this.holds].filter(([, hold]) => hold.word === 'held' && hold.fields.account === fields.account);
    const routes: Readonly<Record<string, (id: string) => Said>> = {
      'PUT /holds/:id': (id) => lacks() ?? this.hold(id, fields, declines),
      'DELETE /holds/:id': (id) => this.void(this.holds.get(id)),
      'GET /holds/:id': (id) => found(this.holds.get(id)?.word),
      'GET /holds': () => [
        200,
        open()
          .map(([id]) => id)
          .join('\n'),
      ],
      'POST /charges': () => lacks('order') ?? this.once(key, fields, () => this.charge(fields, declines)),
      'POST /refunds': () => lacks('order', 'charge') ?? this.once(key, fields, () => this.refund(fields, declines)),
      'GET /refunds/:id': (order) => found(this.refunds.get(order)),
      'GET /charges/:id': (order) => found(this.charges.get(order)),
      'GET /search/:id': (order) => found(this.indexed.get(order)),
    };
    for (const [route, answer] of Object.entries(routes)) {
      const [method = '', path = ''] = route.split(' ');
      const parameters = parametersOf({ method, path }, request);
      if (parameters !== undefined) return answer(parameters.id ?? '');
    }
    return [NO_SUCH_ROUTE, 'there is no such route'];
  }

  private hold(id: string, fields: Fields, declines: boolean): Said {
    const known = this.holds.get(id);
    if (known?.word === 'declined') return [402];
    if (known?.word === 'voided') return [410];
    if (known !== undefined) return [contentOf(known.fields) === contentOf(fields) ? 200 : 422];
    const lastsMs = 1000 * Number(fields.seconds ?? 60);
    if (!(lastsMs > 0)) return [400, 'seconds is no positive number'];
    const hold: Hold = { fields, lastsMs, state: declines ? 'draft' : 'held', word: declines ? 'declined' : 'held' };
    this.holds.set(id, hold);
    this.entries.push(hold);
    return [declines ? 402 : 201];
  }

  private void(hold: Hold | undefined): Said {
    if (hold === undefined) return [404];
    return [end(hold, 'voided') ? 200 : hold.word === 'charged' ? 409 : 410];
  }

  private once(key: string | undefined, fields: Fields, make: () => Said): Said {
    const content = contentOf(fields, 'order', 'hold', 'charge');
    const known = this.keys.get(key ?? '');
    if (known === undefined) {
      const said = make();
      if (key && (said[0] === 201 || said[0] === 402)) this.keys.set(key, { content, said });
      return said;
    }
    return known.content !== content ? [422] : known.said[0] === 201 ? [200, known.said[1] ?? ''] : known.said;
  }

  private refund(fields: Fields, declines: boolean): Said {
    const charge = this.charges.get(String(fields.charge)) ?? fields.charge;
    const reverses = this.entries.find((_, index) => charge === `charge-${index + 1}`);
    if (reverses?.state !== 'stands') return [404];
    if (declines) return [402];
    const id = `refund-${this.entries.push({ fields, state: 'stands', reverses })}`;
    this.refunds.set(String(fields.order), id);
    return [201, id];
  }

  private charge(fields: Fields, declines: boolean): Said {
    const hold = this.holds.get(asText(fields.hold) ?? '');
    if (fields.hold && hold === undefined) return [404];
    if (hold?.word === 'voided' || hold?.word === 'declined') return [410];
    if (declines) return [402];
    if (hold !== undefined) end(hold, 'charged');
    const id = `charge-${this.entries.push({ fields, state: 'stands' })}`;
    this.charges.set(String(fields.order), id);
    return [201, id];
  }
}

/** False if it had ended before. */
function end(hold: Hold, word: Hold['word']): boolean {
  if (hold.word !== 'held') return false;
  Object.assign(hold, { state: 'gone', word });
  return true;
}
