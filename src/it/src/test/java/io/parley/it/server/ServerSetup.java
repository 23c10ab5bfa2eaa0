package io.parley.it.server;

import io.parley.run.Database;
import io.parley.run.Installation;
import io.parley.run.ServerProduct;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Describes a test server: its product, installation and settings.
 *
 * @param product one of {@link ServerProduct#NAMES}
 * @param settings Parley settings in addition to those derived from the node
 */
public record ServerSetup(String product, Installation installation, Map<String, String> settings) {

  private static String tested = System.getProperty("it.server", "wildfly");

  /** Selects the product for the single-node tests. */
  public static void test(String product) {
    tested = product;
  }

  /** Returns the product for the single-node tests, with H2. */
  public static ServerSetup tested() {
    return of(tested);
  }

  /** A product, with H2 and the data sources for sinks, on the JDK that runs this. */
  public static ServerSetup of(String product) {
    return new ServerSetup(
        product, Installation.of(home(product)).withSinks(SinkScripts.folder()), Map.of());
  }

  /** A product of another version, unpacked where {@code it.<home>.home} says. */
  public static ServerSetup of(String product, String home) {
    return new ServerSetup(product, Installation.of(home(home)), Map.of());
  }

  /** The same with a PostgreSQL database. */
  public ServerSetup onPostgres(String url, String user, String password) {
    return new ServerSetup(
        product,
        new Installation(installation.home(), installation.javaHome(), Database.POSTGRESQL, true),
        Map.of("parley.db.url", url, "parley.db.user", user, "parley.db.password", password));
  }

  /** The same with the data sources for sinks. */
  public ServerSetup withSinks() {
    return new ServerSetup(product, installation.withSinks(SinkScripts.folder()), settings);
  }

  /**
   * Returns this setup with only the changes Parley needs. The server keeps its features for other
   * applications.
   */
  public ServerSetup shared() {
    return new ServerSetup(
        product,
        new Installation(
            installation.home(), installation.javaHome(), installation.database(), false),
        Map.of(
            // For WildFly. Payara's ports were moved during configuration.
            "jboss.https.port",
            Integer.toString(Ports.of("n2", "http")),
            // Payara's default database can be reached by others.
            "h2.bindAddress",
            "127.0.0.1"));
  }

  /** Returns the server's stock configuration. */
  public ConfigurationFile asItComes() throws IOException {
    return ConfigurationFile.read(
        installation
            .home()
            .resolve(
                isPayara()
                    ? "glassfish/domains/domain1/config/domain.xml"
                    : "standalone/configuration/standalone.xml"));
  }

  private static Path home(String name) {
    return Path.of(System.getProperty("it." + name + ".home"));
  }

  public ServerProduct server() {
    return ServerProduct.of(product, installation);
  }

  /** Returns the server's configuration scripts. */
  public Path scripts() {
    return Path.of("server-config", product);
  }

  public boolean isPayara() {
    return product.equals("payara");
  }
}
