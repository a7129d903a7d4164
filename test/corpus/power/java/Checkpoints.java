// Model-written.
import java.io.IOException;
import java.nio.ByteBuffer;

class Checkpoints extends Hooks {
  void checkpoint(ByteBuffer records) throws IOException {
    table.write(records);
    table.force(false);
    log.truncate(0);
    log.force(true);
  }

  public static void main(String[] arguments) throws IOException {
    new Checkpoints().serve();
  }
}
