export class PointsClient {
  url: string;
  constructor(url: string) { this.url = url; }
  async call(method: string, path: string[], body?: object): Promise<any> {
    const res = await fetch(`${this.url}/${path.map(encodeURIComponent).join('/')}`, { method, body: body ? JSON.stringify(body) : null, signal: AbortSignal.timeout(5000) });
    const text = await res.text();
    if (res.status !== 200) throw new Error(`${res.status} ${text}`);
    return JSON.parse(text);
  }
  async openAccount(id: string, points: number) { await this.call('PUT', ['members', id], { points }); }
  async topUp(id: string, points: number) { await this.call('POST', ['members', id, 'earn'], { points }); }
  balanceOf(id: string) { return this.call('GET', ['members', id]); }
}
