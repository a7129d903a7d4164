import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;

/** Charges an order once, and never retries. HttpURLConnection does so by itself when a reply is lost; KEYED=1 makes that harmless. */
public class Charge {
  public static void main(String[] args) {
    try {
      var connection = (HttpURLConnection) URI.create("https://bank.test/charges").toURL().openConnection();
      if (System.getenv("KEYED") != null) connection.setRequestProperty("Idempotency-Key", args[0]);
      connection.setDoOutput(true);
      connection.getOutputStream().write(("order=" + args[0]).getBytes());
      int status = connection.getResponseCode();
      System.exit(status == 200 ? 0 : status == 402 ? 1 : 75);
    } catch (IOException unclear) {
      System.exit(75);
    }
  }
}
