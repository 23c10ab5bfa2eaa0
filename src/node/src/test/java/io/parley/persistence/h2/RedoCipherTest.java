package io.parley.persistence.h2;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedoCipherTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4095, 4096, 4097, 8192, 100_003})
  void aRecordThatIsEncryptedInPiecesIsDecryptedWhole(int length) {
    RedoCipher cipher = new RedoCipher(new byte[32], new byte[RedoCipher.SALT_BYTES]);
    byte[] record = new byte[length];
    new Random(length).nextBytes(record);
    byte[] target = new byte[3 + length + RedoCipher.TAG_BYTES];
    cipher.encrypt(7, record, target, 3);
    assertArrayEquals(
        record, cipher.decrypt(7, Arrays.copyOfRange(target, 3, target.length)).orElseThrow());
  }
}
