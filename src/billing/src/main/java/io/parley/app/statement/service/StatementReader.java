package io.parley.app.statement.service;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.parley.app.statement.History;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.IdentitySet;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.service.Views;
import io.parley.merkle.Hash;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.EventLog;
import io.parley.node.state.WholeLog;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the entries of statements from the log and the archive. It may block. Thread-safe. */
public final class StatementReader implements History.Source {
  private static final int PAGE = 1024;

  /** A line, and the entry that holds it. */
  public record StoredLine(Line line, Entry entry) {}

  /**
   * Some lines, by key.
   *
   * @param removed the entries among them that were erased or have expired
   * @param next continues after them; empty at the end
   */
  public record Lines(List<StoredLine> items, int removed, OptionalLong next) {}

  /** The last 32 bits of each hash of the {@link IdentityBlock} at a version. */
  private record Hashes(long version, int[] endings) {
    Hashes(long version, IdentityBlock block) {
      this(version, Arrays.stream(block.hashes()).mapToInt(one -> (int) one).toArray());
    }
  }

  /**
   * Caches the hash endings of each statement, by {@link Summary.Place#hash}. They tell which
   * blocks are worth reading. That matters for a view without a time, which looks up every new row.
   */
  private final Cache<Hash, List<Hashes>> hashes =
      Caffeine.newBuilder().softValues().executor(Runnable::run).build();

  private final Catalog catalog;
  private final WholeLog log;
  private final Views views;

  StatementReader(Catalog catalog, Statements.Parts parts) {
    this.catalog = catalog;
    this.log = parts.log();
    this.views = parts.views();
  }

  /**
   * At most {@code limit} lines, and about a page's bytes.
   *
   * @param after the {@link Lines#next} of the page before, or 0
   */
  public Lines lines(Statement statement, long after, int limit) {
    List<StoredLine> lines = new ArrayList<>();
    int[] removed = {0};
    long[] bytes = {0};
    OptionalLong next =
        readLines(
            statement,
            after,
            entry -> {
              removed[0] += entry.hasBody() ? 0 : 1;
              bytes[0] += entry.hasBody() ? entry.header().size() : 0;
              line(statement, entry).ifPresent(lines::add);
              return lines.size() < limit && bytes[0] < EventLog.PAGE_BYTES;
            });
    return new Lines(lines, removed[0], next);
  }

  /** The lines that it has of these keys, in its own order. */
  List<StoredLine> lines(Statement statement, Set<String> keys) {
    return keys.stream()
        .flatMap(key -> line(statement, key).stream())
        .sorted(Comparator.comparingLong(one -> one.entry().version()))
        .toList();
  }

  /** Gives the lines after a version to an action, until it returns false. */
  void whileLines(Statement statement, long after, Predicate<StoredLine> action) {
    readLines(statement, after, entry -> line(statement, entry).map(action::test).orElse(true));
  }

  /** The entries that were erased or have expired go to {@code removed}. */
  void forEachLine(Statement statement, Consumer<Line> action, Consumer<Entry> removed) {
    readLines(
        statement,
        0,
        entry -> {
          if (!entry.hasBody()) {
            removed.accept(entry);
          }
          line(statement, entry).ifPresent(one -> action.accept(one.line()));
          return true;
        });
  }

  /**
   * Empty if the statement has no entry of the key, or its line was erased.
   *
   * @param key see {@link io.parley.app.statement.Tally#keyOf}
   */
  public Optional<StoredLine> line(Statement statement, String key) {
    return catalog.linesOf(statement, key).stream()
        .flatMap(ref -> catalog.entry(ref).stream())
        .flatMap(entry -> line(statement, entry).stream())
        .findFirst();
  }

  private static Optional<StoredLine> line(Statement statement, Entry entry) {
    return Line.in(entry, statement.summary()).map(line -> new StoredLine(line, entry));
  }

  /** The statement's first entry; empty if that has expired. */
  public Optional<Entry> opening(Statement statement) {
    return catalog.entry(statement.summary().place().opening());
  }

  /** The entry that has made the statement final; empty while it is provisional. */
  public Optional<Entry> seal(Statement statement) {
    return Optional.ofNullable(statement.seal()).flatMap(catalog::entry);
  }

  @Override
  public boolean isGoneUnlisted(EntryRef entry) {
    // A header that is cut gives an empty stream, and so counts as gone too.
    return headerOf(entry).allMatch(header -> header.header().identity() == null && isGone(header));
  }

  @Override
  public boolean hasBody(EntryRef entry) {
    return headerOf(entry).anyMatch(header -> !isGone(header));
  }

  private Stream<Entry> headerOf(EntryRef entry) {
    return log
        .index()
        .headers(EntryFilter.ALL, entry.origin(), entry.version() - 1, entry.version(), 1)
        .stream();
  }

  private boolean isGone(Entry header) {
    return (header.absence() != null && !header.isArchived()) || views.removals().mayCover(header);
  }

  @Override
  public long entriesOf(Statement statement, String key) {
    return line(statement, key).map(one -> one.line().entries()).orElse(0L);
  }

  @Override
  public List<IdentityBlock> identitiesAmong(Statement statement, IdentitySet candidates) {
    List<IdentityBlock> found = new ArrayList<>();
    if (candidates.size() > 0) {
      for (Hashes one :
          hashes.get(statement.summary().place().hash(), _ -> readHashes(statement))) {
        if (candidates.mayHaveAny(one.endings())) {
          forEachBlock(
              statement,
              one.version() - 1,
              one.version(),
              (version, block) -> found.add(block.among(candidates)));
        }
      }
    }
    found.removeIf(block -> block.hashes().length == 0);
    return found;
  }

  private List<Hashes> readHashes(Statement statement) {
    Summary.Place place = statement.summary().place();
    List<Hashes> all = new ArrayList<>();
    forEachBlock(
        statement,
        place.opening().version(),
        place.linesAfter(),
        (version, block) -> all.add(new Hashes(version, block)));
    return all;
  }

  private void forEachBlock(
      Statement statement, long after, long upTo, BiConsumer<Long, IdentityBlock> action) {
    read(
        statement,
        after,
        upTo,
        entry -> {
          Records.in(entry, Records.IDENTITIES, statement.summary(), IdentityBlock::parse)
              .ifPresent(block -> action.accept(entry.version(), block));
          return true;
        });
  }

  /** As {@link #read}, among the lines. The result is empty if none is left. */
  private OptionalLong readLines(Statement statement, long after, Predicate<Entry> action) {
    // The statement's stamp is that of its summary, and the lines end just before it.
    long end = statement.stamp().version() - 1;
    long reached =
        read(statement, Math.max(after, statement.summary().place().linesAfter()), end, action);
    return reached < end ? OptionalLong.of(reached) : OptionalLong.empty();
  }

  /** Gives entries to an action until it returns false, and returns the last version passed. */
  private long read(Statement statement, long after, long upTo, Predicate<Entry> action) {
    EntryFilter filter =
        EntryFilter.ALL.inStreams(
            List.of(new StreamPattern(StatementStreams.of(statement.heading().view()))));
    long at = after;
    while (at < upTo) {
      List<Entry> page =
          log.index()
              .search(filter, statement.stamp().origin(), at, upTo, PAGE, EventLog.PAGE_BYTES);
      if (page.isEmpty()) {
        break;
      }
      for (Entry entry : page) {
        at = entry.version();
        if (filter.matches(entry) && !action.test(whole(log.resolve(entry)))) {
          return at;
        }
      }
    }
    return upTo;
  }

  private static Entry whole(Entry entry) {
    Absence absence = entry.absence();
    if (absence != null && absence.cause() == Absence.Cause.LOST) {
      throw new ReplicationException(
          "Entry %s/%s of a statement has lost its body, and no peer has it. The statement cannot be read until that body is recovered, as from a backup"
              .formatted(entry.origin(), entry.sequence()));
    }
    return entry;
  }
}
