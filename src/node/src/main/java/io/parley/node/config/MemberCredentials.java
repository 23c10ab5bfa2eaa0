package io.parley.node.config;

import io.parley.identity.ClusterSecret;
import io.parley.identity.MemberIdentity;
import io.parley.identity.SecretFile;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The settings for authenticating members, and the identity built from them. */
public final class MemberCredentials {
  private static final Logger LOG = System.getLogger(MemberCredentials.class.getName());

  static final Setting<Optional<Path>> SECRET_FILE =
      Setting.file(
          "parley.cluster.secret-file",
          "A private file with the secret by which nodes prove that they belong to the"
              + " cluster. The secret is one line of at least 32 characters, and is the same on"
              + " all nodes. While you change the secret, the file may have two lines: the node"
              + " presents the first and accepts both. Changes take effect within seconds.");

  static final Setting<List<ClusterSecret>> SECRET =
      new Setting<>(
          "parley.cluster.secret",
          "",
          "32 to 1,024 characters without spaces; or two of these with a space between",
          "The cluster's secret itself, instead of a file. Supply it through the"
              + " environment or the server's credential store. The node refuses a secret on the"
              + " command line.",
          MemberCredentials::secrets,
          true);

  static final Setting<Optional<Path>> CERTIFICATE =
      Setting.file(
          "parley.cluster.certificate",
          "A PEM file with this node's certificate and any intermediate certificates, for"
              + " use instead of a cluster secret. The certificate's common name must be the"
              + " node's id.");

  static final Setting<Optional<Path>> KEY =
      Setting.file(
          "parley.cluster.key",
          "A PEM file with the unencrypted private key for parley.cluster.certificate.");

  static final Setting<Optional<Path>> AUTHORITIES =
      Setting.file(
          "parley.cluster.authorities",
          "A PEM file with the certificates of the authorities that issue the nodes'"
              + " certificates. These authorities must issue certificates only to the nodes of"
              + " this cluster.");

  static final List<Setting<?>> ALL = List.of(SECRET_FILE, SECRET, CERTIFICATE, KEY, AUTHORITIES);

  private MemberCredentials() {}

  private static List<ClusterSecret> secrets(String text) {
    if (text.isEmpty()) {
      return List.of();
    }
    List<String> secrets = Arrays.asList(text.split("\\s+"));
    Setting.require(secrets.size() <= 2, "one secret, or two");
    return secrets.stream().map(ClusterSecret::of).toList();
  }

  /**
   * This node's identity in the cluster. A node on loopback without other members needs no secret,
   * and uses a random one.
   *
   * @param time the time that this node uses
   * @throws IllegalArgumentException naming the setting and what would be right
   */
  public static MemberIdentity identity(Settings settings, InstantSource time) {
    String node = settings.get(MemberSettings.NODE_ID);
    List<ClusterSecret> given = settings.get(SECRET);
    Optional<Path> file = settings.get(SECRET_FILE);
    List<Optional<Path>> files =
        Stream.of(CERTIFICATE, KEY, AUTHORITIES).map(settings::get).toList();
    boolean byFiles = files.stream().anyMatch(Optional::isPresent);
    if (Stream.of(!given.isEmpty(), file.isPresent(), byFiles).filter(one -> one).count() > 1) {
      throw new IllegalArgumentException(
          "parley.cluster.*: got more than one of %s, %s and %s, want one"
              .formatted(SECRET_FILE.name(), SECRET.name(), CERTIFICATE.name()));
    }
    if (byFiles) {
      if (!files.stream().allMatch(Optional::isPresent)) {
        throw new IllegalArgumentException(
            "%s, %s, %s: got %s, want all three"
                .formatted(CERTIFICATE.name(), KEY.name(), AUTHORITIES.name(), files));
      }
      return MemberIdentity.ofFiles(
          node, files.get(0).get(), files.get(1).get(), files.get(2).get());
    }
    if (!given.isEmpty()) {
      requireNotOnCommandLine();
      return MemberIdentity.ofSecrets(node, () -> given, time);
    }
    if (file.isPresent()) {
      Supplier<List<ClusterSecret>> secrets = new SecretFile(file.get());
      return MemberIdentity.ofSecrets(node, secrets, time);
    }
    requireLoopback(settings.get(MemberSettings.BIND));
    if (!settings.get(MemberSettings.MEMBERS).isEmpty()) {
      throw new IllegalArgumentException(
          ("%s: got nothing, want a file with the cluster's secret, because %s is set. Make one"
                  + " with (umask 077; openssl rand -base64 32 > FILE), and give it to all nodes")
              .formatted(SECRET_FILE.name(), MemberSettings.MEMBERS.name()));
    }
    LOG.log(
        Level.INFO,
        "There is no cluster secret ({0}) and no other member: no node can join this one."
            + " To form a cluster, give all nodes the same secret, and set {1}",
        SECRET_FILE.name(),
        MemberSettings.MEMBERS.name());
    List<ClusterSecret> random = List.of(randomSecret());
    return MemberIdentity.ofSecrets(node, () -> random, time);
  }

  private static ClusterSecret randomSecret() {
    byte[] bytes = new byte[ClusterSecret.MIN];
    new SecureRandom().nextBytes(bytes);
    return ClusterSecret.of(Base64.getEncoder().encodeToString(bytes));
  }

  private static void requireNotOnCommandLine() {
    String given = "-D" + SECRET.name() + "=";
    // The server also sets properties from the arguments after its main class.
    if (System.getProperty("sun.java.command", "").contains(given)
        || ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(argument -> argument.startsWith(given))) {
      throw new IllegalArgumentException(
          "%s: is on the command line, where every user of this machine sees it; want %s"
              .formatted(SECRET.name(), SECRET_FILE.name()));
    }
  }

  private static void requireLoopback(String bind) {
    boolean loopback;
    try {
      loopback = InetAddress.getByName(bind).isLoopbackAddress();
    } catch (UnknownHostException e) {
      loopback = false;
    }
    if (!loopback) {
      throw new IllegalArgumentException(
          "%s: got nothing, want a file with the cluster's secret; without one %s must be of loopback"
                  .formatted(SECRET_FILE.name(), MemberSettings.BIND.name())
              + ", and is "
              + bind);
    }
  }
}
