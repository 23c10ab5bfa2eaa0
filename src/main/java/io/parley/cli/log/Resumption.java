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
  /** What is kept of the input. */
  enum Kind {
    /** Nothing: the register is neither read nor written. */
    UNCHECKED,
    /** Enough to compare it with the next input that names this source. */
    NAMED,
    /** Enough to recognise it by its content. */
    FILE,
    /** The same, for a file whose fingerprint is not saved yet. */
    UNLISTED_FILE
  }

  private final Api api;
  private final Bookmarks bookmarks;
  private final String stream;
  private final String source;
  private Kind kind;

  Resumption(Api api, Bookmarks bookmarks, String stream, String source, Kind kind) {
    this.stream = stream;
    this.api = api;
    this.bookmarks = bookmarks;
    this.source = source;
    this.kind = kind;
  }

  /** The source's sequence numbers that the node has, without another user's in other streams. */
  static Fields numbers(Api api, String stream, String source) {
    String path = "/sources/" + Api.encode(source);
    try {
      return api.get(path + "?stream=" + Api.encode(stream));
    } catch (ApiException e) {
      if (!e.is("invalid-request")) {
        throw e;
      }
      // An older node refuses the parameter.
      return api.get(path);
    }
  }

  String source() {
    return source;
  }

  /** Where to continue. The hash is empty if the content is not checked. */
  Bookmark start() {
    // Read first, so that a batch that arrives in between is covered by the bookmark.
    Fields numbers = numbers(api, stream, source);
    long highest = numbers.number("highest");
    if (kind == Kind.UNCHECKED) {
      if (highest != numbers.number("highWater")) {
        throw new CommandException(
            Exit.REFUSED,
            "this node has gaps in the source \"%s\"; try later, or at another node"
                .formatted(source));
      }
      return Bookmark.at(highest);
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
    if (read.lines() < start.lines()
        || (kind != Kind.UNCHECKED && !read.hash().equals(start.hash()))) {
      throw CommandException.usage(
          "the input does not begin with the %s already appended as source \"%s\": %s. Nothing was appended. To append all of it as new entries, choose another --source"
              .formatted(
                  Units.entries(start.lines()),
                  source,
                  read.lines() < start.lines()
                      ? "it is shorter"
                      : "a line, a key or an option such as --text or --id-field differs"));
    }
  }

  /** Whether the batch that ends here was committed. */
  boolean has(Bookmark end) {
    return kind == Kind.UNCHECKED
        ? numbers(api, stream, source).number("highWater") >= end.entries()
        : stored().hash().equals(end.hash());
  }

  /** The lines of a batch that save the bookmark; empty if none is kept. */
  String save(Bookmark end) {
    return switch (kind) {
      case UNCHECKED -> "";
      case NAMED -> bookmarks.save(source, end, false);
      case FILE -> bookmarks.save(source, end, true);
      case UNLISTED_FILE -> bookmarks.save(source, end, true) + bookmarks.index(source, end);
    };
  }

  /** Notes that the lines of {@link #save} were committed. */
  void saved() {
    kind = kind == Kind.UNLISTED_FILE ? Kind.FILE : kind;
  }

  private Bookmark stored() {
    return bookmarks
        .read(Bookmarks.id(source))
        .map(Bookmarks.Stored::bookmark)
        .orElse(Bookmark.START);
  }
}
