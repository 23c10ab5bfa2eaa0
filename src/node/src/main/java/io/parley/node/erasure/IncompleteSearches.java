package io.parley.node.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the erasures that could not search everywhere, and for which waiting would not help. They
 * finish like any other, so that nobody waits for ever. One replicated record holds the list, and
 * its concurrent values merge by union.
 */
public final class IncompleteSearches {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();
  private static final String NAME = "incomplete-erasures";
  private static final int MAX_LISTED = 100;

  /** Takes the place of the oldest items, so that a list which has overflowed never gets empty. */
  private static final String EARLIER = "erasure-incomplete";

  /** Why a search was incomplete. In a message, {@code %s} stands for the item's subject. */
  public enum Cause {
    NO_BODY(
        "erasure-copies-unknown",
        "entry %s had no body any more, so its equal copies, and its versions at a site, may remain. Erase its key, or a copy that still has its body"),
    SITE(
        "erasure-site-versions-unknown",
        "headquarters has corrected a site's event, and has no version with a body that leads back to that site. The site's original and its own corrections may remain at both ends. Erase the event at the site"),
    ARCHIVE(
        "erasure-corrections-unknown",
        "the archive could not be searched to the end for corrections of entry %s. Repeat the erasure, or erase the keys of its corrections"),
    MENTIONS(
        "erasure-mentions-unknown",
        "the search for the name was incomplete, so it may remain in entries or statement lines. Repeat the erasure once the archive, the views and all nodes are available"),
    REPEAT(
        "erasure-repeat-unknown",
        "a site has erased an entry that may repeat an earlier event, which has no body here to compare. If the correction %s is of that event, erase it too"),
    TABLE(
        "erasure-rows-unknown",
        "the table of sink %s may keep a row of an entry that was erased across a site link, because its rows of expired entries do not tell which is meant. Delete that row, and then run parley sinks check %s --repair --accept-expired");

    public final String code;
    private final String message;

    Cause(String code, String message) {
      this.code = code;
      this.message = message;
    }

    public Warning warning(String subject) {
      return new Warning(code, message.replace("%s", subject));
    }
  }

  /**
   * One incomplete search.
   *
   * @param time of the erasure, in microseconds since the epoch
   * @param code that of a {@link Cause}, which a later release may have added
   * @param subject tells the searches of one cause apart. It has no space, and names no person
   */
  public record Item(long time, String code, String subject) {
    public Warning warning() {
      return Stream.of(Cause.values())
          .filter(cause -> cause.code.equals(code))
          .map(cause -> cause.warning(subject))
          .findFirst()
          .orElse(
              new Warning(
                  code,
                  "this erasure or earlier ones could not search everywhere. Their responses have the details"));
    }

    public boolean is(Cause cause, String other) {
      return code.equals(cause.code) && subject.equals(other);
    }
  }

  private IncompleteSearches() {}

  /** Adds a search unless it is listed. Call it in the commit of the erasure. */
  public static void add(WriteBatch batch, long time, Cause cause, String subject) {
    List<Item> all = decode(batch.named(RECORDS.kind(), NAME));
    if (all.stream().noneMatch(one -> one.is(cause, subject))) {
      all.add(new Item(time, cause.code, subject));
      if (all.size() > MAX_LISTED) {
        all.subList(0, all.size() - MAX_LISTED).clear();
        all.set(0, new Item(all.get(0).time(), EARLIER, "-"));
      }
      write(batch, all);
    }
  }

  /** Removes a search that a later erasure has made up for, if it is listed. */
  public static void remove(WriteBatch batch, Cause cause, String subject) {
    List<Item> all = decode(batch.named(RECORDS.kind(), NAME));
    if (all.removeIf(one -> one.is(cause, subject))) {
      write(batch, all);
    }
  }

  /** The oldest comes first. */
  public static List<Item> stored(Store store) {
    return List.copyOf(decode(store.named(RECORDS.kind(), NAME)));
  }

  static boolean isRecord(NamedCell cell) {
    return cell.kind().equals(RECORDS.kind()) && cell.name().equals(NAME);
  }

  private static void write(WriteBatch batch, List<Item> all) {
    byte[] value =
        all.stream()
            .map(one -> one.time() + " " + one.code() + " " + one.subject())
            .collect(Collectors.joining("\n"))
            .getBytes(UTF_8);
    List<? extends NamedCell> present = batch.named(RECORDS.kind(), NAME);
    batch.write(stamp -> RECORDS.cell(stamp, NAME, present, value));
  }

  private static List<Item> decode(List<? extends NamedCell> cells) {
    return cells.stream()
        .flatMap(cell -> new String(RECORDS.value(cell), UTF_8).lines())
        .distinct()
        .sorted()
        .map(line -> line.split(" ", -1))
        .map(fields -> new Item(Long.parseLong(fields[0]), fields[1], fields[2]))
        .sorted(Comparator.comparingLong(Item::time))
        .collect(Collectors.toCollection(ArrayList::new));
  }
}
