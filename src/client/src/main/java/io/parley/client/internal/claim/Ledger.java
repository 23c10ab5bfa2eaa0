package io.parley.client.internal.claim;

import io.parley.client.ReplicationLevel;
import io.parley.client.internal.claim.Visit.Commit;
import io.parley.client.internal.claim.Visit.FailedException;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Operation;
import io.parley.text.internal.ClaimNames;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes the writes of one {@link Claim}, recognizes them at any node, and withdraws them. For one
 * thread, except for {@link #unconfirmedAt}.
 *
 * <p>Each write is an atomic batch of a <b>tag</b>, the reservation and perhaps the value, in this
 * order. The tag is an element with a random name. The lines of a batch get consecutive versions,
 * so if a response is lost, reading the tag at any node that has the batch tells all its stamps.
 * Comparing values would not do, because two callers may write equal ones.
 */
final class Ledger {
  static final int TAG = 0;
  static final int RESERVATION = 1;
  static final int VALUE = 2;

  /** How long a value's tag lasts, and so for how long the value can be recognized. */
  static final Duration MEMORY = Duration.ofDays(1);

  static final ReplicationLevel MAJORITY = ReplicationLevel.MAJORITY.within(Duration.ofSeconds(1));

  /** One batch that a node has stored, or may have. */
  private static final class Write {
    final Element tag;
    final Route.Target target;

    /** The stamps that its condition demands of the reservation. */
    final List<String> reserved;

    final boolean hasValue;

    /** When its tag expires, by {@link System#nanoTime}. */
    final long forgotten;

    /** The origins of the nodes that are known to have it. */
    final Set<String> holders = new HashSet<>();

    /** The stamp of the tag; null while it is unknown whether the batch was stored. */
    @Nullable String first;

    /** Whether its reservation has had no rival, or renews one that has had none. */
    boolean exclusive;

    boolean won;

    /** Whether a node has removed it, apart from a value that has won. */
    boolean withdrawn;

    /** Whether nothing remains to be done about it. */
    boolean settled;

    Write(
        Element tag, Route.Target target, List<String> reserved, boolean hasValue, Duration life) {
      this.tag = tag;
      this.target = target;
      this.reserved = reserved;
      this.hasValue = hasValue;
      this.exclusive = hasValue;
      this.forgotten = System.nanoTime() + life.toNanos();
    }

    String stamp(int line) {
      String stamp = Objects.requireNonNull(first);
      int version = stamp.lastIndexOf(':') + 1;
      return stamp.substring(0, version) + (Long.parseLong(stamp.substring(version)) + line);
    }

    boolean isAmong(List<String> stamps, int line) {
      return first != null && (hasValue || line != VALUE) && stamps.contains(stamp(line));
    }

    boolean hasSurplusValue() {
      return hasValue && !won;
    }
  }

  private final Element element;
  private final Element reservation;
  private final List<Write> writes = new ArrayList<>();
  private volatile @Nullable URI unconfirmedAt;

  Ledger(Element element, Element reservation) {
    this.element = element;
    this.reservation = reservation;
  }

  /**
   * A node that has or may have a value of this claim, whose withdrawal no majority has confirmed.
   */
  Optional<URI> unconfirmedAt() {
    return Optional.ofNullable(unconfirmedAt);
  }

  /** Makes {@link #unconfirmedAt} cover a value that is about to be written. */
  void announce(Visit node) {
    unconfirmedAt = node.target().address();
  }

  /** Ends what {@link #announce} has begun. */
  void updateUnconfirmed() {
    unconfirmedAt =
        writes.stream()
            .filter(write -> write.hasSurplusValue() && !write.settled)
            .map(write -> write.target.address())
            .findFirst()
            .orElse(null);
  }

  /**
   * Writes the reservation.
   *
   * @param reserved the stamps that the reservation must have
   * @param last a further line, which writes the value if {@code hasValue}
   * @return empty if a condition has failed
   */
  Optional<Commit> write(
      Visit node,
      List<String> reserved,
      Duration lease,
      List<Operation> last,
      boolean hasValue,
      ReplicationLevel level)
      throws FailedException {
    Duration life = hasValue ? MEMORY : lease;
    Write write =
        new Write(element.beside(ClaimNames.newTag()), node.target(), reserved, hasValue, life);
    List<Operation> lines = new ArrayList<>();
    lines.add(write.tag.leasing(life, Condition.NONE));
    lines.add(reservation.leasing(lease, Element.having(reserved)));
    lines.addAll(last);
    boolean mayBeStored = false;
    try {
      Optional<Commit> commit = node.write(lines, level);
      if (commit.isPresent()) {
        mayBeStored = true;
        write.first = commit.get().line(TAG).text("stamp");
        write.holders.add(node.target().name());
        write.exclusive |= commit.get().line(RESERVATION).isTrue("alone");
      }
      return commit;
    } catch (FailedException e) {
      mayBeStored = e.mayBeTaken();
      throw e;
    } finally {
      if (mayBeStored) {
        writes.add(write);
      }
      updateUnconfirmed();
    }
  }

  /**
   * Finds out which writes without a response a node has. Call it after reading the stamps that are
   * to be recognized, because a tag arrives no later than the rest of its batch.
   */
  void recognize(Visit node, List<String> reserved, List<String> values) throws FailedException {
    for (Write write : writes) {
      if (write.first == null && !write.settled) {
        readTag(node, write);
      }
      if (write.isAmong(reserved, RESERVATION) || write.isAmong(values, VALUE)) {
        write.holders.add(node.target().name());
        // Its withdrawal has not arrived here.
        write.withdrawn = false;
        write.settled = false;
      }
    }
    updateUnconfirmed();
  }

  private static void readTag(Visit node, Write write) throws FailedException {
    List<String> stamps = node.read(write.tag);
    if (!stamps.isEmpty()) {
      write.first = stamps.getFirst();
      write.holders.add(node.target().name());
    }
  }

  /** Whether this claim has written all these stamps, in the given line of its batches. */
  boolean ownsAll(List<String> stamps, int line) {
    return stamps.stream()
        .allMatch(stamp -> writes.stream().anyMatch(one -> one.isAmong(List.of(stamp), line)));
  }

  /** Whether one of the reservation's stamps allows this claim to write its value. */
  boolean isExclusive(List<String> reserved) {
    return writes.stream().anyMatch(one -> one.exclusive && one.isAmong(reserved, RESERVATION));
  }

  /** Says whether the value of the last write is to stay. */
  void setWon(boolean won) {
    Write last = writes.getLast();
    last.won = won;
    last.withdrawn = false;
    last.settled = false;
  }

  /** Removes all that a node is known to have of this claim, except a value that has won. */
  void withdraw(Visit node) throws FailedException {
    List<Write> held =
        writes.stream()
            .filter(write -> !write.withdrawn && write.holders.contains(node.target().name()))
            .toList();
    if (!held.isEmpty()) {
      remove(node, held);
    }
  }

  private void remove(Visit node, List<Write> some) throws FailedException {
    List<Operation> lines = new ArrayList<>();
    for (Write write : some) {
      if (write.hasSurplusValue()) {
        lines.add(element.removing(new Condition.Replacing(write.stamp(VALUE))));
      }
    }
    for (Write write : some) {
      lines.add(reservation.removing(new Condition.Replacing(write.stamp(RESERVATION))));
      lines.add(write.tag.removing(Condition.NONE));
    }
    // All but a value expires, so only its removal must outlive this node.
    ReplicationLevel level =
        some.stream().anyMatch(Write::hasSurplusValue) ? MAJORITY : ReplicationLevel.ONE;
    Commit commit = node.write(lines, level).orElseThrow();
    for (Write write : some) {
      write.withdrawn = true;
      write.settled = !write.hasSurplusValue() || commit.hasReachedLevel();
    }
    // The caller has yet to learn of a win, which an interrupt must therefore report as possible.
    if (some.stream().noneMatch(write -> write.won)) {
      updateUnconfirmed();
    }
  }

  /** Does at one node what remains after the claim has ended. */
  void settle(Visit node) throws FailedException {
    for (Write write : writes) {
      if (write.first == null && !write.settled) {
        // In this order, because the request may be applied between the two reads.
        boolean tooLate = isTooLate(node, write);
        readTag(node, write);
        write.settled = tooLate && write.first == null;
        write.withdrawn = write.settled;
      }
      if (write.first != null && !write.settled) {
        try {
          remove(node, List.of(write));
        } catch (FailedException e) {
          // A node refuses to remove a write that it lacks, but may have the others.
          if (e.mayBeTaken()) {
            throw e;
          }
        }
      }
    }
    updateUnconfirmed();
  }

  /**
   * Whether a request would fail if it arrived only now, because its node no longer has the
   * reservation that it demands.
   */
  private boolean isTooLate(Visit node, Write write) throws FailedException {
    return write.target.name().equals(node.target().name())
        && !write.reserved.isEmpty()
        && !node.read(reservation).containsAll(write.reserved);
  }

  boolean isSettled() {
    long now = System.nanoTime();
    return writes.stream().allMatch(write -> write.settled || now - write.forgotten >= 0);
  }
}
