package io.parley.run.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the full tier has the archives of other platforms on its class path. */
class PostgresArchiveTest {
  private static final List<String> PROGRAMS = List.of("initdb", "pg_ctl", "postgres");

  // These numbers come from the header of a universal Mach-O file.
  private static final int UNIVERSAL = 0xcafebabe;
  private static final int X86_64 = 0x01000007;
  private static final int ARM64 = 0x0100000c;

  @TempDir private Path folder;

  @ParameterizedTest
  @Tag(Tier.FULL)
  @CsvSource({
    "amd64, false, /lib64/ld-linux-x86-64.so.2",
    "aarch64, false, /lib/ld-linux-aarch64.so.1",
    "amd64, true, /lib/ld-musl-x86_64.so.1"
  })
  void eachLinuxGetsProgramsForItsLoader(String processor, boolean alpine, String loader)
      throws IOException {
    PostgresArchive.named(PostgresArchive.name("Linux", processor, alpine)).unpack(folder);
    for (String program : PROGRAMS) {
      assertTrue(new String(executable(program), ISO_8859_1).contains(loader), program);
    }
    assertTrue(Files.size(folder.resolve("lib/libpq.so.5")) > 0);
  }

  @Test
  @Tag(Tier.FULL)
  void macsGetProgramsForBothProcessors() throws IOException {
    String name = PostgresArchive.name("Mac OS X", "aarch64", false);
    assertEquals(name, PostgresArchive.name("Mac OS X", "x86_64", false));
    PostgresArchive.named(name).unpack(folder);
    for (String program : PROGRAMS) {
      ByteBuffer header = ByteBuffer.wrap(executable(program));
      assertEquals(UNIVERSAL, header.getInt(0), program);
      assertEquals(
          List.of(X86_64, ARM64),
          IntStream.range(0, header.getInt(4)).mapToObj(i -> header.getInt(8 + 20 * i)).toList());
    }
    assertTrue(Files.size(folder.resolve("lib/libpq.5.dylib")) > 0);
  }

  @ParameterizedTest
  @CsvSource({
    "Windows 11, amd64, false, Windows 11 on amd64",
    "Linux, s390x, false, Linux on s390x",
    "Linux, aarch64, true, Alpine on aarch64"
  })
  void otherPlatformsAreRefusedByName(
      String system, String processor, boolean alpine, String platform) {
    Exception refusal =
        assertThrows(
            UnsupportedOperationException.class,
            () -> PostgresArchive.name(system, processor, alpine));
    assertTrue(refusal.getMessage().contains(platform), refusal.getMessage());
  }

  private byte[] executable(String program) throws IOException {
    Path file = folder.resolve("bin").resolve(program);
    assertTrue(Files.isExecutable(file), program);
    return Files.readAllBytes(file);
  }
}
