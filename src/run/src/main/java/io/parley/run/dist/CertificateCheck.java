package io.parley.run.dist;

import io.parley.identity.CertificateChain;
import io.parley.run.RunFailure;
import io.parley.text.TextFile;
import io.parley.text.internal.PemText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the HTTPS certificate and its key before the service is installed, so that a mistake does
 * not fail its start. It uses only the JDK, because the launcher lacks the node's libraries.
 */
final class CertificateCheck {
  private static final Set<PosixFilePermission> OTHERS =
      PosixFilePermissions.fromString("----w-rw-");
  private static final byte SEQUENCE = 0x30;
  private static final byte OCTET_STRING = 4;
  private static final byte[] VERSION_0 = {2, 1, 0};

  private CertificateCheck() {}

  static void require(Path chain, Path key) throws IOException, RunFailure {
    for (Path file : List.of(chain, key)) {
      if (!Files.isReadable(file)) {
        throw refused(file, "is not a file that " + System.getProperty("user.name") + " can read");
      }
    }
    if (Files.getPosixFilePermissions(key).stream().anyMatch(OTHERS::contains)) {
      throw refused(key, "may be read or changed by others, want mode 0600, or 0640");
    }
    try {
      List<X509Certificate> certificates = PemText.certificates(TextFile.read(chain));
      PrivateKey own =
          privateKey(TextFile.read(key), certificates)
              .orElseThrow(
                  () -> refused(key, "lacks the private key of the certificate in " + chain));
      var _ = CertificateChain.of(certificates, chain, own, key);
    } catch (CertificateException e) {
      throw refused(chain, "is not PEM of certificates: " + e.getMessage());
    } catch (IllegalArgumentException e) {
      throw new RunFailure(String.valueOf(e.getMessage()));
    }
  }

  private static RunFailure refused(Path file, String why) {
    return new RunFailure("certificates: " + file + " " + why);
  }

  /** The older format of a key is completed from its certificate, which may be any of these. */
  private static Optional<PrivateKey> privateKey(String text, List<X509Certificate> certificates) {
    Optional<PrivateKey> any = Optional.empty();
    for (X509Certificate one : certificates) {
      Optional<PrivateKey> read = asKeyLike(text, one.getPublicKey());
      if (read.isPresent() && CertificateChain.isPair(read.get(), one.getPublicKey())) {
        return read;
      }
      any = any.or(() -> read);
    }
    return any;
  }

  /** Reads the text's key, if it is of the same type as the public one. */
  private static Optional<PrivateKey> asKeyLike(String text, PublicKey like) {
    List<byte[]> plain = PemText.blocks(text, "PRIVATE KEY");
    List<byte[]> older = PemText.blocks(text, "(?:RSA|EC) PRIVATE KEY");
    if (plain.isEmpty() && older.isEmpty()) {
      return Optional.empty();
    }
    // The JDK reads only PKCS #8, which is the older format after the public key's algorithm.
    byte[] encoded =
        plain.isEmpty()
            ? der(SEQUENCE, VERSION_0, algorithm(like), der(OCTET_STRING, older.get(0)))
            : plain.get(0);
    try {
      return Optional.of(
          KeyFactory.getInstance(like.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(encoded)));
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /** The first element of the key's encoding, which for RSA and named curves is short. */
  private static byte[] algorithm(PublicKey key) {
    byte[] all = key.getEncoded();
    int start = 2 + (all[1] < 0 ? all[1] & 0x7f : 0);
    return Arrays.copyOfRange(all, start, start + 2 + (all[start + 1] & 0x7f));
  }

  private static byte[] der(byte tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteBuffer out = ByteBuffer.allocate(4 + length).put(tag);
    if (length > 0xff) {
      out.put((byte) 0x82).putShort((short) length);
    } else if (length > 0x7f) {
      out.put((byte) 0x81).put((byte) length);
    } else {
      out.put((byte) length);
    }
    Arrays.stream(parts).forEach(out::put);
    return Arrays.copyOf(out.array(), out.position());
  }
}
