package io.parley.access;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The streams, and the names of counters, registers and maxima, that a caller may use. Rights
 * narrow roles and never widen them. Writing does not include reading. Each {@code require} method
 * throws a {@link ForbiddenException}.
 *
 * <p>A <b>statement stream</b> is one in which the nodes themselves record the statements or
 * notices of a view (see {@link StatementStreams}). No caller may append to it.
 *
 * @param readNames prefixes; the empty one matches every name
 * @param writeNames prefixes, likewise
 * @param statements lists the statement streams that a caller with restricted streams may read. A
 *     matching pattern is not enough for a statement stream, because the caller must also be able
 *     to read all streams of its view. The supplier may block, and throws if the views cannot be
 *     read
 */
public record Rights(
    List<StreamPattern> readStreams,
    List<StreamPattern> appendStreams,
    List<String> readNames,
    List<String> writeNames,
    Supplier<List<String>> statements) {
  private static final StreamPattern ANY = new StreamPattern("**");
  private static final Supplier<List<String>> NO_STATEMENTS = List::of;

  /** The rights of a caller whom only roles limit. */
  public static final Rights ALL = new Rights(List.of(ANY), List.of(ANY), List.of(""), List.of(""));

  /** Copies the lists. */
  public Rights {
    readStreams = List.copyOf(readStreams);
    appendStreams = List.copyOf(appendStreams);
    readNames = List.copyOf(readNames);
    writeNames = List.copyOf(writeNames);
  }

  /** Rights as they are stored, which include no statements unless they include all streams. */
  public Rights(
      List<StreamPattern> readStreams,
      List<StreamPattern> appendStreams,
      List<String> readNames,
      List<String> writeNames) {
    this(readStreams, appendStreams, readNames, writeNames, NO_STATEMENTS);
  }

  public Rights withStatements(Supplier<List<String>> streams) {
    return new Rights(readStreams, appendStreams, readNames, writeNames, streams);
  }

  /** Whether the patterns reach statement streams, so that the views decide what is readable. */
  public boolean dependsOnViews() {
    return !readsAllStreams()
        && readStreams.stream().anyMatch(one -> StatementStreams.overlaps(one.text()));
  }

  /** Narrows a request's filter to the streams for which {@link #mayReadStream} holds. */
  public EntryFilter narrow(EntryFilter requested) {
    EntryFilter filter = requested.inStreams(readStreams);
    if (!dependsOnViews()) {
      return filter;
    }
    List<StreamPattern> readable =
        statements.get().stream().filter(filter::matchesStream).map(StreamPattern::new).toList();
    return new EntryFilter(filter.streams(), filter.key(), filter.from(), filter.to(), readable);
  }

  /** Whether any stream or name is excluded from reading or writing. */
  public boolean isRestricted() {
    return !(readsEverything() && appendStreams.contains(ANY) && writeNames.contains(""));
  }

  /** Whether each pattern and prefix of the other rights lies within one of these. */
  public boolean covers(Rights other) {
    return !isRestricted()
        || (coversAll(readStreams, other.readStreams)
            && coversAll(appendStreams, other.appendStreams)
            && other.readNames.stream().allMatch(this::mayReadName)
            && other.writeNames.stream().allMatch(this::mayWriteName));
  }

  private static boolean coversAll(List<StreamPattern> wide, List<StreamPattern> narrow) {
    return wide.equals(narrow)
        || narrow.stream()
            .allMatch(
                one -> wide.stream().anyMatch(any -> Patterns.covers(any.text(), one.text())));
  }

  public boolean readsEverything() {
    return readsAllStreams() && readNames.contains("");
  }

  public boolean readsAllStreams() {
    return readStreams.contains(ANY);
  }

  public boolean mayReadStream(String stream) {
    return matches(readStreams, stream)
        && (!StatementStreams.includes(stream)
            || readsAllStreams()
            || statements.get().contains(stream));
  }

  public boolean mayAppend(String stream) {
    return matches(appendStreams, stream) && !StatementStreams.includes(stream);
  }

  public boolean mayReadName(String name) {
    return startsWithAny(readNames, name);
  }

  public boolean mayWriteName(String name) {
    return startsWithAny(writeNames, name);
  }

  public void requireReadStream(String stream) {
    require(matches(readStreams, stream), "stream", stream, "readStreams");
    if (!mayReadStream(stream)) {
      throw new ForbiddenException(
          "stream: got \"%s\", whose %s need the right to read all streams of their view"
              .formatted(stream, StatementStreams.contentOf(stream)));
    }
  }

  public void requireAppend(String stream) {
    requireUnreserved(stream);
    require(mayAppend(stream), "stream", stream, "appendStreams");
  }

  /** Refuses an append that no rights allow. */
  public static void requireUnreserved(String stream) {
    if (StatementStreams.includes(stream)) {
      throw new ForbiddenException(
          "stream: got \"%s\", want one that does not begin with \"%s\", which is reserved for %s"
              .formatted(
                  stream,
                  stream.substring(0, stream.indexOf('.') + 1),
                  StatementStreams.contentOf(stream)));
    }
  }

  public void requireReadName(String name) {
    require(mayReadName(name), "name", name, "readNames");
  }

  public void requireWriteName(String name) {
    require(mayWriteName(name), "name", name, "writeNames");
  }

  /** For data that may contain any stream or name, and cannot be filtered. */
  public void requireReadEverything(String what) {
    if (!readsEverything()) {
      throw new ForbiddenException(what + " needs the right to read all streams and names.");
    }
  }

  public void requireUnrestricted(String what) {
    if (isRestricted()) {
      throw new ForbiddenException(what + " needs unrestricted rights.");
    }
  }

  /** Sorted, disjoint prefixes that cover exactly the readable names that begin with this one. */
  public List<String> readablePrefixes(String prefix) {
    if (mayReadName(prefix)) {
      return List.of(prefix);
    }
    List<String> disjoint = new ArrayList<>();
    // Sorting puts a prefix before its extensions, so "a/" is kept and "a/b/" is then dropped.
    for (String readable : readNames.stream().sorted().toList()) {
      if (readable.startsWith(prefix) && !startsWithAny(disjoint, readable)) {
        disjoint.add(readable);
      }
    }
    return Collections.unmodifiableList(disjoint);
  }

  /** Refuses to restrict an administrator, who could create an unrestricted user. */
  public Rights checkedFor(Set<Role> roles) {
    if (isRestricted() && roles.contains(Role.ADMIN)) {
      throw new InvalidInputException(
          "rights: %s cannot be restricted, want another role or no rights (null in JSON)"
              .formatted(Role.ADMIN.label()));
    }
    return this;
  }

  private static void require(boolean allowed, String what, String got, String list) {
    if (!allowed) {
      throw new ForbiddenException(
          "%s: got \"%s\", want one that the caller's %s allow".formatted(what, got, list));
    }
  }

  private static boolean matches(List<StreamPattern> patterns, String stream) {
    for (StreamPattern pattern : patterns) {
      if (pattern.matches(stream)) {
        return true;
      }
    }
    return false;
  }

  private static boolean startsWithAny(List<String> prefixes, String name) {
    for (String prefix : prefixes) {
      if (name.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }
}
