/** One part of the sink. `Needs` names the other parts that it uses. */
export class Part<Needs> {
  protected readonly sink: Needs;

  constructor(sink: Needs) {
    this.sink = sink;
  }
}
