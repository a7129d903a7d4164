import bitronix.tm.BitronixTransactionManager;
import bitronix.tm.TransactionManagerServices;
import bitronix.tm.resource.jdbc.PoolingDataSource;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import javax.transaction.Status;

/** The same transfer, coordinated by the transaction manager Bitronix. With STYLE=no-log, that has its null journal. */
public class Transfer {
  public static void main(String[] arguments) throws Exception {
    String folder = System.getenv("JOURNAL_DIR");
    TransactionManagerServices.getConfiguration()
        .setServerId("transfers")
        .setJournal("no-log".equals(System.getenv("STYLE")) ? "null" : "disk")
        .setLogPart1Filename(folder + "/journal-1")
        .setLogPart2Filename(folder + "/journal-2")
        .setDisableJmx(true);
    PoolingDataSource bank = pool("bank", System.getenv("DATABASE"));
    PoolingDataSource partner = pool("partner", "partner");
    BitronixTransactionManager manager = TransactionManagerServices.getTransactionManager();

    int port = Integer.parseInt(System.getenv("PORT"));
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/transfers/", exchange -> {
      String order = exchange.getRequestURI().getPath().substring("/transfers/".length());
      exchange.sendResponseHeaders(transfer(manager, bank, partner, order), -1);
      exchange.close();
    });
    server.start();
  }

  static PoolingDataSource pool(String name, String database) {
    PoolingDataSource pool = new PoolingDataSource();
    pool.setUniqueName(name);
    pool.setClassName("org.mariadb.jdbc.MariaDbDataSource");
    pool.setMaxPoolSize(4);
    pool.setTestQuery("select 1");
    pool.getDriverProperties().setProperty("url", System.getenv("JDBC_URL") + "/" + database + "?" + System.getenv("LOGIN"));
    pool.init();
    return pool;
  }

  static int transfer(BitronixTransactionManager manager, PoolingDataSource bank, PoolingDataSource partner, String order) {
    try {
      manager.begin();
      insert(bank, "debit", order);
      insert(partner, "credit", order);
      manager.commit();
      return 200;
    } catch (Exception failure) {
      failure.printStackTrace();
      try {
        if (manager.getStatus() != Status.STATUS_NO_TRANSACTION) manager.rollback();
      } catch (Exception inRollback) {
        inRollback.printStackTrace();
      }
      return 503;
    }
  }

  static void insert(PoolingDataSource pool, String table, String order) throws SQLException {
    try (Connection connection = pool.getConnection();
        PreparedStatement statement = connection.prepareStatement("insert ignore into " + table + " values (?)")) {
      statement.setString(1, order);
      statement.executeUpdate();
    }
  }
}
