package io.parley.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of every command that calls a server. No option takes a password or a token itself,
 * because other users of the machine can see a command's arguments.
 */
public final class ConnectionOptions {
  private static final String PASSWORD = "PARLEY_PASSWORD";

  @Option(
      names = {"-u", "--user"},
      paramLabel = "NAME",
      description =
          "Log in as this user (default: PARLEY_USER). The password comes from --password-file, "
              + PASSWORD
              + ", PARLEY_PASSWORD_FILE or a prompt.")
  public @Nullable String user;

  @Option(names = "--password-file", paramLabel = "FILE", description = "The user's password.")
  @Nullable Path passwordFile;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "Log in with this bearer token.")
  @Nullable Path tokenFile;

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description = "Trust these CA certificates (PEM or DER) instead of Java's.")
  public @Nullable Path authorities;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "For connecting and for each read (default: 30s).")
  public Duration timeout = Duration.ofSeconds(30);

  @Option(
      names = "--retry",
      paramLabel = "DURATION",
      description =
          "How long to retry after a temporary failure, such as 429 or 503 (default: 10s).")
  public Duration retry = Duration.ofSeconds(10);

  public Http connect(Terminal terminal) {
    SSLSocketFactory tls = tls().map(SSLContext::getSocketFactory).orElse(null);
    return new Http(authorization(terminal), tls, timeout, retry);
  }

  /** Uses the environment's login only at the server in {@code PARLEY_URL}. */
  public Http connect(Terminal terminal, String target) {
    terminal
        .variable("PARLEY_URL")
        .filter(own -> url(own).resolve("/").equals(url(target).resolve("/")))
        .ifPresent(own -> defaultsFrom(terminal));
    return connect(terminal);
  }

  /** Takes from the environment what the options leave open. */
  public void defaultsFrom(Terminal terminal) {
    String usual = terminal.variable("PARLEY_USER").orElse(null);
    if (user == null && tokenFile == null) {
      user = usual;
      tokenFile = terminal.variable("PARLEY_TOKEN_FILE").map(Path::of).orElse(null);
      if (user != null && tokenFile != null) {
        throw CommandException.usage("set either PARLEY_USER or PARLEY_TOKEN_FILE");
      }
    }
    // PARLEY_PASSWORD_FILE belongs to PARLEY_USER, so it is not used for another user. Both
    // --password-file and PARLEY_PASSWORD take precedence over it.
    if (user != null
        && passwordFile == null
        && (usual == null || usual.equals(user))
        && terminal.variable(PASSWORD).isEmpty()) {
      passwordFile = terminal.variable("PARLEY_PASSWORD_FILE").map(Path::of).orElse(null);
    }
    if (authorities == null) {
      authorities = terminal.variable("PARLEY_CACERT").map(Path::of).orElse(null);
    }
  }

  /** Empty if Java's own certificates are trusted. */
  public Optional<SSLContext> tls() {
    return Optional.ofNullable(authorities).map(ConnectionOptions::trusting);
  }

  /** Parses a server's URL. Messages do not repeat it, because it may hold a password. */
  public static URI url(String text) {
    try {
      URI url = new URI(text.strip());
      if (String.valueOf(url.getRawAuthority()).contains("@")) {
        throw CommandException.usage(
            "the URL must not hold a login; use --user and --password-file");
      }
      if (!String.valueOf(url.getScheme()).matches("(?i)https?")
          || url.getRawAuthority() == null
          || url.getPort() > 0xffff
          || url.getRawQuery() != null) {
        throw CommandException.usage("the URL must have the form http[s]://host[:port][/path]");
      }
      return URI.create(url.getScheme() + "://" + url.getRawAuthority() + url.getRawPath());
    } catch (URISyntaxException e) {
      throw new CommandException(Exit.USAGE, "the URL is invalid: " + e.getReason(), e);
    }
  }

  /** The header that logs in; may prompt for the password. */
  public @Nullable String authorization(Terminal terminal) {
    if (user == null) {
      if (passwordFile != null) {
        throw CommandException.usage("--password-file needs --user");
      }
      return tokenFile == null ? null : "Bearer " + UserFiles.secret(tokenFile);
    }
    if (tokenFile != null) {
      throw CommandException.usage("give either --user or --token-file");
    }
    if (user.contains(":")) {
      throw CommandException.usage(
          "--user takes only the name; use --password-file or " + PASSWORD);
    }
    return "Basic "
        + Base64.getEncoder().encodeToString((user + ":" + password(terminal)).getBytes(UTF_8));
  }

  private String password(Terminal terminal) {
    if (passwordFile != null) {
      return UserFiles.secret(passwordFile);
    }
    String password = terminal.environment().get(PASSWORD);
    if (password != null) {
      return password;
    }
    return terminal
        .askPassword("Password for " + user)
        .orElseThrow(() -> CommandException.usage("--user needs --password-file or " + PASSWORD));
  }

  /** Trusts only the certificates in the file. */
  public static SSLContext trusting(Path file) {
    try {
      byte[] bytes = UserFiles.bytes(file);
      // The JDK finds a PEM block only at the start of a line, so not after a byte order mark.
      String pem = new String(bytes, UTF_8);
      if (pem.contains("-----BEGIN")) {
        bytes = pem.lines().map(TextFile::trim).collect(Collectors.joining("\n")).getBytes(UTF_8);
      }
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (Certificate one :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(bytes))) {
        store.setCertificateEntry("ca" + store.size(), one);
      }
      if (store.size() == 0) {
        throw new CertificateException("found none");
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new CommandException(
          Exit.USAGE,
          "%s: want certificates as PEM or DER (%s)".formatted(file, e.getMessage()),
          e);
    }
  }
}
