import com.sun.net.httpserver.HttpServer;
import java.net.*;
import java.util.*;

/** The four hooks of a sink (docs/hooks.md), here on the test provider. Put your own provider in its place. */
class Hooks {
  static final int DONE = 200, REFUSED = 402, ABSENT = 410, UNKNOWN = 500;

  /** Sends one request. `answers` says what its statuses mean; any other status, and no reply, is unknown. */
  static int call(String method, String path, String key, String form, Map<Integer, Integer> answers) {
    try {
      var request = (HttpURLConnection) URI.create(System.getenv("FINALITY_PROVIDER_URL") + path).toURL().openConnection();
      request.setRequestMethod(method); request.setRequestProperty("Idempotency-Key", key);
      request.setConnectTimeout(2000); request.setReadTimeout(5000); request.setDoOutput(!form.isEmpty());
      if (!form.isEmpty()) request.getOutputStream().write(form.getBytes());
      return answers.getOrDefault(request.getResponseCode(), UNKNOWN);
    } catch (java.io.IOException noReply) { return UNKNOWN; }
  }

  /** The values of `fields` are still encoded, as a form needs them. */
  static int hook(String name, String key, Map<String, String> fields) {
    var payment = "amount=" + fields.get("act.amount") + "&currency=" + fields.get("act.currency") + "&account=" + fields.get("act.account");
    return switch (name) {
      case "/reserve" -> call("PUT", "/holds/" + key, key, payment + "&seconds=" + fields.get("seconds"), Map.of(200, DONE, 201, DONE, 402, REFUSED));
      case "/post" -> call("POST", "/charges", key, payment + "&order=" + key + "&hold=" + key, Map.of(200, DONE, 201, DONE, 402, REFUSED, 410, REFUSED));
      case "/release" -> {
        int answer = call("DELETE", "/holds/" + key, key, "", Map.of(200, DONE, 410, DONE, 404, ABSENT));
        if (answer != ABSENT) yield answer;
        hook("/reserve", key, fields); // The reserve may be on its way. A hold that was made and voided cannot come back.
        yield call("DELETE", "/holds/" + key, key, "", Map.of(200, DONE, 410, DONE));
      }
      case "/lookup" -> call("GET", "/charges/" + key, key, "", Map.of(200, DONE, 404, ABSENT));
      default -> UNKNOWN;
    };
  }

  /** The sidecar sets the secret, and sends it with each call. */
  static boolean isSidecar(String sent) {
    var secret = System.getenv().getOrDefault("FINALITY_HOOKS_SECRET", "");
    return !secret.isEmpty() && java.security.MessageDigest.isEqual(secret.getBytes(), Objects.toString(sent, "").getBytes());
  }

  public static void main(String[] args) throws Exception {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.createContext("/", exchange -> {
      if (!isSidecar(exchange.getRequestHeaders().getFirst("Finality-Secret"))) { exchange.sendResponseHeaders(401, -1); exchange.close(); return; }
      var fields = new HashMap<String, String>();
      for (var field : new String(exchange.getRequestBody().readAllBytes()).split("&")) fields.put(field.split("=")[0], field.split("=", 2)[1]);
      exchange.sendResponseHeaders(hook(exchange.getRequestURI().getPath(), fields.get("key"), fields), -1);
      exchange.close();
    });
    server.setExecutor(java.util.concurrent.Executors.newCachedThreadPool());
    server.start();
  }
}
