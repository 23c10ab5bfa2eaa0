package io.parley.cli.statement;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.tlog.VerificationException;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Finds the statements of one view in the signed logs, from their openings, summaries and seals,
 * and orders them as a {@link Chain}. Their lines and lists are read on demand.
 */
final class LoggedStatements {
  private final Map<Origin, SignedLog> logs;
  private final String view;
  private final List<StreamPattern> stream;

  /** The sequence number of each opening, from which its statement's entries are read. */
  private final Map<EntryRef, Long> openings = new HashMap<>();

  /** The first seal that was found for each statement's id. */
  private final Map<String, EntryRef> seals = new HashMap<>();

  /** All statements as their summaries give them, before {@link #completed} adds their seals. */
  private final List<Statement> unsealed = new ArrayList<>();

  private final Chain chain;
  private final StatementReads reads;
  private boolean hasGaps;

  /** Reads the view's stream of statements in every log. */
  LoggedStatements(Map<Origin, SignedLog> logs, String view) {
    this.logs = logs;
    this.view = view;
    this.stream = List.of(new StreamPattern(StatementStreams.of(view)));
    for (SignedLog log : logs.values()) {
      long cut = log.read(stream, 0, log.size(), this::note);
      hasGaps |= cut > 0;
    }
    this.chain = Chain.of(unsealed.stream().map(this::completed).toList());
    this.reads = new StatementReads(chain);
  }

  private void note(SignedLog.Item item) {
    Entry entry = item.entry();
    hasGaps |= item.gap() != null;
    if (!Records.isOwn(entry)) {
      return;
    }
    JsonObject json = read(entry, same -> same);
    switch (json.getString("type", "")) {
      case Records.OPENING -> openings.put(EntryRef.of(entry), entry.sequence());
      case Records.SEAL -> seals.putIfAbsent(json.getString("statement", ""), EntryRef.of(entry));
      case Records.SUMMARY -> {
        Summary summary = read(entry, Summary::parse);
        if (summary.heading().view().equals(view)) {
          unsealed.add(new Statement(summary, entry.stamp(), entry.sequence(), null, true));
        }
      }
      default -> {}
    }
  }

  /**
   * Adds a statement's seal, and whether it is intact. The chain prefers sealed statements anyway,
   * so only an unsealed one has its roots compared with the logs here.
   */
  private Statement completed(Statement one) {
    EntryRef seal = seals.get(one.id());
    boolean intact =
        one.summary().place().opening().origin().equals(one.stamp().origin())
            && (seal != null || one.summary().logs().stream().noneMatch(this::contradicts));
    return new Statement(one.summary(), one.stamp(), one.sequence(), seal, intact);
  }

  /** Whether a signed log begins with other entries than a statement says. */
  boolean contradicts(Summary.Log read) {
    SignedLog log = logs.get(read.origin());
    return log != null
        && read.size() <= log.size()
        && log.rootAt(read.size()).filter(root -> !root.equals(read.root())).isPresent();
  }

  static <T> T read(Entry entry, Function<JsonObject, T> form) {
    try {
      return Records.read(entry.payload(), form);
    } catch (IllegalArgumentException e) {
      throw new VerificationException(
          "entry %s/%s is signed but invalid: %s"
              .formatted(entry.origin(), entry.sequence(), e.getMessage()));
    }
  }

  Chain chain() {
    return chain;
  }

  StatementReads reads() {
    return reads;
  }

  /** Whether entries of statements may be among those that the source does not have. */
  boolean hasGaps() {
    return hasGaps;
  }

  /** Whether the first statements are gone, and with them the identities that they have billed. */
  boolean lacksFirst() {
    return !chain.all().isEmpty() && chain.all().get(0).summary().previous() != null;
  }

  /**
   * Reads from the opening until before the summary. Returns false if the opening is gone, which
   * includes a cut that has passed it since the constructor ran.
   */
  boolean forEachEntry(Statement statement, Consumer<SignedLog.Item> action) {
    EntryRef opening = statement.summary().place().opening();
    Long from = openings.get(opening);
    return from != null
        && Objects.requireNonNull(logs.get(opening.origin()))
                .read(stream, from, statement.sequence(), action)
            <= from;
  }
}
