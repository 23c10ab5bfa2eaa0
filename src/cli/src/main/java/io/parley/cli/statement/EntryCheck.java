package io.parley.cli.statement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentitySet;
import io.parley.app.statement.Line;
import io.parley.app.statement.Tally;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Measure;
import io.parley.app.view.Reading;
import io.parley.app.view.index.Sums;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.cli.signer.Shares;
import io.parley.cli.signer.Signer;
import io.parley.cli.signer.SignerCounts;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.support.Units;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.tlog.VerificationException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the entries in a customer's file against its {@link SignedLine}, one receipt at a time.
 * Each entry must be signed, belong to the line's key and period, and count once. If the file has
 * all of them, {@link #finish} adds them up again and compares the sums with the line.
 */
final class EntryCheck implements StatementFile.Lists {
  private final SignedLine signed;
  private final Heading heading;
  private final Line line;
  private final Receipts receipts;
  private final EntryReader reader;
  private final Tally tally;
  private final SiteProofs proofs;
  private final SignerCounts billedBy;
  private final SignerCounts creditedBy;
  private final List<Inclusion> sought;
  private final CreditSigners causes = new CreditSigners();

  /** Hashes of the origin and sequence of each entry so far, to refuse one that is listed twice. */
  private final IdentitySet places = new IdentitySet();

  private final Map<Side, DistinctEvents> events = new EnumMap<>(Side.class);
  private final Map<Side, Long> counts = new EnumMap<>(Side.class);

  EntryCheck(SignedLine signed, Receipts receipts, SiteProofs proofs, List<Inclusion> sought) {
    this.sought = sought;
    this.signed = signed;
    this.heading = signed.heading();
    this.line = signed.line();
    this.receipts = receipts;
    this.reader = new EntryReader(heading.definition());
    // All entries have the line's key, so the tally needs room for only one.
    this.tally = new Tally(heading.definition(), null, 1);
    this.proofs = proofs;
    this.billedBy = Side.BILLED.signers(line.entries());
    this.creditedBy = Side.CREDITED.signers(line.credited());
  }

  @Override
  public void addCorrection(String receipt) {
    causes.addReceipt(receipt, receipts);
  }

  @Override
  public void add(Side side, String receipt) {
    String member = side.receipts + "[" + count(side) + "]";
    Entry entry = receipts.verify(member, receipt).entry();
    String place = entry.origin() + "/" + entry.sequence();
    try {
      ViewRow row = ViewRow.of(heading.definition(), entry, read(entry));
      Key mark = new Key(Hash.sha256(place.getBytes(UTF_8)).bytes());
      StatementFile.require(!places.has(mark), "is in the file twice");
      places.add(mark);
      events.computeIfAbsent(side, first -> new DistinctEvents(heading.rules())).add(entry, row);
      Signer signer = proofs.signerOf(entry);
      causes.add(side, entry, signer);
      sought.forEach(one -> one.add(signed.totals(), side, entry, reader));
      Optional<String> fault = (side == Side.BILLED ? billedBy : creditedBy).add(signer);
      if (fault.isPresent()) {
        throw new VerificationException(fault.get());
      }
      if (side == Side.BILLED) {
        tally.add(row);
      } else {
        tally.credit(row);
      }
    } catch (VerificationException e) {
      throw new VerificationException("%s: entry %s %s".formatted(member, place, e.getMessage()));
    }
    if (counts.merge(side, 1L, Long::sum) > side.count(line)) {
      throw new VerificationException(
          "%s: the file has more than the %s of the signed line"
              .formatted(side.receipts, side.text(side.count(line))));
    }
  }

  private long count(Side side) {
    return counts.getOrDefault(side, 0L);
  }

  /** Reads an entry as the view does, and fails unless it belongs to this line. */
  private Reading read(Entry entry) {
    if (!heading.definition().filter().matchesStream(entry.stream())) {
      throw new VerificationException(
          "is in the stream %s, which the view does not read".formatted(entry.stream()));
    }
    StatementFile.require(
        EntryReader.event(entry).isPresent(), "is a void, which has no values of its own");
    Reading reading =
        reader
            .read(entry)
            .orElseThrow(() -> new VerificationException("does not meet the view's conditions"));
    if (reading.rejection() != null) {
      throw new VerificationException("cannot be read by the view: " + reading.rejection());
    }
    if (!Objects.equals(reading.key(), line.key())) {
      throw new VerificationException(
          "has the key %s, but the line's is %s"
              .formatted(Values.quoted(reading.key()), Values.quoted(line.key())));
    }
    if (!heading.period().has(reading.time())) {
      throw new VerificationException("does not lie in the period " + heading.period().name());
    }
    return reading;
  }

  /** Compares the sums with the line, and says how far that went. */
  String finish() {
    String absent =
        Stream.of(Side.values())
            .filter(side -> count(side) < side.count(line))
            .map(
                side ->
                    "%s of the %s"
                        .formatted(
                            Units.number(side.count(line) - count(side)),
                            side.text(side.count(line))))
            .collect(Collectors.joining(" and "));
    if (!absent.isEmpty()) {
      return "no: the file lacks %s, so the totals were not added up again".formatted(absent);
    }
    // With 0, the tally always computes unique values. Those of a supplement are skipped below.
    Line found =
        tally
            .lines(key -> 0)
            .findFirst()
            .orElseThrow(() -> new VerificationException("the signed line has no entries"));
    List<Measure> measures = heading.definition().values();
    List<String> skipped = new ArrayList<>();
    for (int i = 0; i < measures.size(); i++) {
      String name = measures.get(i).name();
      if (heading.number() > 1 && measures.get(i).kind() == Measure.Kind.UNIQUE) {
        skipped.add(name);
      } else if (!Objects.equals(found.values().get(i), line.values().get(i))) {
        throw new VerificationException(
            "values.%s: the entries add up to %s, but the signed line says %s"
                .formatted(
                    name,
                    Values.quoted(found.values().get(i)),
                    Values.quoted(line.values().get(i))));
      }
    }
    compareParts();
    // With the keys of sites, the line's division of the totals among the sites is checked too.
    if (proofs.hasKeys() && line.detail() != Line.Detail.NONE) {
      Shares.compare(measures, line.groups(), found.groups());
      Shares.compare(measures, line.credits(), found.credits());
    }
    return (line.entries() + line.credited() == 1
            ? "yes: the file has the %s, and it gives these values".formatted(Side.contents(line))
            : "yes: the file has %s %s, and they give these values"
                .formatted(line.entries() == 1 ? "the" : "all", Side.contents(line)))
        + (skipped.isEmpty()
            ? ""
            : ", except that %s cannot be checked: a supplement counts only new values"
                .formatted(String.join(", ", skipped)));
  }

  /**
   * Fails if a required signature is not proved, unless the only reason is that entries are absent
   * from the file's lists. A lawful erasure causes that, so it is only a doubt, which is returned.
   */
  Optional<String> requireSignatures(StatementFile file) {
    List<SignerCounts> both = List.of(billedBy, creditedBy);
    List<String> unsigned = both.stream().flatMap(one -> one.unsigned().stream()).toList();
    if (!proofs.areRequired() || unsigned.isEmpty()) {
      return Optional.empty();
    }
    String lack = "a site's signature is required, but the line has " + String.join("; ", unsigned);
    StatementFile.require(both.stream().allMatch(SignerCounts::arePresentOnesSigned), lack);
    StatementFile.require(file.listsEntries(), lack + "; fetch the file with --entries");
    return Optional.of(lack);
  }

  /** Says who has signed the entries. */
  List<String> signers() {
    return proofs.hasKeys() || billedBy.lacksKeys() || creditedBy.lacksKeys()
        ? Stream.of(billedBy, creditedBy, causes.count(line.credited()))
            .flatMap(one -> one.phrases().stream())
            .toList()
        : List.of();
  }

  /** Checks the billed and the credited part of each value, because the report shows both. */
  private void compareParts() {
    List<Measure> measures = heading.definition().values();
    Sums billed = new Sums(measures);
    Sums credited = new Sums(measures);
    tally.addTo(billed, credited);
    for (Side side : Side.values()) {
      for (int i = 0; i < measures.size(); i++) {
        String got = (side == Side.BILLED ? billed : credited).text(i);
        if (signed.hasParts(i) && !Objects.equals(got, signed.partOf(i, side))) {
          throw new VerificationException(
              "%s: they give %s for %s, but the signed line says %s"
                  .formatted(
                      side.receipts,
                      Values.quoted(got),
                      measures.get(i).name(),
                      Values.quoted(signed.partOf(i, side))));
        }
      }
    }
  }
}
