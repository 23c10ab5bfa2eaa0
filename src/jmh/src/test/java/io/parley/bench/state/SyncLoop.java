package io.parley.bench.state;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;

/** Writes to a file and syncs it, which is the least that one thread's durable write takes. */
final class SyncLoop {
  private static final int RECORD_BYTES = 256;
  private static final int PAGE_BYTES = 4096;
  private static final int FILE_BYTES = 4 << 20;

  private SyncLoop() {}

  /** Syncs a second. The file has its size beforehand, so that a sync changes no metadata. */
  static double rate(Path folder, Duration time) throws IOException {
    try (FileChannel file =
        FileChannel.open(folder.resolve("synced"), CREATE_NEW, WRITE, DELETE_ON_CLOSE)) {
      while (file.position() < FILE_BYTES) {
        file.write(ByteBuffer.allocate(PAGE_BYTES));
      }
      file.force(true);
      long start = System.nanoTime();
      long syncs = 0;
      for (; System.nanoTime() - start < time.toNanos(); syncs++) {
        ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES).putLong(0, syncs);
        file.write(record, syncs * RECORD_BYTES % FILE_BYTES);
        file.force(false);
      }
      return syncs * 1e9 / (System.nanoTime() - start);
    }
  }
}
