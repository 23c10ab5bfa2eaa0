package io.parley.node.group;

import io.parley.checkpoint.StateHead;
import io.parley.group.Group;
import io.parley.node.checkpoint.Pins;
import io.parley.replica.GroupEpoch;
import io.parley.replica.PartitionCheckpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Pins uploaded states until a checkpoint names them or they expire. Thread-safe. */
final class PendingUploads {
  private static final long KEPT_MICROS = TimeUnit.MINUTES.toMicros(5);

  /** A partition has room for the uploads of this many checkpoints. The oldest give way. */
  private static final int CHECKPOINTS = 2;

  /** What a state was uploaded for. A group that is created again may have other readers. */
  record Target(String group, GroupEpoch epoch, int partition) {
    static Target of(Group group, int partition) {
      return new Target(group.name(), group.epoch(), partition);
    }
  }

  private record Upload(StateHead state, Pins.Pin pin, long expires) {}

  private final Map<Target, List<Upload>> uploads = new HashMap<>();
  private final long maxStateBytes;
  private final LongSupplier elapsed;
  private long bytes;

  PendingUploads(long maxStateBytes, LongSupplier elapsed) {
    this.maxStateBytes = maxStateBytes;
    this.elapsed = elapsed;
  }

  /** Takes over the pin. */
  synchronized void add(Target target, StateHead state, Pins.Pin pin) {
    // A repeated upload replaces the earlier one, and so renews its time.
    release(target, List.of(state));
    List<Upload> own = uploads.computeIfAbsent(target, _ -> new ArrayList<>());
    own.add(new Upload(state, pin, elapsed.getAsLong() + KEPT_MICROS));
    bytes += state.size();
    while (own.size() > CHECKPOINTS * PartitionCheckpoint.MAX_STATES
        || own.stream().mapToLong(one -> one.state().size()).sum() > CHECKPOINTS * maxStateBytes) {
      remove(target, own.get(0)::equals);
    }
  }

  synchronized List<StateHead> of(Target target) {
    return uploads.getOrDefault(target, List.of()).stream().map(Upload::state).toList();
  }

  synchronized long bytes() {
    return bytes;
  }

  synchronized void release(Target target, List<StateHead> states) {
    remove(target, upload -> states.contains(upload.state()));
  }

  synchronized void expire() {
    long now = elapsed.getAsLong();
    List.copyOf(uploads.keySet()).forEach(target -> remove(target, one -> one.expires() <= now));
  }

  private void remove(Target target, Predicate<Upload> unused) {
    List<Upload> own = uploads.getOrDefault(target, List.of());
    for (Upload upload : own.stream().filter(unused).toList()) {
      own.remove(upload);
      bytes -= upload.state().size();
      upload.pin().close();
    }
    if (own.isEmpty()) {
      uploads.remove(target);
    }
  }
}
