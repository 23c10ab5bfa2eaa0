package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One sync of H2's file fails as on Linux: its pages stay in the cache, and count as written. */
@Tag(Tier.FULL)
class FailedSyncTest {
  private static final BitSet DIRTY = new BitSet();
  private static byte[] onDisk = {};
  private static boolean failsOnce;

  private final SplittableRandom random = new SplittableRandom(1);
  @TempDir private Path folder;
  private Database database;
  private JpaStore store;
  private Replica replica;

  private void open() {
    String url = Address.h2(folder).url().replace("file:", "failing:");
    database = Database.at(new Address(url, "sa", ""));
    store = database.store();
    replica = Replica.open("n1", store, random.nextLong(), Replicas.MAX_AHEAD, random);
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void append(int count) {
    for (int i = 0; i < count; i++) {
      byte[] payload = new byte[100_000];
      random.nextBytes(payload);
      Replicas.write(replica, batch -> batch.append("text/plain", payload));
    }
  }

  private void reboot() throws IOException {
    database.close();
    Files.write(folder.resolve("parley.mv.db"), onDisk);
    DIRTY.clear();
  }

  @ParameterizedTest
  @CsvSource({"upkeep, false", "signing, true", "stop, false"})
  void theFailureLastsAndNothingIsLost(String during, boolean rebooted) throws IOException {
    FilePath.register(new Failing());
    EmptyH2.provide(folder);
    Path file = folder.resolve("parley.mv.db");
    onDisk = Files.readAllBytes(file);
    open();
    append(12);
    database.settings().put(Map.of("s", "v"));
    append(12);
    failsOnce = true;
    assertThrows(
        RuntimeException.class,
        switch (during) {
          case "upkeep" -> store::relieve;
          case "signing" -> database.heads(store.health())::force;
          default -> store::end;
        });
    assertFalse(failsOnce);

    assertTrue(store.health().problems().toString().contains("could not be synced"));
    byte[] atFailure = Files.readAllBytes(file);
    if (!during.equals("stop")) {
      replica.reload();
      assertEquals(24, replica.state().entries(), "it stays readable");
      assertThrows(StoreException.class, () -> append(1));
      assertThrows(StoreException.class, () -> database.settings().put(Map.of("s", "w")));
      assertThrows(StoreException.class, store::end);
    }
    database.close();
    assertArrayEquals(atFailure, Files.readAllBytes(file));

    if (rebooted) {
      reboot();
    }
    open();
    assertEquals(List.of(), store.health().problems());
    append(1);
    store.end();
    reboot();
    open();
    assertEquals(25, replica.state().entries());
    database.execute("script");
    assertEquals(List.of(), store.health().warnings());
  }

  /** A file system of H2 that tracks which bytes the disk has. */
  public static final class Failing extends FilePathWrapper {
    @Override
    public String getScheme() {
      return "failing";
    }

    @Override
    public FileChannel open(String mode) throws IOException {
      FileChannel file = getBase().open(mode);
      return new FileBaseDefault() {
        @Override
        public synchronized int write(ByteBuffer source, long at) throws IOException {
          DIRTY.set((int) at, (int) at + source.remaining());
          return file.write(source, at);
        }

        @Override
        public synchronized void force(boolean metadata) throws IOException {
          if (failsOnce) {
            failsOnce = false;
            DIRTY.clear();
            throw new IOException("Input/output error");
          }
          byte[] cached = Files.readAllBytes(Path.of(getBase().toString()));
          onDisk = Arrays.copyOf(onDisk, cached.length);
          DIRTY.stream().filter(at -> at < cached.length).forEach(at -> onDisk[at] = cached[at]);
          DIRTY.clear();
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
