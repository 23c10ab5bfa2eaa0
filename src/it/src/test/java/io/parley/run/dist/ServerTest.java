package io.parley.run.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.identity.CertificateFiles;
import io.parley.identity.IssuedChain;
import io.parley.run.RunFailure;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerTest {
  private static final Path HOME = Path.of("src/dist").toAbsolutePath();

  @TempDir Path folder;

  private static void assertRefused(String reason, Executable call) {
    String message = assertThrows(RunFailure.class, call).getMessage();
    assertTrue(message.contains(reason), message);
    assertFalse(message.contains("s3cret"), message);
  }

  private void save(Object... arguments) throws Exception {
    SavedOptions.save(
        Options.parse(Stream.of(arguments).map(Object::toString).toList()),
        DataFolder.open(folder, HOME));
  }

  @ParameterizedTest
  @CsvSource({
    "--token=s3cret, unknown option --token",
    "s3cret, unexpected argument",
    "--data, exactly one value",
    "--data a --data=b, exactly one value",
    "--link https://hq.example.org, together",
    "--link http://hq.example.org --token-file t, want an https URL",
    "--link https://ann:s3cret@hq.example.org --token-file t, without login",
    "--link https://hq.example.org:x --token-file t, is invalid",
    "-Dhttp.port=1, begins with",
    "install -Dparley.backup.kep=1, did you mean parley.backup.keep?",
    "install -Dparley.backup.keep=0, want 1 to",
    "--address 0.0.0.0, that other machines call",
    "--address localhost --certificate pom.xml, want a PEM file",
    "--join LICENSE, invite has written",
    "restore, needs a FOLDER",
    "--partial, start does not take --partial",
    "restore usb --strict, leave it out",
    "-Dparley.backup.continuous=true, needs a passphrase",
    "-Dparley.run.server=payara, only wildfly",
    "-Dparley.run.dwh=postgresql, no PostgreSQL"
  })
  void aWrongArgumentIsRefused(String arguments, String reason) throws Exception {
    DataFolder data = DataFolder.open(folder, HOME);
    assertRefused(reason, () -> save((Object[]) arguments.split(" ")));
    assertEquals(-1, Files.mismatch(HOME.resolve("lib/parley.properties"), data.settingsFile()));
  }

  @ParameterizedTest
  @CsvSource({"EC, true", "EC, false", "RSA, true", "RSA, false", "Ed25519, true"})
  void installChecksTheChainAndItsKey(String algorithm, boolean pkcs8) throws Exception {
    IssuedChain issued = new IssuedChain(algorithm);
    PrivateKey own = issued.keys("leaf").getPrivate();
    Path key =
        CertificateFiles.write(
            folder.resolve("key.pem"), pkcs8 ? new JcaPKCS8Generator(own, null) : own);
    Path chain = folder.resolve("chain.pem");
    Object[] install = {"install", "--address", "localhost", "--certificate", chain, "--key", key};

    issued.write(chain, "middle root");
    assertRefused("of the certificate in ", () -> save(install));
    issued.write(chain, "leaf root");
    assertRefused("lacks CN=middle", () -> save(install));
    Files.writeString(chain, "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
    assertRefused("is not PEM of certificates", () -> save(install));
    assertEquals(
        -1,
        Files.mismatch(HOME.resolve("lib/parley.properties"), folder.resolve("parley.properties")));
    issued.write(chain, "root leaf middle leaf");
    save(install);

    Files.delete(chain);
    assertRefused("can read", () -> save("install"));
    // A node that has a last good certificate can be upgraded.
    Files.createFile(Files.createDirectory(folder.resolve("tls")).resolve("https.p12"));
    save("install");
  }

  @Test
  void aBackslashIsPartOfAValue() throws Exception {
    DataFolder data = DataFolder.open(folder, HOME);
    Files.writeString(data.settingsFile(), "parley.db.password=a\\user\\\nparley.db.user=ann");
    assertEquals("a\\user\\", data.settings(Map.of()).get("parley.db.password"));
  }

  @Test
  void aVariableThatWouldBeIgnoredIsRefused() {
    assertRefused(
        "parley.properties",
        () -> Server.check(new Properties(), Set.of("PARLEY_DB_URL"), new DataFolder(folder)));
  }

  @Test
  void dataMayNotBeInTheDistributionOrBelongToAnInstalledNode() throws Exception {
    Path home = Files.createDirectory(folder.resolve("server"));
    Path link = Files.createSymbolicLink(folder.resolve("data"), home);
    assertRefused("inside the distribution", () -> DataFolder.open(link.resolve("a/b"), home));
    assertRefused("install.sh", () -> DataFolder.open(folder, HOME));
  }

  @Test
  void argumentsOverrideTheFileWhichOverridesTheDefaults() throws Exception {
    DataFolder data = DataFolder.open(folder, HOME);
    String name = "parley.run.deadline";
    assertEquals("1h", data.settings(Map.of()).get(name));
    Files.writeString(data.settingsFile(), "\uFEFF" + name + " = 2h \r\n");
    assertEquals("2h", DataFolder.open(folder, HOME).settings(Map.of()).get(name));
    assertEquals("3h", data.settings(Map.of(name, "3h")).get(name));
  }

  @Test
  void aLocalClusterKeepsItsNodesAndItsDatabase() throws Exception {
    for (String node : List.of("n1", "n2", "n3")) {
      Files.createDirectories(folder.resolve(node + "/postgresql"));
    }
    Properties settings = DataFolder.open(folder, HOME).settings(Map.of());
    assertEquals("3", settings.get("parley.run.nodes"));
    assertEquals("postgresql", settings.get("parley.run.database"));
  }

  @Test
  void aNewLinkReplacesOnlyTheOldLink() throws Exception {
    DataFolder data = DataFolder.open(folder, HOME);
    Files.writeString(
        data.settingsFile(),
        "parley.link.url=old\nparley.link.token-file = old\nparley.link.margin=1d");
    URI url = URI.create("https://hq.example.org/parley");
    save("--link", url, "--token-file", Files.writeString(folder.resolve("given"), "new\r\n"));
    assertRefused("not the token", () -> save("--link", url, "--token-file", "s3cret"));

    assertEquals(
        List.of("parley.link.margin=1d", "parley.link.url=" + url),
        Files.readAllLines(data.settingsFile()));
    assertEquals(
        "new\n",
        Files.readString(Path.of(data.settings(Map.of()).getProperty("parley.link.token-file"))));
  }

  @ParameterizedTest
  @CsvSource({"start", "install"})
  void aBackupNeedsAPassphraseOrTheChoiceToGoWithout(String command) throws Exception {
    DataFolder data = DataFolder.open(folder, HOME);
    Path usb = folder.resolve("usb");
    Path given = Files.writeString(folder.resolve("given"), "\n");
    assertRefused("needs a passphrase", () -> save(command, "--backup", usb));
    assertRefused("is empty", () -> save(command, "--backup", usb, "--passphrase-file", given));
    assertEquals(-1, Files.mismatch(HOME.resolve("lib/parley.properties"), data.settingsFile()));

    save(command, "--backup", usb, "-Dparley.backup.unencrypted=true");
    save(command);
    // These are the settings of an upgraded node with a plain backup.
    data.save(Map.of("parley.backup.unencrypted", ""));
    assertRefused("--passphrase-file FILE", () -> save(command));
    save(command, "--passphrase-file", Files.writeString(given, "a long enough passphrase"));
    save(command);
  }
}
