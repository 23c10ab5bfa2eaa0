package io.parley.export;

import static io.parley.export.ExportTest.refused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Chunk;
import io.parley.crdt.VersionVector;
import io.parley.it.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an import makes of files that are old, damaged or altered. */
class ExportFileTest {
  private final byte[] file =
      Files.readAllBytes(Path.of("src/test/resources/export/version-1.parley"));
  private final Site site = site();

  ExportFileTest() throws IOException {}

  private static Site site() {
    Site.World world = new Site.World(2);
    world.run(1000);
    return world.site("b");
  }

  private static ExportException checked(byte[] bytes) {
    return assertThrows(
        ExportException.class,
        () -> ExportCheck.read(new ByteArrayInputStream(bytes), (read, entries, all) -> {}));
  }

  /** Changes the content of frames, and repairs the chain of hashes. */
  private byte[] altered(Function<Frame, byte[]> change) throws IOException {
    FrameReader in = new FrameReader(new ByteArrayInputStream(file));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    FrameWriter out = new FrameWriter(bytes);
    while (in.position() < file.length) {
      out.write(change.apply(in.next()));
    }
    return bytes.toByteArray();
  }

  @Test
  void version1StaysReadable() throws IOException {
    ImportResult result = site.merge(file);
    assertEquals(
        "309621dac830bfe57e59d0cefdb5084017305e9b755332f6ebc861773d3beb56", site.digest().hex());
    assertEquals(0, result.unsignedEntries());
    assertEquals(1, result.states());
    assertArrayEquals(file, altered(FrameCodec::encode));
  }

  @Test
  @Tag(Tier.FULL)
  void truncationAndDamageAreFoundWhereTheyAre() {
    for (int at = 16; at < file.length; at += 23) {
      assertEquals(at, checked(Arrays.copyOf(file, at)).position());
      byte[] damaged = file.clone();
      damaged[at] ^= 4;
      long found = checked(damaged).position();
      // A damaged length can point beyond the end.
      assertTrue(found <= at || found == file.length, at + ": " + found);
    }
  }

  @Test
  void otherFilesAreNamed() {
    Map.of(
            "",
            "empty",
            "parley-ex",
            "truncated",
            "{}",
            "not a Parley export",
            "\037\213",
            "compressed",
            "parley-export 2\n",
            "format version 2",
            "parley-export 1\r\n",
            "as text",
            "parley-export 1\n",
            "no trailer")
        .forEach((text, cause) -> refused(site, text.getBytes(StandardCharsets.ISO_8859_1), cause));
    assertEquals(file.length, checked(Arrays.copyOf(file, file.length + 1)).position());
  }

  @Test
  void entriesMustFitTheSignedHead() throws IOException {
    refused(
        site,
        altered(
            frame ->
                new String(FrameCodec.encode(frame), StandardCharsets.ISO_8859_1)
                    .replace("a/b", "a/c")
                    .getBytes(StandardCharsets.ISO_8859_1)),
        "contradict the signed head");
    assertEquals(VersionVector.EMPTY, site.version());
  }

  @Test
  void chunksMustFitTheirState() throws IOException {
    refused(
        site,
        altered(
            frame ->
                FrameCodec.encode(
                    frame instanceof Frame.Bytes
                        ? new Frame.Bytes(Chunk.of(new byte[100]))
                        : frame)),
        "do not match the state");
    assertEquals(Map.of(), site.stored);
  }

  @Test
  void anyChangeUnderAValidChainIsRefusedOrLeavesTheEntriesAlone() throws IOException {
    site.merge(file);
    Random random = new Random(1);
    for (int i = 0; i < Integer.getInteger("parley.export.mutations", 150); i++) {
      Site target = site();
      byte[] changed =
          altered(
              frame -> {
                byte[] content = FrameCodec.encode(frame);
                if (random.nextInt(8) == 0) {
                  content[random.nextInt(content.length)] = (byte) random.nextInt();
                }
                return content;
              });
      try {
        target.merge(changed);
      } catch (ExportException e) {
        assertTrue(e.position() < changed.length);
      }
      assertTrue(site.entries().containsAll(target.entries()));
    }
  }
}
