package io.parley.client.cdi;

import io.parley.client.Connection;
import io.parley.client.Parley;
import io.parley.client.ReplicationLevel;
import io.parley.text.TextFile;
import io.parley.text.internal.DurationText;
import io.parley.text.internal.PemText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/** Creates a {@link Parley} from the application's configuration. */
final class ConfiguredParley {
  private static final String NODES = "parley.client.nodes";
  private static final String USER = "parley.client.user";
  private static final String PASSWORD = "parley.client.password";
  private static final String FILE = "parley.client.password-file";
  private static final String TOKEN = "parley.client.token";
  private static final String TOKEN_FILE = "parley.client.token-file";
  private static final String AUTHORITIES = "parley.client.authorities";
  private static final String DATA_SOURCE = "parley.client.data-source";
  private static final String HEALTH = "parley.client.health";
  private static final String LEVEL = "parley.client.level";
  private static final String TIMEOUT = "parley.client.timeout";

  private ConfiguredParley() {}

  /**
   * Creates the client.
   *
   * @throws IllegalArgumentException naming what is missing or wrong
   */
  static Parley connect() {
    return connect(ConfigProvider.getConfig());
  }

  static Parley connect(Config config) {
    URI[] nodes =
        Arrays.stream(required(config, NODES, "addresses such as https://n1:8443").split(",", -1))
            .map(String::strip)
            .map(URI::create)
            .toArray(URI[]::new);
    Connection connection =
        Parley.at(nodes[0], Arrays.copyOfRange(nodes, 1, nodes.length)).level(level(config));
    logIn(connection, config);
    config
        .getOptionalValue(AUTHORITIES, String.class)
        .ifPresent(file -> connection.tls(trusting(file)));
    config.getOptionalValue(TIMEOUT, String.class).ifPresent(text -> timeout(connection, text));
    return connection.connect();
  }

  private static void logIn(Connection connection, Config config) {
    Optional<String> file = config.getOptionalValue(TOKEN_FILE, String.class);
    Optional<String> token = config.getOptionalValue(TOKEN, String.class).map(String::strip);
    if (file.isPresent()) {
      // Each request reads the file, so a new token needs no redeployment. This first read only
      // makes a wrong path fail at once.
      var _ = read(TOKEN_FILE, file.get());
      connection.token(() -> read(TOKEN_FILE, file.get()).strip());
    } else if (token.isPresent()) {
      connection.token(token::get);
    } else {
      connection.login(
          required(config, USER, "the name of a user, or " + TOKEN_FILE).strip(), password(config));
    }
  }

  /** Trusts only the certificates in the file. */
  private static SSLContext trusting(String file) {
    String text = read(AUTHORITIES, file);
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (X509Certificate authority : PemText.certificates(text)) {
        store.setCertificateEntry("ca" + store.size(), authority);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException(
          "%s: want PEM certificates in %s (%s)".formatted(AUTHORITIES, file, e.getMessage()), e);
    }
  }

  /** The database of the injected outbox. */
  @SuppressWarnings("BanJNDI") // The name is the application's own.
  static DataSource dataSource() {
    String name = optional(DATA_SOURCE).orElse("java:comp/DefaultDataSource");
    try {
      return InitialContext.doLookup(name);
    } catch (NamingException e) {
      throw new IllegalArgumentException(
          DATA_SOURCE + ": the server has no data source " + name, e);
    }
  }

  static boolean wantsHealthCheck() {
    String text = optional(HEALTH).orElse("false");
    if (!text.matches("(?i)true|false")) {
      throw new IllegalArgumentException(HEALTH + ": got \"" + text + "\", want true or false");
    }
    return Boolean.parseBoolean(text);
  }

  private static Optional<String> optional(String name) {
    try {
      return ConfigProvider.getConfig().getOptionalValue(name, String.class).map(String::strip);
    } catch (NoClassDefFoundError | IllegalStateException e) {
      // An application that produces its own client needs no MicroProfile Config.
      return Optional.empty();
    }
  }

  private static void timeout(Connection connection, String text) {
    try {
      connection.timeout(DurationText.parse(text, DurationText.TIMEOUT).longest());
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(TIMEOUT + ": " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("parley.client." + e.getMessage(), e);
    }
  }

  private static ReplicationLevel level(Config config) {
    try {
      return config
          .getOptionalValue(LEVEL, String.class)
          .map(ReplicationLevel::parse)
          .orElse(ReplicationLevel.ONE);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("parley.client." + e.getMessage(), e);
    }
  }

  private static String password(Config config) {
    Optional<String> file = config.getOptionalValue(FILE, String.class);
    if (file.isEmpty()) {
      return required(config, PASSWORD, "the user's password, or " + FILE);
    }
    return read(FILE, file.get());
  }

  private static String read(String setting, String file) {
    try {
      return String.join("\n", TextFile.credentials(Path.of(file.strip())));
    } catch (IOException e) {
      throw new UncheckedIOException(setting + ": cannot read " + file + ": " + e, e);
    }
  }

  private static String required(Config config, String name, String what) {
    return config
        .getOptionalValue(name, String.class)
        .orElseThrow(() -> new IllegalArgumentException(name + ": got nothing, want " + what));
  }
}
