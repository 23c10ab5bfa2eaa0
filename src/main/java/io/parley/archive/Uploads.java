package io.parley.archive;

import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Changes objects by conditional writes, and reads each change back. Thread-safe. */
final class Uploads {
  private static final int MAX_TRIES = 6;

  /** Decides what an object should hold. */
  interface Change {
    /** Gets null for a missing object, and returns null to leave it as it is. */
    byte @Nullable [] of(byte @Nullable [] present);
  }

  final ObjectStore objects;
  final AtomicLong count = new AtomicLong();
  final AtomicLong bytes = new AtomicLong();
  private final Executor executor;

  Uploads(ObjectStore objects, Executor executor) {
    this.objects = objects;
    this.executor = executor;
  }

  Transfers transfers() {
    return new Transfers(executor);
  }

  /** Returns once a read has shown content that needs no change. */
  void update(String key, Change change) {
    byte[] written = null;
    boolean accepted = false;
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      ObjectStore.Stored stored = objects.get(key).orElse(null);
      if (stored != null && Arrays.equals(stored.bytes(), written)) {
        return;
      }
      try {
        written = change.of(stored == null ? null : stored.bytes());
      } catch (ArchiveException e) {
        // After a damaged upload, what was sent may be the only intact copy.
        if (!accepted || e.kind() != ArchiveException.Kind.DAMAGED) {
          throw e;
        }
      }
      if (written == null) {
        return;
      }
      accepted = objects.put(key, written, stored == null ? null : stored.tag());
      if (accepted) {
        count.incrementAndGet();
        bytes.addAndGet(written.length);
      }
    }
    throw ArchiveException.damaged(objects, key, "does not read back as it was written");
  }
}
