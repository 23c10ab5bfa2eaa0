package io.parley.node.head;

import io.parley.crdt.Origin;
import io.parley.head.Evidence;
import io.parley.persistence.admin.ClusterEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Turns {@link Evidence}, which records that a signed head was contradicted or withdrawn, into
 * cluster events and warnings. One thread at a time may update it; any thread may read.
 */
final class EvidenceWatch {
  private static final long RELAY_WARNING_MICROS = TimeUnit.HOURS.toMicros(1);

  private final Consumer<ClusterEvent> events;
  private volatile List<Evidence> known;

  /**
   * @param stored the evidence from earlier runs of the node, which is not reported again
   */
  EvidenceWatch(List<Evidence> stored, Consumer<ClusterEvent> events) {
    this.known = stored;
    this.events = events;
  }

  /** Takes all evidence, the newest first, and reports what is new. */
  void update(List<Evidence> all) {
    if (!all.equals(known)) {
      Set<Evidence> before = Set.copyOf(known);
      known = all;
      all.stream().filter(one -> !before.contains(one)).map(EvidenceWatch::event).forEach(events);
    }
  }

  /** Maps evidence to an existing kind of event, because generated API clients reject new ones. */
  private static ClusterEvent event(Evidence evidence) {
    ClusterEvent.Kind kind =
        isContradiction(evidence) ? ClusterEvent.Kind.FORK : ClusterEvent.Kind.INCARNATION;
    return new ClusterEvent(0, evidence.time(), kind, evidence.origin().node(), text(evidence));
  }

  private static String text(Evidence evidence) {
    return evidence.detail() + "; see GET /tlog/evidence";
  }

  private static boolean isContradiction(Evidence evidence) {
    return evidence.kind() != Evidence.Kind.WITHDRAWN;
  }

  long contradictions() {
    return known.stream().filter(EvidenceWatch::isContradiction).count();
  }

  /**
   * Returns a warning for the newest contradiction that still matters. Evidence is never deleted,
   * so it warns only while its log has an unresolved fork.
   *
   * <p>One kind also warns without a fork. If a peer has sent entries that contradict a signed head
   * ({@code RELAY}), and that log has no evidence of a fork or a withdrawal to explain them, the
   * warning lasts for an hour.
   *
   * @param now microseconds since the epoch
   * @param forked whether a log has an unresolved fork
   */
  Optional<String> warning(long now, Predicate<Origin> forked) {
    List<Evidence> all = known;
    Set<Origin> explained =
        all.stream()
            .filter(one -> one.kind() != Evidence.Kind.RELAY)
            .map(Evidence::origin)
            .collect(Collectors.toSet());
    return all.stream()
        .filter(EvidenceWatch::isContradiction)
        .filter(
            one ->
                forked.test(one.origin())
                    || (!explained.contains(one.origin())
                        && now - one.time() < RELAY_WARNING_MICROS))
        .findFirst()
        .map(one -> "evidence: " + text(one));
  }
}
