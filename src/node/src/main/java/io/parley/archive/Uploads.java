package io.parley.archive;

import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Changes objects in the archive safely, although other nodes write to them too. Each change reads
 * the object, writes it on the condition that it is unchanged, and reads it back. Thread-safe.
 *
 * <p>Use {@link #update} for an object that can be made again, such as a tile or a head. Use {@link
 * #rewrite} for an object of bodies, which the databases may have dropped.
 *
 * <p>Suppose that n1 erases one of the 256 bodies in an object. The store damages the write, and n1
 * crashes before it can send the bytes again. With a plain update the other 255 bodies would be
 * lost. A rewrite has first stored them in a spare, from which n2 repairs the object.
 */
final class Uploads {
  private static final int MAX_TRIES = 6;

  /**
   * More spares than can exist at once, because each node rewrites only a few objects at a time.
   */
  private static final int MAX_SPARES = 1000;

  /** Decides what an object should hold. */
  interface Change {
    /** Gets null for a missing object, and returns null to leave it as it is. */
    byte @Nullable [] of(byte @Nullable [] present);
  }

  final ObjectStore objects;

  /** How many writes the store has accepted. The next field has their total size. */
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

  /**
   * Updates an object of bodies, which may be their only copy. The new content is first written to
   * a second object, the <b>spare</b>, and read back. If the store then damages the object, any
   * node can repair it from the spare.
   */
  void rewrite(Origin origin, String key, Change change) {
    Set<String> spares = new LinkedHashSet<>();
    update(
        key,
        present -> {
          byte[] next;
          try {
            next = change.of(present);
          } catch (ArchiveException e) {
            if (e.kind() != ArchiveException.Kind.DAMAGED || isIntact(present)) {
              throw e;
            }
            // The object is damaged, so continue from its spare. That is written back even if the
            // change leaves it as it is.
            byte[] spare = spareOf(origin, key).orElseThrow(() -> e);
            return Objects.requireNonNullElse(change.of(spare), spare);
          }
          if (next != null && present != null) {
            String spare = Layout.spare(key, present);
            // A spare is named after the content that it replaces. If another node has already
            // written an intact one, that has the bodies that must be kept, and will do.
            update(spare, other -> isIntact(other) ? null : next);
            spares.add(spare);
          }
          return next;
        });
    spares.forEach(objects::delete);
  }

  private Optional<byte[]> spareOf(Origin origin, String key) {
    return objects.list(Layout.spares(origin), "", MAX_SPARES).stream()
        .filter(spare -> Layout.bodyOf(spare).equals(Optional.of(key)))
        .flatMap(spare -> objects.get(spare).stream())
        .map(ObjectStore.Stored::bytes)
        .filter(Uploads::isIntact)
        .findFirst();
  }

  /** Repairs the objects whose rewrite was interrupted, and deletes the spares that are left. */
  void recover(Origin origin) {
    for (String spare : objects.list(Layout.spares(origin), "", MAX_SPARES)) {
      Layout.bodyOf(spare).ifPresent(key -> settleSpare(origin, key, spare));
    }
  }

  /**
   * Settles one spare. The change itself alters nothing, but {@link #rewrite} repairs a damaged
   * object on the way. The spare's name has a hash of the content that it replaces, so it is
   * obsolete once the object has any other content, or is deleted.
   */
  private void settleSpare(Origin origin, String key, String spare) {
    AtomicBoolean needed = new AtomicBoolean();
    rewrite(
        origin,
        key,
        present -> {
          if (present != null) {
            // This throws for a damaged object, which is then replaced by its spare.
            var _ = CheckedObjects.items(objects, key, present);
          }
          // While the object is unchanged, its rewrite may still be under way.
          needed.set(present != null && spare.equals(Layout.spare(key, present)));
          return null;
        });
    if (!needed.get()) {
      objects.delete(spare);
    }
  }

  private static boolean isIntact(byte @Nullable [] bodies) {
    try {
      return bodies != null && !BodyObject.decode(bodies).isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * Applies a change to an object, and retries until a read shows the wanted content. A successful
   * write takes two rounds of the loop, because the second round's read verifies it. If another
   * node has written in between, the change is computed again from that node's content, so it may
   * be called several times.
   */
  void update(String key, Change change) {
    byte[] wanted = null;
    boolean lastPutAccepted = false;
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      ObjectStore.Stored stored = objects.get(key).orElse(null);
      if (stored != null && Arrays.equals(stored.bytes(), wanted)) {
        return;
      }
      try {
        wanted = change.of(stored == null ? null : stored.bytes());
      } catch (ArchiveException e) {
        // If this node's own write has come back damaged, send the same bytes again, because they
        // may be the only intact copy.
        // The variable wanted still holds them, because the assignment above has not happened.
        if (!lastPutAccepted || e.kind() != ArchiveException.Kind.DAMAGED) {
          throw e;
        }
      }
      if (wanted == null) {
        return;
      }
      lastPutAccepted = objects.put(key, wanted, stored == null ? null : stored.tag());
      if (lastPutAccepted) {
        count.incrementAndGet();
        bytes.addAndGet(wanted.length);
      }
    }
    throw ArchiveException.damaged(
        objects,
        key,
        "does not read back as it was written. Check the store, and any cache or proxy before it");
  }
}
