/**
 * One component of the sink. `sink` is the `Kit`, and `Needs` names the other parts that this one uses. The kit is
 * still being built when a part is made, so a part reads `sink` only in its methods.
 */
export class KitPart<Needs> {
  protected readonly sink: Needs;

  constructor(sink: Needs) {
    this.sink = sink;
  }
}
