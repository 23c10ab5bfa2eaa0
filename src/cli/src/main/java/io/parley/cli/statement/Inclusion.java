package io.parley.cli.statement;

import io.parley.app.view.Correction;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Reading;
import io.parley.app.view.Sighting;
import io.parley.cli.support.Exit;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.retention.internal.Originals;
import io.parley.tlog.Policy;
import io.parley.tlog.Receipt;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tells whether the given statement files bill the entry of a receipt, or an equal repeat of it,
 * for {@code verify --includes}. {@link #add} is shown each entry of each file, and {@link
 * #verdict} then says whether the entry is billed, credited, replaced or absent.
 *
 * <p>Suppose that a customer has a till's receipt for a sale, and statement 1 bills that sale. With
 * that file alone, the verdict is "billed". If the shop voids the sale and the file of statement 2
 * is given too, it is "credited". If the sale is replaced instead, statement 2 credits it and bills
 * the replacement, and the verdict is "replaced". Only "billed" is a success.
 */
public final class Inclusion {
  /**
   * How an entry of a file relates to the wanted one: it is that entry or an equal repeat, it
   * replaces the wanted event, or it has the same id while the receipt has no body to compare.
   */
  private enum Match {
    SAME,
    REPLACEMENT,
    SAME_ID
  }

  private record Found(SignedTotals statement, Side side, Hash leaf, Match match) {}

  /**
   * What the files say of the entry.
   *
   * @param exit {@link Exit#UNPROVED} if only entries that may be erased or expired leave it open
   */
  public record Verdict(Exit exit, String text) {}

  private final Path path;

  /** The entry of the receipt that was given with {@code --includes}. */
  private final Entry wanted;

  /** The names that its event has at headquarters. There are two if its site was renamed. */
  private final List<NamedEvent> names = new ArrayList<>();

  private final List<Found> found = new ArrayList<>();

  /** Verifies the receipt with the keys of the sites, or else with those of the cluster. */
  public Inclusion(Path path, Receipt receipt, Policy policy) {
    Receipts receipts = new Receipts(policy);
    Map<String, Entry> ofSites = receipts.ofSites(path.toString(), receipt);
    this.path = path;
    this.wanted =
        ofSites.values().stream()
            .findFirst()
            .orElseGet(() -> receipts.verify(path.toString(), receipt.toString(), false).entry());
    if (ofSites.isEmpty()) {
      names.add(NamedEvent.of(wanted, null));
    }
    ofSites.forEach((site, entry) -> names.add(NamedEvent.of(entry, site)));
  }

  void add(SignedTotals statement, Side side, Entry entry, EntryReader reader) {
    NamedEvent event = NamedEvent.of(entry, null);
    if (names.stream().noneMatch(one -> one.subject().equals(event.subject()))) {
      return;
    }
    // If the receipt is itself of a replacement, a correction is compared with it like any entry.
    boolean mayReplaceWanted = Correction.in(entry).isPresent() && Correction.in(wanted).isEmpty();
    if (mayReplaceWanted ? names.stream().anyMatch(event::is) : isSame(entry, reader)) {
      found.add(
          new Found(
              statement, side, entry.leaf(), mayReplaceWanted ? Match.REPLACEMENT : Match.SAME));
    } else if (!wanted.hasBody()) {
      found.add(new Found(statement, side, entry.leaf(), Match.SAME_ID));
    }
  }

  /** Whether an entry is the wanted one, a site's copy of it, or a repeat with the same values. */
  private boolean isSame(Entry entry, EntryReader reader) {
    Entry original = Originals.of(entry).orElse(entry);
    if (List.of(entry.leaf(), original.leaf()).contains(wanted.leaf())) {
      return true;
    }
    // The hash of the content may come from a fingerprint, which is only a node's word. So the
    // payloads, or the values that the view reads from them, must be equal too.
    return wanted.hasBody()
        && Sighting.contentOf(wanted) == Sighting.contentOf(original)
        && (Arrays.equals(wanted.payload(), entry.payload())
            || reader
                .read(wanted)
                .map(Reading::values)
                .equals(reader.read(entry).map(Reading::values)));
  }

  /** Call it after all files are verified. Superseded statements do not count. */
  public Verdict verdict(List<FileCheck.Result> all) {
    List<FileCheck.Result> files =
        all.stream().filter(one -> all.stream().noneMatch(one::yieldsTo)).toList();
    found.removeIf(
        one ->
            files.stream()
                .noneMatch(file -> file.identity().equals(FileCheck.identity(one.statement))));
    List<Hash> credited =
        found.stream().filter(one -> one.side == Side.CREDITED).map(Found::leaf).toList();
    Optional<String> billed = where(one -> one.match == Match.SAME && !credited.contains(one.leaf));
    // A file that lacks credits may hide one that undoes the entry. Absent billed entries matter
    // only if the entry was not found. A file that was fetched with its entries lacks only those
    // that are gone, which leaves the question unproved. One that was fetched without them fails
    // the check. That is worse, so min picks such a file first: false sorts before true.
    Optional<FileCheck.Result> lacking =
        files.stream()
            .filter(one -> one.lacksCredits() || (billed.isEmpty() && one.lacksEntries()))
            .min(Comparator.comparing(FileCheck.Result::listsEntries));
    Optional<String> denial = denial(credited, billed.isPresent());
    if (denial.isPresent()) {
      return verdict(Exit.FAILED, denial.get());
    }
    if (lacking.isPresent()) {
      return verdict(
          lacking.get().listsEntries() ? Exit.UNPROVED : Exit.FAILED,
          "cannot tell, because %s lacks some or all of its entries"
              .formatted(lacking.get().path()));
    }
    return billed
        .map(title -> verdict(Exit.OK, "billed in " + title))
        .orElseGet(() -> verdict(Exit.FAILED, "absent from the given files"));
  }

  /**
   * Returns what in the files speaks against the entry being billed, or empty if nothing does.
   *
   * <p>A replacement counts against it even if the entry itself seems billed, because the file with
   * the entry's credit may not be among those given. That holds for a credited replacement too: the
   * event was replaced and then corrected again. A credit of the entry itself counts only if no
   * equal repeat is still billed.
   *
   * @param credited the leaves of the matching entries that a file credits
   * @param isBilled whether a file bills the entry or an equal repeat, and none credits that one
   */
  private Optional<String> denial(List<Hash> credited, boolean isBilled) {
    Predicate<Found> billedReplacement =
        one -> one.match == Match.REPLACEMENT && !credited.contains(one.leaf);
    Predicate<Found> decisiveCredit =
        one ->
            one.side == Side.CREDITED
                && (one.match == Match.REPLACEMENT || (one.match == Match.SAME && !isBilled));
    Predicate<Found> onlyIdMatches = one -> one.match == Match.SAME_ID && !isBilled;
    return where(billedReplacement)
        .map(title -> "replaced by a correction, which is billed in " + title)
        .or(() -> where(decisiveCredit).map(title -> "credited in " + title))
        .or(
            () ->
                where(onlyIdMatches)
                    .map(title -> "cannot tell without the receipt's body; its id is in " + title));
  }

  private Verdict verdict(Exit exit, String text) {
    return new Verdict(exit, path + ": " + text);
  }

  /** The title of the first statement with a matching entry. */
  private Optional<String> where(Predicate<Found> test) {
    return found.stream().filter(test).findFirst().map(one -> one.statement.title());
  }
}
