/** Exact sums of amounts such as `129.00 EUR`, by currency. */

/** In ten-thousandths, which no currency goes below. */
const UNIT = 10_000n;

export class Sums {
  private readonly sums = new Map<string, bigint>();

  /** `percent` of the amount. */
  add(amount: string | undefined, percent: number): void {
    const [number = '', currency] = (amount ?? '').split(' ');
    if (currency === undefined) return;
    const [whole = '0', part = ''] = number.split('.');
    const units = BigInt(whole) * UNIT + BigInt(part.padEnd(4, '0'));
    this.sums.set(currency, (this.sums.get(currency) ?? 0n) + (units * BigInt(percent)) / 100n);
  }

  currencies(): readonly string[] {
    return [...this.sums.keys()];
  }

  /** With two decimals, or more if they are needed. */
  of(currency: string): string {
    const sum = this.sums.get(currency) ?? 0n;
    const part = String(sum % UNIT).padStart(4, '0');
    return `${sum / UNIT}.${part.replace(/0{1,2}$/, '')}`;
  }
}
