/**
 * Chooses the `Host` header that the vendor's service gets. A service on loopback first gets the `Host` that the hooks have sent, so that its links and
 * their signatures name the relay. But a service may accept only its own address, and a refusal can have any form. So the choice is
 * made by experiment: what fails with the `Host` of the hooks is tried with the service's own. All relays of a run share the result.
 */
export class HostChoice {
  /** The header that the service gets from now on. It is undefined until a call has shown which one works. */
  acceptedHeader: 'of the hooks' | 'own' | undefined;

  get needsOwnHost(): boolean {
    return this.acceptedHeader === 'own';
  }

  /** Call this if the service has served a call with the `Host` of the hooks, or serves none with its own either. */
  keepHostOfHooks(): void {
    this.acceptedHeader ??= 'of the hooks';
  }

  /** Call this if an experiment has shown that the service needs its own address, perhaps in an earlier part of the run. */
  noteOwnHost(): void {
    this.acceptedHeader = 'own';
  }

  /** Call this when `works` has failed through this relay. Returns whether the service's own `Host` helps, which the relay then keeps. */
  async worksWithOwnHost(relay: { keepsHost: boolean }, works: () => Promise<boolean>): Promise<boolean> {
    if (!relay.keepsHost) return false;
    relay.keepsHost = false;
    const helps = await works();
    relay.keepsHost = !helps;
    if (helps) this.noteOwnHost();
    else this.keepHostOfHooks();
    return helps;
  }
}
