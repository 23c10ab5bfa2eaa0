package io.parley.api.body;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.http.ContentCodings;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

class GzipBodyTest {
  private static final byte[] LINE = "{\"tea\":1}\n".getBytes(UTF_8);
  private static final byte[] MEMBER = ContentCodings.gzip(LINE);
  private static final int HEADER_BYTES = 10;

  private static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  private static byte[] read(byte[] body) {
    return GzipBody.decompress(body, 100_000, "limit", bytes -> {});
  }

  private static void assertRefused(String cause, byte[] body) {
    RequestException refused = assertThrows(RequestException.class, () -> read(body));
    assertEquals(ProblemKind.SERIALISATION, refused.kind());
    assertTrue(refused.getMessage().contains(cause), refused::getMessage);
  }

  @Test
  void allMembersAreRead() {
    byte[] noise = new byte[70_000];
    new Random(1).nextBytes(noise);
    assertArrayEquals(
        joined(LINE, noise, LINE),
        read(joined(MEMBER, ContentCodings.gzip(new byte[0]), ContentCodings.gzip(noise), MEMBER)));
  }

  @Test
  void manyEmptyMembersNeedNoStack() {
    byte[][] members = new byte[50_000][];
    Arrays.fill(members, ContentCodings.gzip(new byte[0]));
    assertArrayEquals(LINE, read(joined(joined(members), MEMBER)));
  }

  @Test
  void theOptionalPartsOfAHeaderArePassedOver() {
    byte[] header =
        joined(Arrays.copyOf(MEMBER, HEADER_BYTES), "\2\0\0\0name\0comment\0".getBytes(UTF_8));
    header[3] = 0x1e;
    CRC32 crc = new CRC32();
    crc.update(header);
    byte[] check = {(byte) crc.getValue(), (byte) (crc.getValue() >> 8)};
    byte[] rest = Arrays.copyOfRange(MEMBER, HEADER_BYTES, MEMBER.length);
    assertArrayEquals(LINE, read(joined(header, check, rest)));
    check[0]++;
    assertRefused("damaged in its header", joined(header, check, rest));
  }

  @Test
  void aBodyThatEndsWithinAnyMemberIsRefused() {
    for (int length = 1; length < MEMBER.length; length++) {
      assertRefused(length == 1 ? "not gzip" : "truncated", Arrays.copyOf(MEMBER, length));
      assertRefused("truncated", joined(MEMBER, Arrays.copyOf(MEMBER, length)));
    }
  }

  @Test
  void damageAndOtherBytesAreNamed() {
    for (int at : new int[] {2, HEADER_BYTES + 3, MEMBER.length - 5, MEMBER.length - 1}) {
      byte[] damaged = MEMBER.clone();
      damaged[at] ^= 1;
      assertRefused("damaged", damaged);
    }
    assertRefused("not gzip", LINE);
    assertRefused("not gzip", new byte[0]);
    assertRefused("followed by other bytes", joined(MEMBER, LINE));
  }

  @Test
  void theLimitAndTheMemoryCountDecompressedBytes() {
    AtomicInteger memory = new AtomicInteger();
    byte[] zeros = ContentCodings.gzip(new byte[50_000]);
    assertEquals(50_000, GzipBody.decompress(zeros, 50_000, "limit", memory::addAndGet).length);
    assertEquals(50_000, memory.getAndSet(0));
    RequestException refused =
        assertThrows(
            RequestException.class,
            () -> GzipBody.decompress(joined(zeros, zeros), 60_000, "limit", memory::addAndGet));
    assertEquals(ProblemKind.TOO_LARGE, refused.kind());
    assertTrue(memory.get() <= 60_000);
  }
}
