package io.parley.cli.log;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;

/**
 * What the cluster already has of a source. Its high-water mark says nothing about content, and is
 * unknown on a node that joined after a cut. Each batch therefore also writes a {@link Bookmark} to
 * a register, atomically.
 */
final class Resumption {
  private final Api api;
  private final String source;
  private final String prefix;
  private final String register;
  private final boolean checked;

  /** Unless {@code checked}, the register is neither read nor written. */
  Resumption(Api api, String stream, String source, boolean checked) {
    this.api = api;
    this.source = source;
    this.checked = checked;
    this.prefix = "append/" + stream + "/";
    this.register = prefix + Bookmark.sha256(source).substring(0, 32);
  }

  String source() {
    return source;
  }

  /** Where to continue. The hash is empty if the content is not checked. */
  Bookmark start() {
    // Read first, so that a batch that arrives in between is covered by the bookmark.
    Fields numbers = numbers();
    long highest = numbers.number("highest");
    if (!checked) {
      if (highest != numbers.number("highWater")) {
        throw new CommandException(
            Exit.REFUSED,
            "this node has gaps in the source \"%s\"; try later, or at another node"
                .formatted(source));
      }
      return new Bookmark(highest, "");
    }
    Bookmark stored = stored();
    if (highest > stored.entries()) {
      throw new CommandException(
          Exit.REFUSED,
          "the source \"%s\" has %s, but only %s can be compared with this input. Choose another --source, or skip them all with --unchecked"
              .formatted(source, Units.entries(highest), Units.number(stored.entries())));
    }
    return stored;
  }

  /**
   * Refuses an input that was read up to {@code start}, or to its end, and is not the one that was
   * appended.
   */
  void requireSame(Bookmark start, Bookmark read) {
    if (read.entries() < start.entries() || (checked && !read.equals(start))) {
      throw CommandException.usage(
          "the input does not begin with the %s already appended as source \"%s\": %s. Nothing was appended. To append all of it as new entries, choose another --source"
              .formatted(
                  Units.entries(start.entries()),
                  source,
                  read.entries() < start.entries()
                      ? "it is shorter"
                      : "a line, a key or --text differs"));
    }
  }

  /** Whether the batch that ends here was committed. */
  boolean has(Bookmark end) {
    return checked ? stored().equals(end) : numbers().number("highWater") >= end.entries();
  }

  /** The line of a batch that saves the bookmark; empty if none is kept. */
  String save(Bookmark end) {
    return checked
        ? Fields.of(
                "op",
                "put",
                "name",
                register,
                "json",
                Fields.of("source", source, "entries", end.entries(), "hash", end.hash()))
            + "\n"
        : "";
  }

  private Fields numbers() {
    return api.get("/sources/" + Api.encode(source));
  }

  private Bookmark stored() {
    try {
      return api.find("/registers/" + Api.encode(register))
          .map(value -> new Bookmark(value.number("entries"), value.text("hash")))
          .orElse(Bookmark.START);
    } catch (ApiException e) {
      if (!e.is("forbidden")) {
        throw e;
      }
      throw new CommandException(
          e.exit,
          "to recognise a changed file, the user needs the rights to read and write names under \"%s\". Grant them, or add --unchecked"
              .formatted(prefix),
          e);
    }
  }
}
