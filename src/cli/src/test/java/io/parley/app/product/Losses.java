package io.parley.app.product;

import io.parley.app.product.Model.Copy;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Knows for each entry whether a step has allowed it to go before a statement had read it. */
final class Losses {
  static final String OLD_ZONE = "a gone entry keeps the period that older zone rules gave it";

  private final Model model;

  /** The clusters that have had a hard limit. */
  private final Set<String> limited = new HashSet<>();

  private final Map<Copy, String> causes = new HashMap<>();
  private final Set<Copy> goneInRebuild = new HashSet<>();
  private final Set<Copy> gone = new HashSet<>();

  /** The copies that the views have read at the last rest. */
  private Set<Copy> read = Set.of();

  /** The gone copies that a view had read, and of which it must therefore have left a trace. */
  private final Set<Copy> traced = new HashSet<>();

  private boolean wasEverDeleted;

  /** Since when all nodes have agreed on the periods' bounds, after the zone's rules changed. */
  private long zoneChanged;

  // These tell what has happened since the last comparison.
  private boolean deleted;
  private boolean rebuilt;
  private boolean crashed;

  Losses(Model model) {
    this.model = model;
  }

  void hardLimitAt(String cluster) {
    limited.add(cluster);
  }

  boolean isFromLimitedShop(Copy copy) {
    return !copy.site.equals(Company.HQ) && limited.contains(copy.site);
  }

  void viewDeleted() {
    deleted = true;
  }

  void viewRebuilt() {
    rebuilt = true;
  }

  /** A crash takes the rows that a view has not committed. */
  void hqCrashed() {
    crashed = true;
  }

  void zoneChanged(long time) {
    zoneChanged = time;
    rebuilt = true;
  }

  /**
   * Whether a change of the zone's rules may have moved a gone entry across a bound of this period.
   */
  boolean mayHaveBeenIn(Answers.Bounds period, Copy copy) {
    long hour = Clock.micros(Duration.ofHours(1));
    long time = model.time(copy);
    return gone.contains(copy)
        && copy.appended < zoneChanged
        && Math.floorMod(time + hour, 24 * hour) < 2 * hour
        && Math.min(Math.abs(time - period.start()), Math.abs(time - period.end())) < 2 * hour;
  }

  /** A backup brings entries back, and may be of a time at which the view was deleted. */
  void restored() {
    gone.clear();
    traced.clear();
    rebuilt = true;
    deleted = wasEverDeleted || deleted;
  }

  /** Call it at rest. An entry that was gone at the previous rest gets no new excuse. */
  void update(Set<Copy> present) {
    zoneChanged =
        Math.min(
            zoneChanged, model.copies.stream().mapToLong(one -> one.appended + 1).max().orElse(0));
    for (Copy copy : model.copies) {
      if (present.contains(copy) && copy.stored < 2) {
        gone.remove(copy);
      } else if (present.contains(copy) || gone.add(copy)) {
        if (read.contains(copy) && !deleted && !rebuilt && !crashed) {
          traced.add(copy);
        }
        if (!copy.site.equals(Company.HQ) && limited.contains(copy.site) && copy.stored == 0) {
          causes.put(copy, "a shop's hard limit");
        } else if (limited.contains(Company.HQ)) {
          causes.put(copy, "a hard limit");
        } else if (deleted) {
          causes.put(copy, "a deleted view");
        } else if (rebuilt) {
          goneInRebuild.add(copy);
        }
      }
    }
    read = present;
    wasEverDeleted |= deleted;
    crashed = false;
    deleted = false;
    rebuilt = false;
  }

  /** Empty if retention had to wait for a statement. */
  Optional<String> causeOf(Copy copy) {
    return Optional.ofNullable(causes.get(copy));
  }

  /** Why an entry that is gone may have gone before a statement could read it. */
  Optional<String> whyUnread(Copy copy) {
    return copy.state == Model.State.LIVE ? whyExpiredUnread(copy) : Optional.of("an erasure");
  }

  private Optional<String> whyExpiredUnread(Copy copy) {
    return causeOf(copy)
        .or(
            () ->
                Optional.of("an expiry in a rebuild").filter(any -> goneInRebuild.contains(copy)));
  }

  /**
   * Why no view may know the period of a gone entry, so that this count of an account is unknown.
   */
  Optional<String> whyUnknown(String count, Copy copy) {
    if (count.equals("billed")
        || count.equals("unbilled")
        || (traced.contains(copy) && copy.stored == 1)) {
      return Optional.empty();
    }
    return count.equals("erased") || count.equals("received")
        ? whyUnread(copy)
        : whyExpiredUnread(copy);
  }
}
