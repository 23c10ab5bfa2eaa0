package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.node.error.PreconditionFailedException;
import io.parley.replica.RegisterCell;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a register or an element must be for a write to happen; checked only against this node's
 * replica (RFC 9110, section 13).
 *
 * @param match the present value must be one of these; empty: not checked
 * @param noneMatch the present value must be none of these; empty: not checked
 */
public record Precondition(Optional<Stamps> match, Optional<Stamps> noneMatch) {
  /** No precondition. */
  public static final Precondition NONE = new Precondition(Optional.empty(), Optional.empty());

  /**
   * Stamps of writes.
   *
   * @param any every stamp there is
   */
  public record Stamps(boolean any, Set<String> named) {
    /** Copies the set. */
    public Stamps {
      named = Set.copyOf(named);
    }

    /** Every stamp there is. */
    public static Stamps all() {
      return new Stamps(true, Set.of());
    }

    /** One stamp, or every stamp for a star. */
    public static Stamps of(String text) {
      return text.equals("*") ? all() : new Stamps(false, Set.of(text));
    }

    /** Whether it is one of these. */
    public boolean have(String stamp) {
      return any || named.contains(stamp);
    }
  }

  /** The stamp of a write: who wrote it and its version there. Unique among all writes. */
  public static String stamp(RegisterCell cell) {
    return stamp(cell.origin(), cell.version());
  }

  /** The stamp of the write with this version at its origin. */
  public static String stamp(Origin origin, long version) {
    return origin + ":" + version;
  }

  /** A text that is the same for equal preconditions, in every process. */
  public String text() {
    return text(match) + "\n" + text(noneMatch);
  }

  private static String text(Optional<Stamps> stamps) {
    return stamps.map(some -> some.any() ? "*" : new TreeSet<>(some.named()).toString()).orElse("");
  }

  void check(String name, Optional<RegisterCell> stored) {
    check(
        "register \"" + name + '"',
        "stamp",
        stored.filter(c -> !c.deleted()).map(Precondition::stamp));
  }

  /**
   * @param name names the item in a message
   * @param tag what the item's entity tag is called
   */
  void check(String name, String tag, Optional<String> present) {
    String has =
        present
            .map(s -> "exists at this node with " + tag + " " + s)
            .orElse("does not exist at this node");
    if (match.isPresent() && present.filter(match.get()::have).isEmpty()) {
      throw failed(
          name, has, match.get().any() ? "it to exist" : "a " + tag + " of " + match.get().named());
    }
    if (noneMatch.isPresent() && present.filter(noneMatch.get()::have).isPresent()) {
      throw failed(
          name,
          has,
          noneMatch.get().any()
              ? "it not to exist"
              : "no " + tag + " of " + noneMatch.get().named());
    }
  }

  private static PreconditionFailedException failed(String name, String has, String want) {
    return new PreconditionFailedException(name + ": " + has + ", want " + want);
  }
}
