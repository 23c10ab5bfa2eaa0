package io.parley.access;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.StreamPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The streams, and the names of counters, registers and maxima, that a caller may use. Rights
 * narrow roles and never widen them. Writing does not include reading. Each {@code require} method
 * throws a {@link ForbiddenException}.
 *
 * @param readNames prefixes; the empty one matches every name
 * @param writeNames prefixes, likewise
 */
public record Rights(
    List<StreamPattern> readStreams,
    List<StreamPattern> appendStreams,
    List<String> readNames,
    List<String> writeNames) {
  private static final StreamPattern ANY = new StreamPattern("**");

  /** The rights of a caller whom only roles limit. */
  public static final Rights ALL = new Rights(List.of(ANY), List.of(ANY), List.of(""), List.of(""));

  /** Copies the lists. */
  public Rights {
    readStreams = List.copyOf(readStreams);
    appendStreams = List.copyOf(appendStreams);
    readNames = List.copyOf(readNames);
    writeNames = List.copyOf(writeNames);
  }

  /** Whether any stream or name is excluded from reading or writing. */
  public boolean isRestricted() {
    return !(readsEverything() && appendStreams.contains(ANY) && writeNames.contains(""));
  }

  public boolean readsEverything() {
    return readsAllStreams() && readNames.contains("");
  }

  public boolean readsAllStreams() {
    return readStreams.contains(ANY);
  }

  public boolean mayReadStream(String stream) {
    return matches(readStreams, stream);
  }

  public boolean mayAppend(String stream) {
    return matches(appendStreams, stream);
  }

  public boolean mayReadName(String name) {
    return startsWithAny(readNames, name);
  }

  public boolean mayWriteName(String name) {
    return startsWithAny(writeNames, name);
  }

  public void requireReadStream(String stream) {
    require(mayReadStream(stream), "stream", stream, "readStreams");
  }

  public void requireAppend(String stream) {
    require(mayAppend(stream), "stream", stream, "appendStreams");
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
    for (String readable : readNames.stream().sorted().toList()) {
      if (readable.startsWith(prefix) && !startsWithAny(disjoint, readable)) {
        disjoint.add(readable);
      }
    }
    return disjoint;
  }

  /** Refuses to restrict an administrator, who could create an unrestricted user. */
  Rights checkedFor(Set<Role> roles) {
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
