package io.parley.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.text.Utf8;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.InstantSource;
import java.util.List;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ServerKeyStoreTest {
  private static final String SECRET = "the secret of the shop's certificates";

  @TempDir Path folder;

  private Path file() {
    return folder.resolve("https.p12");
  }

  private ServerKeyStore ofSecrets(String lines) throws Exception {
    new PrivateFile("secret", folder.resolve("secret"), 1_000).create(lines);
    ServerKeyStore store = new ServerKeyStore(file(), InstantSource.system(), "shop");
    assertTrue(store.update());
    return store;
  }

  private List<Certificate> authorities() throws Exception {
    try (InputStream in = Files.newInputStream(folder.resolve("ca.pem"))) {
      return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {SECRET, Utf8.BOM + SECRET})
  void theOnlyAuthorityIsThatOfTheSecretWithoutItsMark(String secret) throws Exception {
    ServerKeyStore store = ofSecrets(secret);
    assertEquals(1, authorities().size());
    store.certificate().verify(authorities().get(0).getPublicKey());
    Certificate plain = new SecretAuthority(ClusterSecret.of(SECRET)).anchor().getTrustedCert();
    assertEquals(plain.getPublicKey(), authorities().get(0).getPublicKey());
  }

  @Test
  void duringAChangeOfTheSecretTheSigningAuthorityComesFirst() throws Exception {
    ServerKeyStore store = ofSecrets(SECRET + "\nthe next " + SECRET);
    assertEquals(2, authorities().size());
    store.certificate().verify(authorities().get(0).getPublicKey());
  }

  private Path key(IssuedChain issued) throws Exception {
    return CertificateFiles.write(
        folder.resolve("key.pem"), new JcaPKCS8Generator(issued.keys("leaf").getPrivate(), null));
  }

  @ParameterizedTest
  @CsvSource({
    "leaf, leaf",
    "leaf root middle, leaf middle root",
    "root middle leaf, leaf middle root",
    "leaf leaf middle, leaf middle",
    "middle leaf middle leaf, leaf middle",
    "stranger root leaf root middle, leaf middle root"
  })
  void aChainIsPutInOrder(String given, String wanted) throws Exception {
    IssuedChain issued = new IssuedChain("EC");
    Path chain = issued.write(folder.resolve("chain.pem"), given);
    assertTrue(new ServerKeyStore(file(), chain, key(issued)).update());
    KeyStore written = KeyStore.getInstance(file().toFile(), "parley".toCharArray());
    assertEquals(issued.certificates(wanted), List.of(written.getCertificateChain("parley")));

    Path root = issued.write(folder.resolve("root.pem"), "root middle");
    MemberIdentity member = MemberIdentity.ofFiles("leaf", chain, key(issued), root);
    assertTrue(member.trusts(issued.certificates(wanted)));
  }

  @Test
  void aGapInTheChainIsNamed() throws Exception {
    IssuedChain issued = new IssuedChain("EC");
    Path chain = issued.write(folder.resolve("chain.pem"), "leaf root");
    ServerKeyStore store = new ServerKeyStore(file(), chain, key(issued));
    String message = assertThrows(IllegalArgumentException.class, store::update).getMessage();
    assertTrue(message.contains("lacks CN=middle"), message);
  }
}
