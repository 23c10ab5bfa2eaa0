package io.parley.run.dist;

import io.parley.run.RunFailure;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port from {@code --address}, at which other machines reach a node over HTTPS. It
 * derives the settings for HTTPS and for the cluster from them.
 */
record Address(String host, int port) {
  static final String SETTING = "parley.run.address";
  static final String BIND = "parley.run.https.bind";
  static final String CERTIFICATE = "parley.https.certificate";
  static final String KEY = "parley.https.key";
  static final String KEY_STORE = "tls/https.p12";
  static final String MEMBERS = "parley.hazelcast.members";

  static Optional<Address> of(Properties settings) throws RunFailure {
    String text = settings.getProperty(SETTING, "");
    return text.isEmpty() ? Optional.empty() : Optional.of(parse(text));
  }

  static Address parse(String text) throws RunFailure {
    Matcher parts =
        Pattern.compile("([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:.]+])(?::([1-9]\\d{0,4}))?").matcher(text);
    if (!parts.matches() || List.of("0.0.0.0", "[::]").contains(parts.group(1))) {
      throw new RunFailure("--address: want the HOST or HOST:PORT that other machines call");
    }
    return new Address(
        parts.group(1), parts.group(2) == null ? 8443 : Integer.parseInt(parts.group(2)));
  }

  private boolean isName() {
    return !host.matches("[0-9.]+|\\[.*|localhost");
  }

  /** Adds the node's settings, and returns the address to listen on. */
  InetAddress apply(Properties settings, DataFolder data) throws IOException, RunFailure {
    if (!settings.getProperty("parley.run.nodes", "1").equals("1")
        || !settings.getProperty("parley.run.sites", "0").equals("0")) {
      throw new RunFailure(
          "--address: the data folder must have a single node; give --data another folder");
    }
    String url = "https://" + host + (port == 443 ? "" : ":" + port);
    settings.putIfAbsent("parley.http.advertised", url);
    settings.putIfAbsent("parley.http.public-url", url);
    settings.put("parley.https.key-store", data.path().resolve(KEY_STORE).toString());
    boolean clustered = !settings.getProperty(MEMBERS, "").isEmpty();
    if (clustered && !settings.containsKey("parley.hazelcast.bind")) {
      InetAddress own = InetAddress.getByName(host);
      if (isName() && (own.isLoopbackAddress() || NetworkInterface.getByInetAddress(own) == null)) {
        throw new RunFailure(
            "peers cannot reach this node at " + own + "; set parley.hazelcast.bind");
      }
      settings.put("parley.hazelcast.bind", own.getHostAddress());
    }
    if (clustered && !data.hasArchivedEntries()) {
      // Peers could not read an archive in this data folder.
      settings.putIfAbsent("parley.archive.url", "");
    }
    // A name may stand for a router, or on this machine for loopback.
    return InetAddress.getByName(settings.getProperty(BIND, isName() ? "0.0.0.0" : host));
  }

  /** Port 0 checks only the address. */
  static void requireFree(InetAddress bind, int port) throws RunFailure {
    try {
      new ServerSocket(port, 1, bind).close();
    } catch (IOException e) {
      throw new RunFailure(
          "--address: cannot listen on %s (%s); want an address of this machine and a free port, below 1024 only for the service"
              .formatted(bind.getHostAddress(), e.getMessage()));
    }
  }

  static void explain(Properties settings, DataFolder data, PrintStream out) {
    if (settings.containsKey(SETTING)) {
      out.println("Other machines call " + settings.get("parley.http.advertised") + "/parley/");
      if (!settings.containsKey(CERTIFICATE)) {
        out.printf(
            "Copy %s to them, for --cacert or their trust store%n",
            data.path().resolve("tls/ca.pem"));
      }
    }
  }
}
