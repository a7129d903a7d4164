import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.*;
import java.nio.file.*;
import java.util.*;

/** A model-written twin of hooks.mjs. */
class Hooks {
  static final Path FOLDER = Path.of(System.getenv("FINALITY_DATA_DIR"));

  static String[] read(Path path) throws IOException {
    return Files.exists(path) ? Files.readString(path).split(" ") : new String[] {""};
  }

  static int hook(String name, Map<String, String> fields) throws IOException {
    var path = FOLDER.resolve(fields.get("key"));
    var following = Map.of("/reserve ", "held", "/post held", "posted", "/release ", "released", "/release held", "released").get(name + " " + read(path)[0]);
    if (following != null) Files.writeString(path, following + " " + System.currentTimeMillis() + " " + fields.get("act.account") + " " + fields.get("act.amount"));
    var state = read(path)[0];
    if (name.equals("/reserve")) return state.equals("released") ? 402 : 200;
    return name.equals("/release") || state.equals("posted") ? 200 : name.equals("/post") ? 402 : 410;
  }

  public static void main(String[] words) throws IOException {
    if (!System.getenv().getOrDefault("EXPIRES", "").isEmpty())
      for (var each : Files.newDirectoryStream(FOLDER))
        if (read(each)[0].equals("held") && System.currentTimeMillis() - Long.parseLong(read(each)[1]) > 1_800_000) Files.writeString(each, "released");
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.createContext("/", exchange -> {
      var fields = new HashMap<String, String>();
      for (var field : new String(exchange.getRequestBody().readAllBytes()).split("&")) fields.put(field.split("=")[0], URLDecoder.decode(field.split("=", 2)[1], "UTF-8"));
      exchange.sendResponseHeaders(hook(exchange.getRequestURI().getPath(), fields), -1);
      exchange.close();
    });
    server.start();
  }
}
