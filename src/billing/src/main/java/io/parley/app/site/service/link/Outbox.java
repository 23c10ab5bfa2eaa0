package io.parley.app.site.service.link;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.Delivered;
import io.parley.app.site.proto.Deliveries;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.proto.UpResponse;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.LinkSettings;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.node.group.GroupService;
import io.parley.node.writer.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a site's entries from expiring until headquarters safely has them.
 *
 * <p>Retention waits for the cursor of a consumer group, which also holds the lease of the sending
 * node. The cursor passes an entry only when all nodes of headquarters have the entry, and it was
 * delivered at least a <b>margin</b> of time ago. The site can then send the entry again if
 * headquarters is restored from a backup within the margin.
 */
record Outbox(Host host) {
  static final String GROUP = GroupService.OF_LINK;

  private static final String DELIVERED = "link/delivered";
  private static final Duration LEASE = Duration.ofSeconds(15);

  /** The margin is kept in this many steps, so an entry stays up to one step longer. */
  private static final int STEPS = 8;

  private static final long MIN_STEP = TimeUnit.SECONDS.toMicros(2);

  /** Before headquarters has given the rules, any stream may have to go up. */
  private static List<String> streams(Optional<Rules> rules) {
    // A group needs a stream, so a site that sends nothing gets a placeholder.
    return rules
        .<List<String>>map(one -> one.getUpCount() == 0 ? List.of("_link.none") : one.getUpList())
        .orElse(List.of("**"));
  }

  /** In microseconds. */
  long margin() {
    return TimeUnit.MICROSECONDS.convert(host.data().settings().get(LinkSettings.MARGIN));
  }

  /** The group, if it fits the rules. */
  Optional<Group> group(Optional<Rules> rules) {
    return Group.find(host.store()::named, GROUP, host.now())
        .filter(group -> fits(group, streams(rules)));
  }

  private static boolean fits(Group group, List<String> streams) {
    return group.definition().streams().equals(streams)
        && group.definition().partitions() == 1
        && group.definition().from() == 0;
  }

  /** Makes the group anew. It holds all entries until the next {@link #release}. */
  Write<Boolean> creating(Optional<Rules> rules) {
    List<String> streams = streams(rules);
    return Host.atomic(
        batch -> {
          Optional<Group> present = Group.find(batch::named, GROUP, batch.now());
          if (present.filter(group -> fits(group, streams)).isPresent()) {
            return false;
          }
          present.ifPresent(group -> Groups.delete(batch, GROUP));
          // The numbers mean: one partition, from the log's beginning, and maxTries and keep of 1.
          return Groups.put(batch, GROUP, new Groups.Options(streams, 1, 0, LEASE, 1, 1));
        },
        0);
  }

  /**
   * Records what headquarters has now, and releases what it has had on all its nodes for the
   * margin.
   *
   * <p>The site keeps a short list of <b>deliveries</b>. Each has a time, the cursor that
   * headquarters had reached then, and the writes of headquarters that hold that position (its
   * {@code at}). Say that the margin is eight hours, so that a delivery is recorded at most once an
   * hour. At 17:00, retention may pass the cursor of 9:00, if all nodes of headquarters have that
   * delivery's writes.
   *
   * @param cursor covers only what the response's position has
   * @param limit takes out of a cursor what must stay for another reason
   */
  void release(UpResponse response, VersionVector cursor, UnaryOperator<VersionVector> limit) {
    Rules rules = response.getRules();
    Group group = group(Optional.of(rules)).orElse(null);
    if (group == null) {
      return;
    }
    Deliveries stored =
        host.records()
            .get(DELIVERED, Deliveries.parser())
            .latest()
            .filter(one -> one.getPatternsList().equals(rules.getUpList()))
            .orElse(Deliveries.getDefaultInstance());
    List<Delivered> all = new ArrayList<>(stored.getAllList());
    long now = host.now();
    long margin = margin();
    VersionVector stable = Wire.vector(response.getStableList());
    // A delivery beyond the cursor was undone by a restore of headquarters, and its entries need a
    // new margin when they are sent again. One in the future is from before the clock went back.
    all.removeIf(one -> one.getTime() > now || !cursor.covers(Wire.vector(one.getCursorList())));
    int lastDue = lastDue(all, now, margin, stable);
    VersionVector released =
        lastDue < 0
            ? VersionVector.EMPTY
            : limit.apply(Wire.vector(all.get(lastDue).getCursorList()));
    // Earlier deliveries are dropped. The due one stays, to tell whether the position has moved.
    all.subList(0, Math.max(0, lastDue)).clear();
    Delivered last = all.isEmpty() ? Delivered.getDefaultInstance() : all.get(all.size() - 1);
    if (isNew(last, response, cursor, now, margin)) {
      // The list grows beyond STEPS while headquarters is not stable. To bound it, the new delivery
      // then replaces the newest one, which can only delay a release.
      if (all.size() > 2 * STEPS) {
        all.remove(all.size() - 1);
      }
      all.add(
          Delivered.newBuilder()
              .setTime(now)
              .addAllCursor(Wire.refs(cursor))
              .addAllAt(response.getAtList())
              .build());
    }
    if (!all.equals(stored.getAllList())) {
      store(
          group,
          Deliveries.newBuilder().addAllPatterns(rules.getUpList()).addAllAll(all).build(),
          released);
    } else if (lastDue >= 0
        && host.mayHaveEntries(
            group.definition().filter(), group.partition(0).latest().cursor(), released)) {
      // The list is unchanged, but the limit may have moved on, as after a manifest was written.
      // A move that releases no entry and passes no cut is not worth a write.
      store(group, null, released);
    }
  }

  /**
   * The index of the latest delivery that is at least as old as the margin, and that all nodes of
   * headquarters have; or -1. Retention may pass its cursor.
   */
  private static int lastDue(List<Delivered> all, long now, long margin, VersionVector stable) {
    int lastDue = all.size() - 1;
    while (lastDue >= 0
        && (all.get(lastDue).getTime() > now - margin
            || !stable.covers(Wire.vector(all.get(lastDue).getAtList())))) {
      lastDue--;
    }
    return lastDue;
  }

  /** Whether to add a delivery: a step of the margin has passed, and the position has changed. */
  private static boolean isNew(
      Delivered last, UpResponse response, VersionVector cursor, long now, long margin) {
    return now - last.getTime() >= Math.max(MIN_STEP, margin / STEPS)
        && !(last.getCursorList().equals(Wire.refs(cursor))
            && last.getAtList().equals(response.getAtList()));
  }

  private void store(Group group, @Nullable Deliveries deliveries, VersionVector released) {
    host.apply(
        batch -> {
          if (deliveries != null) {
            SharedRecords.write(batch, DELIVERED, deliveries);
          }
          host.data()
              .groups()
              .progress(batch, GROUP, group.epoch().toString(), host.self())
              .acknowledge(Map.of(0, released), Set.of());
        });
  }
}
