/** `SumsByCurrency` adds up amounts such as `129.00 EUR` by currency. It uses integers, so that no sum has a rounding error. */

/** Amounts are counted in ten-thousandths, since no currency has a smaller unit. */
const UNIT = 10_000n;

export class SumsByCurrency {
  private readonly sums = new Map<string, bigint>();

  /** Adds `percent` percent of the amount. An amount that is missing or has no currency is ignored. */
  add(amount: string | undefined, percent: number): void {
    const [number = '', currency] = (amount ?? '').split(' ');
    if (currency === undefined) return;
    const [integerPart = '0', decimals = ''] = number.split('.');
    const units = BigInt(integerPart) * UNIT + BigInt(decimals.padEnd(4, '0'));
    this.sums.set(currency, (this.sums.get(currency) ?? 0n) + (units * BigInt(percent)) / 100n);
  }

  currencies(): readonly string[] {
    return [...this.sums.keys()];
  }

  /** Returns the sum with two decimals, or with more if they are needed. */
  of(currency: string): string {
    const sum = this.sums.get(currency) ?? 0n;
    const decimals = String(sum % UNIT).padStart(4, '0');
    return `${sum / UNIT}.${decimals.replace(/0{1,2}$/, '')}`;
  }
}
