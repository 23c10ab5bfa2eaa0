package io.parley.cli.statement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.support.Units;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.statement.Heading;
import io.parley.statement.IdentitySet;
import io.parley.statement.Line;
import io.parley.statement.Tally;
import io.parley.tlog.VerificationException;
import io.parley.view.EntryReader;
import io.parley.view.Measure;
import io.parley.view.Reading;
import io.parley.view.index.ViewRow;
import io.parley.view.rows.Key;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Adds up the entries in a customer's file, one receipt at a time. */
final class EntryCheck {
  private final Heading heading;
  private final Line line;
  private final Receipts receipts;
  private final EntryReader reader;
  private final Tally tally;
  private final IdentitySet places = new IdentitySet();
  private final IdentitySet identities = new IdentitySet();
  private long count;

  EntryCheck(SignedLine signed, Receipts receipts) {
    this.heading = signed.heading();
    this.line = signed.line();
    this.receipts = receipts;
    this.reader = new EntryReader(heading.definition());
    this.tally = new Tally(heading.definition(), null, 1);
  }

  void add(String receipt) {
    String member = "entryReceipts[" + count + "]";
    Entry entry = receipts.verify(member, receipt).entry();
    String place = entry.origin() + "/" + entry.sequence();
    try {
      ViewRow row = ViewRow.of(heading.definition(), entry, read(entry));
      requireNew(
          places, new Key(Hash.sha256(place.getBytes(UTF_8)).bytes()), "is in the file twice");
      Key identity = row.identity();
      if (identity != null) {
        requireNew(
            identities,
            heading.rules() == Heading.FIRST_RULES ? identity : eventOf(identity, row),
            "has the identity of another entry in the file");
      }
      tally.add(row);
    } catch (VerificationException e) {
      throw new VerificationException("%s: entry %s %s".formatted(member, place, e.getMessage()));
    }
    if (++count > line.entries()) {
      throw new VerificationException(
          "entryReceipts: the file has more than the %s of the signed line"
              .formatted(Units.entries(line.entries())));
    }
  }

  /** An id that was reused is in the file once for each event. */
  private static Key eventOf(Key identity, ViewRow row) {
    return new Key(
        Hash.sha256(
                identity.bytes(),
                ByteBuffer.allocate(Long.BYTES).putLong(row.sighting().event()).array())
            .bytes());
  }

  private Reading read(Entry entry) {
    if (!heading.definition().filter().matchesStream(entry.stream())) {
      throw new VerificationException(
          "is in the stream %s, which the view does not read".formatted(entry.stream()));
    }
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

  private static void requireNew(IdentitySet seen, Key key, String otherwise) {
    StatementFile.require(!seen.has(key), otherwise);
    seen.add(key);
  }

  /** Compares the sums with the line, and says how far that went. */
  String finish() {
    if (count < line.entries()) {
      return "no: the file lacks %s of the %s, so the totals were not added up again"
          .formatted(Units.number(line.entries() - count), Units.entries(line.entries()));
    }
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
    return "yes: the file has all %s, and they give these values".formatted(Units.entries(count))
        + (skipped.isEmpty()
            ? ""
            : ", except that %s cannot be checked: a supplement counts only new values"
                .formatted(String.join(", ", skipped)));
  }
}
