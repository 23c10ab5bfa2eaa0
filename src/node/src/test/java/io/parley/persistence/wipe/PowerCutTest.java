package io.parley.persistence.wipe;

import static io.parley.persistence.wipe.WipingNode.SECRETS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.persistence.Address;
import io.parley.persistence.log.StoredEntries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens what a power cut during a wipe could leave: the forced writes, and any of the others. */
@Tag(Tier.FULL)
class PowerCutTest {
  private record Written(int at, byte[] bytes) {}

  /** What was on disk after one force, and what was written until the next. */
  private record Interval(byte[] forced, List<Written> unforced) {}

  private static final List<Interval> INTERVALS = new ArrayList<>();

  @Test
  void everyStateOfTheFileHasAllRows(@TempDir Path folder, @TempDir Path copy) throws Exception {
    FilePath.register(new Recorded());
    String url = Address.h2(folder).url().replace("file:", "recorded:");
    List<Interval> intervals;
    try (WipingNode node = new WipingNode(new Address(url, "sa", ""))) {
      node.fill();
      node.erase(SECRETS[1]);
      node.database.execute("checkpoint sync");
      INTERVALS.subList(0, INTERVALS.size() - 1).clear();
      for (int pass = 0; pass < 3; pass++) {
        node.minute();
        assertFalse(node.pending());
        node.erase("key" + pass);
      }
      intervals = List.copyOf(INTERVALS);
    }
    INTERVALS.clear();
    assertTrue(intervals.size() > 10);
    Random random = new Random(1);
    for (Interval interval : intervals) {
      for (int trial = 0; trial <= Math.min(12, 4 * interval.unforced().size()); trial++) {
        Files.write(copy.resolve("parley.mv.db"), afterCut(interval, random));
        assertWhole(copy);
      }
    }
  }

  private static byte[] afterCut(Interval interval, Random random) {
    byte[] file = interval.forced();
    for (Written write : interval.unforced()) {
      // None of it, all of it, or its first sectors.
      int all = write.bytes().length;
      int length = new int[] {0, all, random.nextInt(all) / 512 * 512}[random.nextInt(3)];
      file = Arrays.copyOf(file, Math.max(file.length, write.at() + all));
      System.arraycopy(write.bytes(), 0, file, write.at(), length);
    }
    return file;
  }

  private static void assertWhole(Path folder) throws Exception {
    boolean secrets = !FileSearch.find(folder, SECRETS).isEmpty();
    try (Connection connection =
            DriverManager.getConnection(
                Address.h2(folder).url() + ";ACCESS_MODE_DATA=r;DB_CLOSE_DELAY=0", "sa", "");
        Statement statement = connection.createStatement()) {
      // Reads every row of every table.
      statement.execute("script");
      List<Integer> sizes = StoredEntries.sizes(connection);
      assertEquals(List.of(164, 160), List.of(sizes.size(), Collections.frequency(sizes, 400)));
      try (ResultSet row =
          statement.executeQuery("select 1 from parley_setting where name = 'wipe.files'")) {
        assertTrue(row.next() || !secrets, "the wipe would not resume");
      }
    }
  }

  /** A file system of H2 that notes writes and forces. */
  public static final class Recorded extends FilePathWrapper {
    @Override
    public String getScheme() {
      return "recorded";
    }

    @Override
    public FileChannel open(String mode) throws IOException {
      FileChannel file = getBase().open(mode);
      INTERVALS.add(new Interval(new byte[0], new ArrayList<>()));
      return new FileBaseDefault() {
        @Override
        public synchronized int write(ByteBuffer source, long at) throws IOException {
          byte[] bytes = new byte[source.remaining()];
          source.duplicate().get(bytes);
          INTERVALS.get(INTERVALS.size() - 1).unforced().add(new Written((int) at, bytes));
          return file.write(source, at);
        }

        @Override
        public void force(boolean metadata) throws IOException {
          INTERVALS.add(
              new Interval(Files.readAllBytes(Path.of(getBase().toString())), new ArrayList<>()));
        }

        @Override
        public synchronized int read(ByteBuffer target, long at) throws IOException {
          return file.read(target, at);
        }

        @Override
        public long size() throws IOException {
          return file.size();
        }

        @Override
        public FileLock tryLock(long at, long size, boolean shared) throws IOException {
          return file.tryLock(at, size, shared);
        }

        @Override
        protected void implTruncate(long size) throws IOException {
          file.truncate(size);
        }

        @Override
        protected void implCloseChannel() throws IOException {
          file.close();
        }
      };
    }
  }
}
