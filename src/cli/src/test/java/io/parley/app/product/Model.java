package io.parley.app.product;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What was acknowledged, and which of it is one event. It uses no code of the product. */
final class Model {
  /** Short waits add up to much less than this, and long ones are much longer. */
  static final Duration ID_RETENTION = Duration.ofHours(1);

  /**
   * What a till sends. A retry sends the same again.
   *
   * @param number is in the payload, so that every answer shows which sales it counts
   * @param time null if it is unreadable, as is the amount
   */
  record Sale(int number, String site, String id, String key, Long time, BigDecimal amount) {
    String payload() {
      return "{\"sale\":%d,\"time\":\"%s\",\"amount\":\"%s\"}"
          .formatted(
              number, time == null ? "noon" : Clock.instant(time), amount == null ? "1,5" : amount);
    }

    @Override
    public String toString() {
      return "%s (%s, id %s, key %s)".formatted(payload(), site, id, key);
    }
  }

  enum State {
    LIVE,
    ERASED,
    /**
     * The rules allow both, as after a restore that has undone an erasure at one end. Each use is
     * counted as an excuse.
     */
    EITHER
  }

  /** A sale that a node has acknowledged as a new entry. */
  static final class Copy {
    final Sale sale;
    final long appended;

    /** The cluster that has acknowledged it. */
    final String site;

    /** The sale as it was first sent, if this is a correction; otherwise null. */
    final Copy corrects;

    /**
     * Whether it is a correction without a replacement. Its sale then has only a number and a key.
     */
    final boolean isVoid;

    State state = State.LIVE;

    /** How many entries headquarters has stored for it. */
    int stored;

    /** When headquarters last stored it; or 0. */
    long arrived;

    /** For each cluster that certainly has an erasure of it, since when. */
    final Map<String, Long> erasedSince = new HashMap<>();

    /** Whether a restore has taken it from the cluster that acknowledged it. */
    boolean rolledBack;

    /** Whether its entry was erased. A correction that is written before that is known goes too. */
    boolean takesCorrections;

    Copy(Sale sale, long appended) {
      this(sale, appended, sale.site(), null, false);
    }

    Copy(Sale sale, long appended, String site, Copy corrects, boolean isVoid) {
      this.sale = sale;
      this.appended = appended;
      this.site = site;
      this.corrects = corrects;
      this.isVoid = isVoid;
    }

    Copy original() {
      return corrects == null ? this : corrects;
    }

    /** Whether a restore has taken it from every log. */
    boolean isUndone() {
      return rolledBack && stored == 0;
    }

    @Override
    public String toString() {
      return "%s %s, appended %s, stored %d times%s"
          .formatted(
              state,
              sale,
              Clock.instant(appended),
              stored,
              corrects == null
                  ? ""
                  : ", %s sale %d at %s"
                      .formatted(isVoid ? "voids" : "replaces", corrects.sale.number(), site));
    }
  }

  /**
   * Headquarters has stored a correction.
   *
   * @param correction null if it was erased on its way, and has arrived as a void
   */
  record Arrival(long time, Copy original, Copy correction) {}

  /** An erasure that a cluster has acknowledged. */
  record Erasure(String cluster, long time) {}

  /** In the order of the log. */
  final List<Arrival> arrivals = new ArrayList<>();

  final Prices prices = new Prices();
  final Rivalries rivalries = new Rivalries();

  /** In the order of their appends. */
  final List<Copy> copies = new ArrayList<>();

  /** Whether a step has let entries expire that no statement has billed. */
  boolean allowsLoss;

  boolean hqHasErased;

  /** The sales whose only tie to an event was the time in a body that is gone. */
  final Set<Sale> unrelated = new HashSet<>();

  /** The sales with an id of which the rules do not say whether it names one event or two. */
  private final Set<Sale> inDoubt = new HashSet<>();

  private final Excuses excuses;
  private final boolean hasTime;

  Model(boolean hasTime, Excuses excuses) {
    this.excuses = excuses;
    this.hasTime = hasTime;
  }

  boolean isReadable(Sale sale) {
    return sale.amount() != null && (!hasTime || sale.time() != null);
  }

  /** The time that decides its period. */
  long time(Copy copy) {
    return hasTime && copy.sale.time() != null ? copy.sale.time() : copy.original().appended;
  }

  boolean isSameEvent(Sale one, Sale other) {
    return one.equals(other) || (hasTime && Objects.equals(one.time(), other.time()));
  }

  private boolean countOnce(Copy one, Copy other) {
    return one.equals(other)
        || (shareId(one.sale, other.sale)
            && ((isSameEvent(one.sale, other.sale)
                    && unrelated.contains(one.sale) == unrelated.contains(other.sale))
                || isWithinRetention(one, other)));
  }

  static boolean isWithinRetention(Copy one, Copy other) {
    return Math.abs(one.appended - other.appended) <= Clock.micros(ID_RETENTION);
  }

  static boolean shareId(Sale one, Sale other) {
    return one.id() != null && one.id().equals(other.id()) && one.site().equals(other.site());
  }

  List<Copy> eventOf(Copy copy) {
    return copies.stream().filter(other -> !other.isUndone() && countOnce(copy, other)).toList();
  }

  /** The groups of copies of which one counts. */
  List<List<Copy>> events() {
    return copies.stream()
        .filter(one -> !one.isUndone() && !one.isVoid)
        .map(this::eventOf)
        .distinct()
        .toList();
  }

  /** An event's copies and all its corrections. */
  List<Copy> versionsOf(Copy copy) {
    return copies.stream()
        .filter(one -> !one.isUndone() && countOnce(copy.original(), one.original()))
        .toList();
  }

  List<Arrival> arrivalsOf(Copy copy) {
    return arrivals.stream().filter(one -> countOnce(copy.original(), one.original())).toList();
  }

  /** Whether a correction has taken its place. The last one in the log of headquarters wins. */
  boolean isVoided(Copy copy) {
    List<Arrival> all = arrivalsOf(copy);
    return !all.isEmpty() && !copy.equals(all.get(all.size() - 1).correction());
  }

  void arrived(long time, Copy original, Copy correction) {
    arrivals.add(new Arrival(time, original, correction));
    arrivals.sort(Comparator.comparingLong(Arrival::time));
  }

  /** The rules do not say what counts if a sale joins only a part of an event, or two events. */
  boolean isAmbiguous(Sale sale, long now) {
    List<Copy> joined = eventOf(new Copy(sale, now));
    // A restored shop has forgotten an id that headquarters still has, and may rightly use it
    // again.
    return joined.stream()
        .anyMatch(
            one -> !eventOf(one).equals(joined) || (one.rolledBack && !one.sale.equals(sale)));
  }

  Copy acknowledged(Sale sale, long appended) {
    Copy copy = new Copy(sale, appended);
    // Headquarters may take it for a retry of the erased entry.
    if (eventOf(copy).stream().anyMatch(one -> one.state != State.LIVE && one.sale.equals(sale))) {
      doubt(copy, "a retry of an erased sale");
    }
    copies.add(copy);
    return copy;
  }

  void erase(Erasure erasure, Predicate<Sale> covered) {
    copies.stream().filter(one -> covered.test(one.sale)).forEach(one -> take(one, erasure));
  }

  /**
   * The erasure of an entry takes all versions of its event.
   *
   * @param seen the copies whose bodies the erasing node had
   */
  void eraseEventOf(Erasure erasure, int number, Set<Copy> seen) {
    for (Copy named : copiesOf(number)) {
      Copy original = named.original();
      original.takesCorrections = true;
      List<Copy> versions = versionsOf(named);
      if (versions.stream().anyMatch(one -> one.corrects != null)) {
        // Only the original's body leads to its equal copies, and to the other end of a link.
        boolean traceable = named.corrects == null || seen.contains(original);
        for (Copy one : versions) {
          if (!one.original().sale.equals(original.sale)) {
            // A rival belongs to the same event only if both were in the log.
            doubt(one, "a rival of an erased, corrected sale");
          } else if (traceable || seen.contains(one)) {
            take(one, erasure);
          } else {
            doubt(one, "a version that the erasing node could not find");
          }
        }
      }
    }
  }

  /** A node that corrects an entry before it hears of its erasure ties the rivals to it as well. */
  void corrected(Copy original) {
    if (original.takesCorrections) {
      eventOf(original).stream()
          .filter(one -> !one.sale.equals(original.sale))
          .forEach(one -> doubt(one, "a rival of an erased, corrected sale"));
    }
  }

  /**
   * The erasure of a key takes the earlier versions of an event that was moved to that key. It
   * never takes a replacement that has moved an event away.
   */
  void eraseEarlierVersions(Erasure erasure, Predicate<Sale> covered, Set<Copy> seen) {
    for (Copy named : copies.stream().filter(one -> covered.test(one.sale)).toList()) {
      List<Copy> versions = versionsOf(named);
      boolean isLast =
          !named.isVoid
              && versions.stream()
                  .filter(one -> !one.equals(named))
                  .allMatch(one -> one.isVoid || precedes(one, named));
      for (Copy one : versions) {
        if (one.isVoid) {
          doubt(one, "a void of an event with an erased key");
        } else if (named.corrects != null && !precedes(named, one)) {
          if (isLast
              && seen.contains(named)
              && seen.contains(one)
              && one.original().sale.equals(named.corrects.sale)) {
            take(one, erasure);
          } else {
            doubt(one, "a version of an event that has had an erased key");
          }
        }
      }
    }
  }

  /** The corrections of two clusters have no order until they meet. */
  private static boolean precedes(Copy one, Copy other) {
    return other.corrects != null
        && (one.corrects == null || (one.site.equals(other.site) && one.appended < other.appended));
  }

  private static void take(Copy copy, Erasure erasure) {
    copy.state = State.ERASED;
    copy.erasedSince.putIfAbsent(erasure.cluster(), erasure.time());
  }

  /** Lets a copy count or not, unless it is certainly erased. */
  void doubt(Copy copy, String reason) {
    if (copy.state != State.ERASED) {
      copy.state = State.EITHER;
      excuses.use("either: " + reason, List.of(copy));
    }
  }

  /** Lets each version of an event count or not, and be a conflict or voided. */
  void doubtEvent(Copy copy, String reason) {
    for (Copy version : versionsOf(copy)) {
      inDoubt.add(version.original().sale);
      doubt(version, reason);
    }
  }

  boolean isInDoubt(Copy copy) {
    return inDoubt.contains(copy.original().sale);
  }

  /** At rest, both ends of a link have the erasures of the entries that have crossed it. */
  void rested(long time) {
    for (Copy copy : copies) {
      if (copy.state == State.ERASED && copy.stored > 0) {
        copy.erasedSince.putIfAbsent(Company.HQ, time);
        copy.erasedSince.putIfAbsent(copy.site, time);
      }
    }
  }

  /**
   * A cluster has gone back to a time. An erasure stays if that backup has it, or if the other end
   * of a link does.
   */
  void restore(String site, long time) {
    if (site.equals(Company.HQ)) {
      arrivals.removeIf(one -> one.time() > time);
      prices.restore(time);
      rivalries.restore(time);
    }
    for (Copy copy : copies) {
      copy.rolledBack |= copy.site.equals(site) && copy.appended > time;
      copy.erasedSince.computeIfPresent(site, (same, since) -> since > time ? null : since);
      if (copy.state == State.ERASED && copy.erasedSince.isEmpty()) {
        copy.state = State.LIVE;
        doubt(copy, "erased after the backup that was restored");
      }
    }
  }

  /** In the order of their appends. */
  List<Copy> copiesOf(int sale) {
    return copies.stream().filter(one -> one.sale.number() == sale).toList();
  }

  /** How a step names a copy: 5 is the first one of sale 5, and 5#2 is the second. */
  String nameOf(Copy copy) {
    int index = copiesOf(copy.sale.number()).indexOf(copy);
    return copy.sale.number() + (index == 0 ? "" : "#" + (index + 1));
  }

  Optional<Copy> named(String name) {
    return copies.stream().filter(one -> nameOf(one).equals(name)).findFirst();
  }

  Optional<Copy> find(String site, long appended) {
    return copies.stream()
        .filter(one -> one.appended == appended && one.site.equals(site))
        .findFirst();
  }
}
