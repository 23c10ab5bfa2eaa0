package io.parley.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.Machine;
import io.parley.identity.CertificateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what root does in a node's folders, where the node's user may have set traps. */
class InstallScriptTest {
  @TempDir Path folder;

  @BeforeEach
  void onlyRootGivesFilesToOthers() throws Exception {
    Machine.assumeRootOnLinux();
    // Let the node's user reach its own folder.
    assertEquals(0, sh("chmod 711 " + folder).code());
  }

  private record Result(int code, String output) {}

  /** Runs commands with the install scripts' shared code. BASE is in {@link #folder}. */
  private Result sh(String commands) throws IOException, InterruptedException {
    String script =
        "set -eu; . server-config/install-common.sh; user=nobody; group=$(id -gn nobody);"
            + " java_home=/; base="
            + folder.resolve("parley")
            + "; "
            + commands;
    Process process =
        new ProcessBuilder(List.of("sh", "-c", script)).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output.strip());
  }

  private static String owner(Path file) throws IOException {
    return Files.getOwner(file).getName();
  }

  @Test
  void settingsIgnoreCrlfAndTrailingBlanks() throws Exception {
    Path settings = Files.writeString(folder.resolve("parley.env"), "A=1 \r\nB='2 '\r\n");
    assertEquals(
        new Result(0, "[1][2 ]"),
        sh("settings=" + settings + "; echo \"[$(setting A)][$(setting B)]\""));
  }

  @Test
  void ipv6IsOnUnlessItWouldOpenMoreAddressesUnasked() throws Exception {
    assertEquals(new Result(0, "false"), sh("keeps_to_ipv4 127.0.0.1 ''"));
    assertEquals(new Result(0, "true"), sh("keeps_to_ipv4 127.0.0.1 false"));
    assertEquals(new Result(0, "true"), sh("keeps_to_ipv4 0.0.0.0 ''"));
    assertEquals(new Result(0, "false"), sh("keeps_to_ipv4 0.0.0.0 true"));
    assertEquals(1, sh("keeps_to_ipv4 ::1 false").code());
    assertEquals(1, sh("keeps_to_ipv4 127.0.0.1 yes").code());
  }

  @Test
  void theFolderIsRootsAndWhatLiesInItTheNodes() throws Exception {
    // Set up the folder as older releases left it.
    Path base = Files.createDirectories(folder.resolve("parley"));
    assertEquals(0, sh("chown nobody \"$base\"; chmod 775 \"$base\"").code());
    String commands = "own \"$base\"; hand_over \"$base/data\"; echo text | put \"$base/data/new\"";
    Result result = sh("mkdir \"$base/server.new\"; " + commands);
    assertEquals(new Result(0, ""), result);
    assertEquals("root", owner(base));
    assertEquals("nobody", owner(base.resolve("data")));
    assertEquals("nobody", owner(base.resolve("data/new")));
    assertEquals("text\n", Files.readString(base.resolve("data/new")));
  }

  @Test
  void whatRootRunsAndReadsIsNamedByRootAlone() throws Exception {
    Path settings = Files.writeString(folder.resolve("parley.env"), "JAVA_HOME=/no/jdk\n");
    String install =
        "touch \"$base.war\"; common / \"$base.war\" / " + settings + " \"$base\" nobody";
    for (String mode : List.of("chown nobody", "chown root", "chmod 620", "chmod 604")) {
      assertEquals(0, sh(mode + " " + settings).code());
      Result result = sh(install);
      assertEquals(1, result.code());
      boolean good = mode.equals("chown root");
      assertEquals(!good, result.output().contains("others than root may write"), result.output());
      assertEquals(0, sh("chown root:root " + settings + "; chmod 640 " + settings).code());
    }
    assertTrue(Files.notExists(folder.resolve("parley")));
  }

  @Test
  void aLinkThatTheNodesUserPlantedIsNotFollowed() throws Exception {
    Path roots = Files.createDirectories(folder.resolve("roots"));
    Path base = Files.createDirectories(folder.resolve("parley"));
    Files.createSymbolicLink(base.resolve("data"), roots);
    Result result = sh("own \"$base\"; hand_over \"$base/data\"");
    assertEquals(1, result.code());
    assertTrue(result.output().contains("data is a link, want a folder"), result.output());
    assertEquals("root", owner(roots));

    Path secret = Files.writeString(roots.resolve("secret"), "root's");
    Files.delete(base.resolve("data"));
    assertEquals(0, sh("own \"$base\"; hand_over \"$base/data\"").code());
    Files.createSymbolicLink(base.resolve("data/file"), secret);
    String put = "echo other | put \"$base/data/";
    assertEquals(0, sh("chmod 600 " + secret + "; " + put + "another\"").code());
    assertEquals(2, sh(put + "file\"").code());
    assertEquals("root's", Files.readString(secret));
  }

  @Test
  void aFolderThatOthersMayReplaceIsRefused() throws Exception {
    Path open = Files.createDirectories(folder.resolve("open"));
    assertEquals(0, sh("chmod 777 " + open).code());
    Result result = sh("own " + open.resolve("parley"));
    assertEquals(1, result.code());
    assertTrue(result.output().contains("others than root may write there"), result.output());
    assertTrue(Files.notExists(open.resolve("parley")));
  }

  @Test
  void aCertificateOfPemFilesIsWhatTheServerShowsByHttps() throws Exception {
    assumeTrue(sh("openssl version").code() == 0, "there is no openssl here");
    new CertificateFiles(folder, "an authority of the administrator's own").identity("n1");
    String make =
        "own \"$base\"; hand_over \"$base/data\"; work=%1$s https_certificate=%1$s/n1.pem https_key=%1$s/"
            .formatted(folder);
    String store = "; key_store \"$base/data/https.p12\" 'of the store'";
    Result refused = sh(make + "authorities.pem" + store);
    assertEquals(1, refused.code());
    assertTrue(refused.output().contains("openssl makes no key store of"), refused.output());
    assertEquals(new Result(0, ""), sh(make + "n1.key" + store));
    Path file = folder.resolve("parley/data/https.p12");
    assertEquals("nobody", owner(file));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    KeyStore shown = KeyStore.getInstance(file.toFile(), "of the store".toCharArray());
    assertTrue(shown.isKeyEntry("parley"));
    assertTrue(shown.getCertificate("parley").toString().contains("CN=n1"));
  }

  /** WildFly's start script ends with 0 when its JVM was killed or has crashed. */
  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void aServiceIsRestartedWhateverItsExitCode(String product) throws Exception {
    Path unit = Path.of("server-config/systemd/parley-" + product + ".service");
    assertEquals(
        List.of("Restart=always"),
        Files.readAllLines(unit).stream().filter(line -> line.startsWith("Restart=")).toList());
  }

  /** Uses the score of {@code systemd-analyze security}: 0 is best, 10 is worst. */
  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void aServiceReachesLittleOfItsMachine(String product) throws Exception {
    assumeTrue(sh("systemd-analyze --version").code() == 0, "there is no systemd here to ask");
    String unit = "server-config/systemd/parley-" + product + ".service";
    Result result = sh("systemd-analyze security --offline=true --threshold=20 " + unit);
    assertEquals(0, result.code(), result.output());
  }
}
