import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.*;
import java.util.Map;
import java.util.concurrent.*;
import java.util.regex.Pattern;

/** examples/expiry/shop.mjs on a ScheduledExecutorService. */
public class Shop {
  static final Map<String, String> orders = new ConcurrentHashMap<>();

  static String member(String name, byte[] json) {
    return Pattern.compile("\"" + name + "\":\"([^\"]+)").matcher(new String(json)).results().findFirst().get().group(1);
  }

  static String stripe(String path, String key, String form) throws IOException {
    var call = URI.create(System.getenv("STRIPE_URL") + "/v1/payment_intents" + path).toURL().openConnection();
    call.setRequestProperty("Idempotency-Key", key);
    call.setDoOutput(true);
    call.getOutputStream().write(form.getBytes());
    return member("id", call.getInputStream().readAllBytes());
  }

  static boolean expire(String name, String intent) throws IOException {
    if (orders.get(name).equals("reserved") && "1".equals(System.getenv("FIXED"))) stripe("/" + intent + "/cancel", "cancel-" + name, "");
    return orders.replace(name, "reserved", "expired");
  }

  public static void main(String[] words) throws IOException {
    var timers = Executors.newScheduledThreadPool(1);
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.createContext("/", exchange -> {
      var path = exchange.getRequestURI().getPath().split("/");
      var name = path.length > 2 ? path[2] : member("order", exchange.getRequestBody().readAllBytes());
      if (path[1].equals("checkout")) {
        var intent = stripe("", name, "amount=900&currency=usd&metadata[order]=" + name);
        orders.putIfAbsent(name, "reserved");
        timers.schedule(() -> expire(name, intent), 15, TimeUnit.MINUTES);
      }
      if (path[1].equals("webhook")) orders.replace(name, "reserved", "paid");
      var body = ("{\"state\":\"" + orders.get(name) + "\"}").getBytes();
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    });
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }
}
