package io.parley.it.upgrade;

import io.parley.it.cluster.Cluster;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.postgres.PostgresServer;
import io.parley.released.SavedFiles;
import io.parley.released.SavedSites;
import io.parley.run.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jspecify.annotations.NullMarked;

/** Headquarters and a shop, each a cluster of one node. Their H2 folders are empty at first. */
@NullMarked
public final class LinkedServers implements AutoCloseable {
  public final Server hq;
  public final Server shop;
  public final Path tokenFile;

  /** Each node gets its secret, and the shop its token, in the {@code scratch} folder. */
  public LinkedServers(
      ContainerController containers, ServerSetup headquarters, SavedSites files, Path scratch)
      throws IOException {
    Cluster.stopShared();
    tokenFile = Secrets.file(scratch.resolve("berlin.token"));
    hq = new Server("n1", alone("n1", headquarters, files.headquarters(), scratch), containers);
    ServerSetup linked =
        new ServerSetup(
            "wildfly",
            ServerSetup.of("wildfly").installation(),
            Map.of(
                "parley.link.url",
                hq.url() + "/parley",
                "parley.link.token-file",
                tokenFile.toString()));
    shop = new Server("n2", alone("n2", linked, files.shop(), scratch), containers);
    hq.wipe();
    shop.wipe();
  }

  /** Unlike {@link ServerSetup#onPostgres}, this keeps the data sources for sinks. */
  static ServerSetup onPostgres(PostgresServer postgres, String database) {
    return ServerSetup.of("wildfly")
        .onPostgres(postgres.url(database), postgres.user(), postgres.password())
        .withSinks();
  }

  private static ServerSetup alone(String name, ServerSetup setup, SavedFiles files, Path scratch)
      throws IOException {
    Map<String, String> settings = new HashMap<>(setup.settings());
    settings.put("parley.node-id", "n1");
    settings.put("parley.hazelcast.members", "127.0.0.1:" + Ports.of(name, "hazelcast"));
    settings.put(
        "parley.cluster.secret-file", Secrets.file(scratch.resolve(name + ".secret")).toString());
    settings.put("parley.archive.url", Files.createDirectories(files.archive()).toString());
    return new ServerSetup(setup.product(), setup.installation(), settings);
  }

  SampleSales start() {
    startBoth();
    return new SampleSales(hq.client(), shop.client());
  }

  public void startBoth() {
    hq.boot();
    CompletableFuture<Void> deployed = CompletableFuture.runAsync(hq::deploy);
    shop.start();
    deployed.join();
  }

  @Override
  public void close() {
    Stream.of(shop, hq).filter(Server::isAlive).forEach(Server::kill);
  }
}
