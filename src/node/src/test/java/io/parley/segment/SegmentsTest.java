package io.parley.segment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.persistence.Database;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.lucene.codecs.Codec;
import org.apache.lucene.codecs.FilterCodec;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BytesRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentsTest {
  private static final String NAME = "sales";
  private static final String MARKER = "erase-me-please";

  private final Random random = new Random(1);

  private void add(SegmentIndex index, int from, int to) throws IOException {
    for (int number = from; number < to; number++) {
      byte[] filler = new byte[200];
      random.nextBytes(filler);
      index
          .writer()
          .addDocument(
              List.of(
                  new StringField("id", "id" + number, Field.Store.NO),
                  new NumericDocValuesField("number", number),
                  new BinaryDocValuesField(
                      "text", number == 7 ? new BytesRef(MARKER) : new BytesRef(filler))));
    }
  }

  private static long sum(SegmentIndex index) throws IOException {
    return index.read(SegmentsTest::sum);
  }

  private static long sum(DirectoryReader reader) throws IOException {
    long sum = 0;
    for (LeafReaderContext leaf : reader.leaves()) {
      leaf.reader().checkIntegrity();
      NumericDocValues numbers = leaf.reader().getNumericDocValues("number");
      while (numbers.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
        sum += numbers.longValue();
      }
    }
    return sum;
  }

  private static SegmentIndex open(Pages pages) throws IOException {
    return new Segments(pages, 1 << 16).open(NAME, config -> {});
  }

  private static List<Pages.Page> all(Pages pages) {
    return pages.files(NAME).keySet().stream()
        .flatMap(file -> pages.read(NAME, file, 0, Integer.MAX_VALUE).stream())
        .toList();
  }

  private static boolean holdsMarker(Pages pages) {
    return all(pages).stream()
        .anyMatch(page -> new String(page.content(), ISO_8859_1).contains(MARKER));
  }

  @Test
  void aRestartOpensTheLastCommitAndDeletesWhatCameAfterIt() throws IOException {
    requireRestartAtLastCommit(new MemoryPages());
  }

  @Test
  void h2StoresThePages(@TempDir Path folder) throws IOException {
    try (Database database = Database.h2(folder)) {
      requireRestartAtLastCommit(database.pages());
    }
  }

  private void requireRestartAtLastCommit(Pages pages) throws IOException {
    SegmentIndex index = open(pages);
    add(index, 0, 1000);
    index.commit(Map.of("cursor", "1000"));
    long committed = pages.sizes().get(NAME);
    assertEquals(all(pages).stream().mapToLong(page -> page.content().length).sum(), committed);
    add(index, 1000, 20_000);
    index.refresh();
    assertEquals(199_990_000, sum(index));
    assertTrue(pages.sizes().get(NAME) > committed);

    SegmentIndex again = open(pages);
    again.sweep();

    assertEquals(Map.of("cursor", "1000"), again.committed());
    assertEquals(499_500, sum(again));
    assertEquals(committed, pages.sizes().get(NAME));
  }

  @Test
  void smallSegmentsStayInMemoryUntilACommit() throws IOException {
    MemoryPages pages = new MemoryPages();
    SegmentIndex index = open(pages);
    for (int number = 0; number < 50; number++) {
      add(index, number, number + 1);
      index.refresh();
    }

    assertEquals(1225, sum(index));
    assertEquals(Map.of(), pages.sizes());
  }

  @Test
  void aPurgeEndsOnlyAfterTheLastOldReader() throws IOException {
    MemoryPages pages = new MemoryPages();
    SegmentIndex index = open(pages);
    add(index, 0, 1000);
    index.commit(Map.of());
    assertTrue(holdsMarker(pages));

    MemoryPages crashed =
        index.read(
            old -> {
              index.writer().deleteDocuments(new Term("id", "id7"));
              index.nextMerge(index.withDeletions()).run();
              index.publish(Map.of(), true);
              assertFalse(index.sweep());
              assertEquals(499_500, sum(old));
              return pages.copy();
            });

    assertTrue(index.sweep());
    assertFalse(holdsMarker(pages));
    assertEquals(499_493, sum(index));
    assertTrue(holdsMarker(crashed));
    assertTrue(open(crashed).sweep());
    assertFalse(holdsMarker(crashed));
  }

  @Test
  void aReadThatTheDatabaseRefusesDoesNotPassForDamage() throws IOException {
    MemoryPages pages = new MemoryPages();
    SegmentIndex index = open(pages);
    add(index, 0, 10);
    index.commit(Map.of());

    for (long file : pages.files(NAME).keySet()) {
      for (int refused = 1; refused <= 2; refused++) {
        int[] left = {refused};
        Pages failing =
            (Pages)
                Proxy.newProxyInstance(
                    Pages.class.getClassLoader(),
                    new Class<?>[] {Pages.class},
                    (proxy, method, arguments) -> {
                      if (method.getName().equals("read")
                          && arguments[1].equals(file)
                          && --left[0] == 0) {
                        throw new StoreException("no connection", null);
                      }
                      return method.invoke(pages, arguments);
                    });
        try (SegmentIndex opened = new Segments(failing, 0).open(NAME, config -> {})) {
          assertEquals(10, opened.read(DirectoryReader::numDocs));
        } catch (StoreException e) {
          assertEquals("no connection", e.getMessage());
        }
      }
    }
  }

  @Test
  void aListOfFilesThatLacksItsLastPageIsDamaged() throws IOException {
    Map<String, Catalog.Listed> files = new HashMap<>();
    for (int number = 1; number < 2000; number++) {
      files.put("_%d.dvd".formatted(number), new Catalog.Listed(number, 1));
    }
    List<Pages.Page> pages = new Catalog(files, false).encode();
    assertEquals(files, Catalog.decode(NAME, pages).files());
    MemoryPages shorter = new MemoryPages();
    shorter.write(NAME, Set.of(), pages.subList(0, 1), Pages.Mode.LAZY);
    assertThrows(CorruptIndexException.class, () -> open(shorter));
  }

  @Test
  void manyIndexesShareOneLimitForThePagesThatAreNotStoredYet() throws IOException {
    MemoryPages pages = new MemoryPages();
    long cacheBytes = 2 << 20;
    Segments segments = new Segments(pages, cacheBytes);
    long written = 0;
    for (int number = 0; number < 6; number++) {
      SegmentIndex index = segments.open(NAME + number, config -> {});
      add(index, 0, 4000);
      index.refresh();
      written += index.bytes();
    }
    long unstored = written - pages.sizes().values().stream().mapToLong(Long::longValue).sum();
    assertTrue(written > 2 * cacheBytes && unstored < cacheBytes, unstored + " of " + written);
  }

  @Test
  void aFlippedBitOrALostPageIsAlwaysNoticed() throws IOException {
    MemoryPages pages = new MemoryPages();
    SegmentIndex index = open(pages);
    add(index, 0, 300);
    index.commit(Map.of());

    for (Pages.Page page : all(pages)) {
      byte[] content = page.content().clone();
      content[random.nextInt(content.length)] ^= 4;
      MemoryPages flipped = pages.copy();
      flipped.write(
          NAME,
          Set.of(),
          List.of(new Pages.Page(page.file(), page.number(), content)),
          Pages.Mode.LAZY);
      assertThrows(CorruptIndexException.class, () -> sum(open(flipped)));
      assertEquals(0, sum(new Segments(flipped).create(NAME, config -> {})));
      assertEquals(Map.of(), flipped.sizes());

      MemoryPages shorter = pages.copy();
      shorter.truncate(NAME, page.file(), page.number());
      if (page.file() != Catalog.FILE) {
        assertThrows(CorruptIndexException.class, () -> open(shorter));
      }
    }
  }

  @Test
  void anIndexWithTheCodecOfAnotherLuceneMustBeCreatedAnew() throws IOException {
    Pages pages = new MemoryPages();
    Codec unknown = new FilterCodec("Lucene1", Codec.getDefault()) {};
    try (PagedDirectory directory =
        new PagedDirectory(NAME, pages, new PageCache(1 << 20), false)) {
      try (IndexWriter writer =
          new IndexWriter(directory, new IndexWriterConfig(null).setCodec(unknown))) {
        writer.addDocument(List.of());
      }
      directory.publish(List.of(directory.listAll()), false);
    }
    Segments segments = new Segments(pages);
    Exception refusal =
        assertThrows(CorruptIndexException.class, () -> segments.open(NAME, config -> {}));
    assertTrue(refusal.getMessage().contains("Lucene1"), refusal::getMessage);
  }
}
