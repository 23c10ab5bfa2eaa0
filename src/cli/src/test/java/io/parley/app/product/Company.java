package io.parley.app.product;

import io.parley.api.problem.Confirmation;
import io.parley.app.sink.service.SinkStatus;
import io.parley.app.site.LinkException;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.UpRequest;
import io.parley.app.site.service.hub.SiteStatus;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.app.view.http.ViewType;
import io.parley.replica.ArchiveCell;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;

/** The whole product: headquarters with a view and its table, and shops that send their sales. */
final class Company implements AutoCloseable {
  static final String VIEW = "sales";
  static final String PERIODLESS = "overview";
  static final String SINK = "dwh";
  static final String HQ = "hq";

  /** The only user who accepts a statement that leaves entries out. */
  static final String ACCEPTING = "ann";

  final Clock clock = new Clock();
  final Cluster hq;
  final List<Cluster> shops = new ArrayList<>();
  final Set<String> offline = new HashSet<>();
  boolean losesResponses;
  boolean tableIsDown;

  /** What a dishonest headquarters makes of a shop's request. */
  BiFunction<String, UpRequest, UpRequest> tamper = (shop, request) -> request;

  /** Must run the tick that it is given. */
  Consumer<Runnable> aroundTick = Runnable::run;

  /** The closings that have not ended, with the node that was asked. */
  @SuppressWarnings("UndefinedEquals") // A closing is known by its identity.
  final Map<CompletableFuture<?>, Server> closings = new LinkedHashMap<>();

  private final Setup setup;
  private final JdbcConnectionPool database =
      JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "", "");

  /** Keeps the database in memory. */
  private final Connection connection;

  /** Grows with every commit that shows that work is still being done. */
  private long activity;

  Company(Setup setup, Consumer<Entry> storedAtHq) throws SQLException {
    this(setup, 1, storedAtHq);
  }

  Company(Setup setup, int shopNodes, Consumer<Entry> storedAtHq) throws SQLException {
    connection = database.getConnection();
    this.setup = setup;
    hq = new Cluster(HQ, setup.nodes(), clock, setup.seed());
    hq.settings.put("parley.sinks.data-sources", "jdbc/dwh");
    hq.warehouse = failing(database);
    hq.observer =
        changes -> {
          note(changes);
          changes.entries().stream()
              .filter(one -> one.origin().equals(changes.current()))
              .filter(one -> one.stream().startsWith("sales."))
              .forEach(storedAtHq);
        };
    hq.start();
    tick();
    hq.signs = false;
    defineView(hq.first(), 1, null);
    hq.first()
        .commit(
            hq.first()
                .sinks
                .putting(
                    SINK,
                    json("{'view':'sales','sql':{'dataSource':'jdbc/dwh','table':'SALES'}}")));
    List.of("berlin", "paris").subList(0, setup.shops()).forEach(name -> open(name, shopNodes));
    run(3);
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private DataSource failing(DataSource source) {
    return (DataSource)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DataSource.class},
            (proxy, method, arguments) -> {
              if (tableIsDown) {
                throw new SQLException("The database is down");
              }
              return source.getConnection();
            });
  }

  private void note(Changes changes) {
    if (!changes.entries().isEmpty()
        || !changes.attached(BodyChange.class).isEmpty()
        || !changes.attached(LogStart.class).isEmpty()
        || changes.put().stream().anyMatch(Company::removesBodies)) {
      activity++;
    }
  }

  private static boolean removesBodies(NamedCell cell) {
    return cell instanceof ErasureCell || cell instanceof ExpiryCell || cell instanceof ArchiveCell;
  }

  private void open(String name, int nodes) {
    Cluster shop = new Cluster(name, nodes, clock, setup.seed() + name.hashCode());
    Sites sites = hq.first().transfers.sites();
    shop.token = sites.newToken(name);
    hq.first()
        .commit(
            sites.putting(
                shop.token, json("{'up':{'streams':['sales.{site}'],'corrections':true}}")));
    hq.gossip();
    shop.settings.put("parley.link.margin", setup.margin());
    shop.observer = this::note;
    shop.line =
        (route, secret, body) -> {
          if (offline.contains(name)) {
            throw new LinkException(LinkException.UNREACHABLE, "The line is down");
          }
          byte[] taken =
              route.equals("up")
                  ? tamper
                      .apply(name, Wire.decode(UpRequest.parser(), body, Wire.MAX_BYTES))
                      .toByteArray()
                  : body;
          byte[] response =
              hq.nodes().get(shop.random.nextInt(hq.size)).serve(route, secret, taken);
          if (losesResponses && shop.random.nextInt(3) == 0) {
            throw new LinkException(LinkException.UNREACHABLE, "The response is lost");
          }
          return response;
        };
    shop.start();
    shops.add(shop);
  }

  List<Cluster> clusters() {
    return Stream.concat(Stream.of(hq), shops.stream()).toList();
  }

  Cluster cluster(String name) {
    return clusters().stream().filter(one -> one.name.equals(name)).findFirst().orElseThrow();
  }

  /** A view waits for an entry that has arrived without its body, until its erasure has too. */
  boolean canAnswer(Server node) {
    return hasView(node) && node.views.get(VIEW).reach(node.state().version()).isPresent();
  }

  boolean hasView(Server node) {
    return node.views.all().stream().anyMatch(one -> one.name().equals(VIEW));
  }

  /**
   * @param factor multiplies each amount
   * @param from null unless it changes the view from this period on
   */
  void defineView(Server node, int factor, String from) {
    node.commit(
        new ViewType(node.views, node.statements, EntryFilter.ALL)
            .with(new Confirmation(true))
            .putting(VIEW, definition(factor), from));
  }

  void definePeriodless(Server node) {
    String definition = definition(1).replaceAll("\"(period|grace)\":\"\\w+\",", "");
    node.commit(
        new ViewType(node.views, node.statements, EntryFilter.ALL)
            .putting(PERIODLESS, definition, null));
  }

  static String formula(int factor) {
    return "amount * %d - amount * 2".formatted(factor + 2);
  }

  String definition(int factor) {
    boolean plain = setup.seed() % 2 == 0;
    return json(
        "{'streams':'sales.*','zone':'%s','period':'day',".formatted(ChangingZone.ID)
            + (setup.hasTime() ? "'time':'/time'," : "")
            + (setup.hasGrace() ? "'grace':'2h'," : "")
            + "'fields':{'sale':'/sale'%s},".formatted(factor == 1 ? "" : ",'listed':'/amount'")
            + (plain ? "" : "'filter':'sale is not null','text':['/sale'],")
            + (plain && factor == 1 ? "" : "'computed':{'net':'%s'},".formatted(formula(factor)))
            + "'values':{'count':{'count':true},'amount':{'sum':'%s'}}}"
                .formatted(plain && factor == 1 ? "/amount" : "net"));
  }

  /** Whether every node's view will read all that headquarters gets in the next tick. */
  boolean viewsWork() {
    return !hq.isSplit() && hq.nodes().stream().allMatch(node -> node.works() && hasView(node));
  }

  /** Whether all nodes have the view, with one definition. */
  boolean agreesOnView() {
    return hq.nodes().stream().allMatch(this::hasView)
        && hq.nodes().stream().map(node -> node.views.get(VIEW).stored().json()).distinct().count()
            == 1;
  }

  /** Orders a statement, which later ticks make. {@link #ACCEPTING} accepts a partial one. */
  CompletableFuture<?> close(Server node, String period, boolean force) {
    return close(node, period, "partial=true&force=" + force, ACCEPTING);
  }

  CompletableFuture<?> closeIfComplete(Server node, String period) {
    return close(node, period, "", "bob");
  }

  private CompletableFuture<?> close(Server node, String period, String query, String by) {
    CompletableFuture<?> closing = new Answers(node).statements(query).close(period, by);
    closings.put(closing, node);
    return closing;
  }

  void run(int ticks) {
    for (int i = 0; i < ticks; i++) {
      tick();
    }
  }

  private void tick() {
    clock.pass(Duration.ofSeconds(2));
    aroundTick.accept(
        () -> {
          shops.forEach(Cluster::tick);
          hq.tick();
        });
    closings
        .entrySet()
        .removeIf(one -> one.getKey().isDone() || !hq.nodes().contains(one.getValue()));
  }

  /** Ends every outage, and runs until nothing is left to do. */
  void rest() {
    offline.clear();
    losesResponses = false;
    tableIsDown = false;
    clusters().forEach(cluster -> cluster.isolate(null));
    String busy = null;
    for (int ticks = 0, quiet = 0; quiet < 4; ticks++) {
      if (ticks == 80) {
        throw new Disagreement("the product comes to rest", busy);
      }
      // This ends the pauses after failures.
      clock.pass(Duration.ofSeconds(ticks % 10 == 0 ? 61 : 1));
      long before = activity;
      tick();
      resyncForkedShops();
      deleteRowsThatHoldUpAnErasure();
      busy = activity > before ? "entries still change" : unfinished();
      quiet = busy == null ? quiet + 1 : 0;
    }
  }

  private void deleteRowsThatHoldUpAnErasure() {
    if (hq.nodes().stream()
        .flatMap(node -> node.sinks.warnings().stream())
        .anyMatch(warning -> warning.contains("earlier copy of an erased entry"))) {
      sql("DELETE FROM SALES WHERE \"_version\" = 0");
    }
  }

  private void resyncForkedShops() {
    Sites sites = hq.first().transfers.sites();
    for (SiteStatus site : sites.all()) {
      if (site.state() == SiteStatus.State.FORKED) {
        hq.first().attempt(() -> hq.first().commit(sites.resyncing(site.site().name())));
      }
    }
  }

  /** Null if nothing is under way. */
  private String unfinished() {
    for (Cluster shop : shops) {
      LinkStatus link = shop.first().transfers.link().orElseThrow().status();
      SiteStatus site = hq.first().transfers.sites().status(shop.name);
      if (link.state() != LinkStatus.State.CONNECTED || link.lag().entries() > 0) {
        return shop.name + " has " + link;
      } else if (site.unconfirmedErasures() > 0) {
        return shop.name + " has not confirmed an erasure";
      }
    }
    for (Server node : hq.nodes()) {
      SinkStatus sink = node.sinks.status(SINK);
      if (!node.gossip.writable() || node.state().entries() != hq.first().state().entries()) {
        return node.id + " has not caught up";
      } else if (hasView(node)
          && (sink.state() != SinkStatus.State.RUNNING || sink.lag().entries() > 0)) {
        return "the sink is %s with %s: %s, %s"
            .formatted(sink.state(), sink.lag(), sink.failure(), sink.problem());
      } else if (!node.data.retention().erasures().stream().allMatch(node.sinks::hasApplied)) {
        return "the table owes an erasure";
      } else if (!node.erasures.report().heldBy().isEmpty()) {
        return "an erasure at %s waits for %s".formatted(node.id, node.erasures.report().heldBy());
      }
    }
    return closings.isEmpty() ? null : "a closing is under way";
  }

  /** The table's rows. */
  List<Answers.Item> table() {
    List<Answers.Item> rows = new ArrayList<>();
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("SELECT * FROM SALES")) {
      while (row.next()) {
        rows.add(
            new Answers.Item(
                row.getInt("sale"),
                row.getString("site"),
                row.getString("key"),
                row.getLong("count"),
                row.getBigDecimal("amount"),
                null));
      }
    } catch (SQLException e) {
      throw new Disagreement("the table can be read", e.getMessage());
    }
    return rows;
  }

  /**
   * Whether the table marks a sale's row as lost, and has it from an entry of this time or later.
   */
  boolean hasLostRow(int sale, long since) {
    String sql =
        "SELECT 1 FROM SALES WHERE \"sale\" = %d AND \"_version\" = 0 AND \"_appended\" >= %d";
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery(sql.formatted(sale, since))) {
      return row.next();
    } catch (SQLException e) {
      throw new Disagreement("the table can be read", e.getMessage());
    }
  }

  boolean hasTable() {
    try (ResultSet found = connection.getMetaData().getTables(null, null, "SALES", null)) {
      return found.next();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  void dropTable() {
    sql("DROP TABLE IF EXISTS SALES");
  }

  void sql(String command) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(command);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
    database.dispose();
  }
}
