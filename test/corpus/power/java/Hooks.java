// Model-written. The four hooks on stdio, over a write-ahead log that is folded into a table after twenty records.
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.*;

import java.io.*;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.*;
import java.util.*;

abstract class Hooks {
  static final int RECORD = 38;
  final Path data = Path.of(System.getenv("FINALITY_DATA_DIR"));
  final Map<String, String> states = new HashMap<>();
  FileChannel table;
  FileChannel log;

  /** Appends the log's records to the table, and empties the log. */
  abstract void checkpoint(ByteBuffer records) throws IOException;

  FileChannel replay(String name) throws IOException {
    FileChannel file = FileChannel.open(data.resolve(name), CREATE, WRITE, APPEND);
    String text = Files.readString(data.resolve(name), ISO_8859_1);
    int whole = 0;
    for (; whole + RECORD <= text.length(); whole += RECORD) {
      String record = text.substring(whole, whole + RECORD);
      if (!record.matches("[0-9a-f]{32} (held|paid|void)\n")) break;
      states.put(record.substring(0, 32), record.substring(33, 37));
    }
    file.truncate(whole);
    file.force(true);
    return file;
  }

  void put(String key, String state) throws IOException {
    log.write(ByteBuffer.wrap((key + " " + state + "\n").getBytes(ISO_8859_1)));
    log.force(false);
    states.put(key, state);
    if (log.size() >= 20 * RECORD) checkpoint(ByteBuffer.wrap(Files.readAllBytes(data.resolve("txlog.wal"))));
  }

  String answer(String hook, String key) throws IOException {
    String state = states.getOrDefault(key, "none");
    switch (hook) {
      case "reserve":
        if (state.equals("none")) put(key, "held");
        return state.equals("void") ? "refused" : "done";
      case "post":
        if (state.equals("held")) put(key, "paid");
        return state.equals("held") || state.equals("paid") ? "done" : "refused";
      case "release":
        if (state.equals("none") || state.equals("held")) put(key, "void");
        return state.equals("paid") ? "unknown" : "done";
      default:
        return state.equals("paid") ? "done" : "absent";
    }
  }

  void serve() throws IOException {
    table = replay("orders.tbl");
    log = replay("txlog.wal");
    try (FileChannel folder = FileChannel.open(data, READ)) {
      folder.force(true);
    }
    BufferedReader calls = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = calls.readLine()) != null; ) {
      String[] words = line.split(" ");
      int key = ("&" + words[2]).indexOf("&key=") + 4;
      System.out.println(words[0] + " " + answer(words[1], words[2].substring(key, key + 32)));
    }
  }
}
