package io.parley.cli.statement;

import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import jakarta.json.JsonObject;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries that make up one statement, as far as they still exist: its opening, its lists
 * of billed identities, and its lines. {@link #check} compares them with the statement's summary,
 * which has their number and a hash of them all. An erased line keeps its digest, so that hash can
 * mostly still be checked.
 */
final class StoredStatement {
  final Statement statement;

  /** The statement's listings of the current event, which {@link ListedIdentities} puts here. */
  final List<IdentityBlock> identities = new ArrayList<>();

  /** Null if only its identities are needed. */
  private final @Nullable KeyedRows lines;

  private final Summary summary;

  /** Hashes the digests of the identity lists and lines that still have their bodies. */
  private final MessageDigest ofPresent = DigestUtils.getSha256Digest();

  /**
   * Hashes the same, and also each entry among the lines that has no body. It matches the summary
   * only if all of those were lines of this statement.
   */
  private final MessageDigest withGoneLines = DigestUtils.getSha256Digest();

  // These count the entries without a body before and after the start of the lines. Such an entry
  // need not be the statement's, because a user may have appended it in between.
  private long goneAmongIdentities;
  private long goneAmongLines;
  private boolean matchesWithGoneLines;
  private boolean openingDiffers;

  /** How many identities the statement lists as billed. */
  private long listed;

  /** How many keys still have a line. {@link #check} sets it. */
  private long keys;

  StoredStatement(Statement statement, @Nullable KeyedRows lines) {
    this.statement = statement;
    this.summary = statement.summary();
    this.lines = lines;
  }

  /** Reads the entries. Returns false if the opening or some lists of identities are gone. */
  boolean read(LoggedStatements source, Consumer<IdentityBlock> blocks) {
    boolean opened = source.forEachEntry(statement, item -> add(item.entry(), blocks));
    matchesWithGoneLines = matches(withGoneLines);
    // A gone entry before the lines was either a list of identities or a user's entry. The hash
    // here leaves all of them out, so if it matches the summary's, none was a list.
    return opened && (goneAmongIdentities == 0 || matchesWithGoneLines);
  }

  private void add(Entry entry, Consumer<IdentityBlock> blocks) {
    if (!entry.hasBody() && entry.version() <= summary.place().linesAfter()) {
      goneAmongIdentities++;
    } else if (!entry.hasBody()) {
      goneAmongLines++;
      withGoneLines.update(entry.digest().bytes());
    } else if (Records.isOwn(entry)
        && LoggedStatements.read(entry, json -> add(entry, json, blocks))) {
      ofPresent.update(entry.digest().bytes());
      withGoneLines.update(entry.digest().bytes());
    }
  }

  /** Returns whether the summary's hash covers the entry. */
  private boolean add(Entry entry, JsonObject json, Consumer<IdentityBlock> blocks) {
    Heading heading = summary.heading();
    if (EntryRef.of(entry).equals(summary.place().opening())) {
      openingDiffers = !Heading.parse(json).opening().build().equals(heading.opening().build());
      return false;
    }
    if (Records.is(json, Records.IDENTITIES, summary.id())) {
      IdentityBlock block = IdentityBlock.parse(json);
      listed += block.kind() == IdentityBlock.Kind.BILLED ? block.hashes().length : 0;
      blocks.accept(block);
      return true;
    }
    if (!Records.is(json, Records.LINE, summary.id())) {
      return false;
    }
    Line line = Line.parse(heading.definition(), json);
    if (lines != null) {
      lines.addLine(line, entry, json.entrySet().containsAll(heading.title().build().entrySet()));
    }
    return true;
  }

  /** How many entries with an identity it lists. */
  long listed() {
    return listed;
  }

  /** How many events with this identity it lists. */
  int listed(Key identity) {
    return IdentityBlock.find(identities, identity).size();
  }

  /** Whether it lists a row with a body, or an equal copy of it. Only identities are listed. */
  boolean lists(ViewRow row) {
    Key identity = row.identity();
    return identity != null
        && IdentityBlock.find(identities, identity).stream()
            .map(IdentityBlock.Listed::sighting)
            .anyMatch(one -> one == null || one.isSameAppend(row.sighting()));
  }

  private boolean matches(MessageDigest digest) {
    return Hash.of(digest.digest()).equals(summary.place().hash());
  }

  /**
   * Returns how many of its lines were erased or have expired. That is at most the number of keys
   * without a line, because other gone entries may be users'. Call it after {@link #check}.
   */
  long goneLines() {
    return Math.max(0, Math.min(goneAmongLines, summary.figures().keys() - keys));
  }

  /** Compares the entries with what the summary says of them. */
  void check(Findings findings) {
    if (openingDiffers) {
      findings.differs(
          "its opening and its summary differ in the view, period, number or definition");
    }
    keys = Objects.requireNonNull(lines).countKeys(findings.reserve());
    long gone = goneLines();
    if (keys + gone != summary.figures().keys()) {
      findings.differs(
          "the summary says %s keys, but the statement has %s lines"
              .formatted(summary.figures().keys(), keys + gone));
    }
    if (gone > 0) {
      findings.unchecked("%s of its lines are gone and could not be checked".formatted(gone));
    }
    // The summary's hash covers only the statement's own entries. It can be recomputed if none of
    // the gone entries among the lines was a line, or if all were. With a mixture, nothing tells
    // which digests to include.
    if (gone > 0 && gone < goneAmongLines) {
      findings.unchecked(
          "its hash could not be checked, because other entries among its lines are gone too");
    } else if (gone > 0 ? !matchesWithGoneLines : !matches(ofPresent)) {
      findings.differs("the summary's hash does not match the statement's entries");
    }
  }
}
