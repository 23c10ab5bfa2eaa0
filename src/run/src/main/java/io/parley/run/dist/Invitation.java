package io.parley.run.dist;

import io.parley.run.RunFailure;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties file with which a machine joins a cluster. It has the new node's settings, and
 * under {@code file/PATH} the text of each file for its data folder.
 */
final class Invitation {
  static final String FILE = "file/";
  static final String NODE = "parley.node-id";

  /** These settings describe one machine. */
  private static final String LOCAL =
      "parley\\.((run|db|backup|https)\\..*|hazelcast\\.(bind|port)|.*\\.advertised|admin-password-file|tlog\\.key-file|sinks\\.secrets)";

  private Invitation() {}

  static void write(Options options, DataFolder data) throws IOException, RunFailure {
    Properties own = data.settings(Map.of());
    String name = options.value("NAME").orElseThrow();
    String address = options.value("--address").orElse("");
    if (!own.containsKey(Address.SETTING) || Files.notExists(data.path().resolve("n1"))) {
      throw new RunFailure("first start or install the node in " + data.path() + " with --address");
    }
    String owner = Files.getOwner(data.settingsFile()).getName();
    if (!owner.equals(System.getProperty("user.name"))) {
      throw new RunFailure("run invite as " + owner + ", who must keep owning the settings");
    }
    if (!name.matches("\\p{Alnum}[\\w.-]{0,63}") || name.equals(own.getProperty(NODE, "n1"))) {
      throw new RunFailure("invite: want a node id that the cluster does not have, such as n2");
    }
    if (own.containsKey("parley.cluster.certificate")) {
      throw new RunFailure("invite: with parley.cluster.certificate, set each node up yourself");
    }
    if (!own.containsKey("parley.archive.url") && data.hasArchivedEntries()) {
      throw new RunFailure(
          "first move the folder archive to a shared place; see parley.archive.url");
    }
    Properties invitation = shared(own, data);
    invitation.putAll(Map.of(NODE, name, Address.SETTING, address));
    invitation.putAll(options.settings());
    String known = own.getProperty(Address.MEMBERS, "");
    String members =
        Stream.of(String.join(",", known, member(own), member(invitation)).split("[, ]"))
            .filter(member -> !member.isEmpty())
            .distinct()
            .collect(Collectors.joining(","));
    invitation.put(Address.MEMBERS, members);
    Server.prepare(data.settings(Map.of(Address.MEMBERS, members)), data, false);
    StringWriter text = new StringWriter();
    invitation.store(text, "Whoever reads this file can join the cluster. Delete it after use.");
    data.write(Path.of(name + ".join").toAbsolutePath(), text.toString());
    data.save(Map.of(Address.MEMBERS, members));
    System.out.printf(
        "Move the secret file %1$s.join to the new machine, and run there: sudo --preserve-env=JAVA_HOME bin/parley-server install --join %1$s.join --data \"${PARLEY_DATA:-$HOME/parley-data}\"%n",
        name);
    if (known.isEmpty()) {
      System.out.println("First restart this node, so that it listens on " + member(own));
    }
  }

  private static String member(Properties node) throws RunFailure {
    String host = Address.parse(node.getProperty(Address.SETTING)).host();
    String port = node.getProperty("parley.run.hazelcast.port", "5701");
    return node.getProperty(
        "parley.hazelcast.advertised",
        host + ":" + node.getProperty("parley.hazelcast.port", port));
  }

  private static Properties shared(Properties own, DataFolder data) throws IOException {
    Properties shared = new Properties();
    for (String name : own.stringPropertyNames()) {
      String value = own.getProperty(name);
      if (!name.matches(LOCAL) || name.equals("parley.run.dwh")) {
        boolean file = name.matches(DataFolder.PATHS) && add(shared, name, Path.of(value));
        shared.put(name, file ? name : value);
      }
    }
    add(shared, "secret", data.path().resolve("secret"));
    add(shared, "tls/secret", data.path().resolve("tls/secret"));
    Path folder = data.path().resolve(own.getProperty("parley.sinks.secrets", "sink-secrets"));
    try (Stream<Path> secrets = Files.list(folder)) {
      for (Path secret : secrets.toList()) {
        add(shared, "sink-secrets/" + secret.getFileName(), secret);
      }
    }
    return shared;
  }

  private static boolean add(Properties shared, String name, Path file) throws IOException {
    if (Files.isRegularFile(file)) {
      shared.put(FILE + name, Files.readString(file));
    }
    return shared.containsKey(FILE + name);
  }
}
