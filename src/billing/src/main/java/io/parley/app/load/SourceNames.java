package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Names the source of a file whose rows have no ids. A row's identity is that name and its number.
 * After a restore from a backup, this cluster may have forgotten a load whose rows headquarters or
 * a sink still has. Loading the file again must then give the rows their old identities, or they
 * would count twice there. So the name comes from the content, and these rules must never change.
 *
 * <p>A file may grow, so its name is a hash of its first row alone. If another file has that name,
 * the rows up to their first difference decide. A first row without a date or time is often equal
 * by chance, so the file's name then counts too.
 */
record SourceNames(Target target, Bookmarks bookmarks, String stream, Input input) {
  /** Finds a date, a time of day, or ten digits such as the seconds since 1970. */
  private static final Pattern DATED =
      Pattern.compile("\\d[-./]\\d\\d?[-./]\\d|\\d:\\d\\d|\\d{10}");

  private static final int HASH_CHARS = 16;

  /**
   * Returns a name that no other file has. {@code compared} has the ids of the sources that the
   * file is known not to continue.
   */
  String unused(Set<String> compared) throws IOException {
    String source = first();
    while (true) {
      boolean used = hasEntries(source);
      Stored holder = bookmarks.read(Bookmarks.id(source)).orElse(null);
      // Entries without a bookmark are probably this file's, and Resumption refuses it.
      if (holder == null && !(used && input.options().has(Option.NEW_FILE))) {
        return source;
      }
      if (holder != null && !compared.contains(Bookmarks.id(source))) {
        throw Resumption.raced();
      }
      // Another file has the name. The next one to try also hashes this file's lines up to where
      // the other's marks show a difference, so it stays the same when this file grows.
      Bookmark other = holder == null ? Bookmark.START : holder.bookmark();
      source = name(source + Bookmark.readWhile(input, other::mayInclude).hash());
    }
  }

  /**
   * Returns the source for {@code --unchecked}. An alias with entries of its own is the source.
   * Otherwise this looks for the source under which a checked load has begun the file, and falls
   * back on the alias. A user who may not read registers (403) is served from the entries alone.
   */
  String unchecked(String alias) throws IOException {
    if (hasEntries(alias)) {
      return alias;
    }
    String first = first();
    Supplier<String> byRegisters =
        () ->
            bookmarks.read(Bookmarks.id(first)).isPresent() || !hasEntries(first)
                ? bookmarks.resolve(alias)
                : first;
    return Target.Failure.ignoring(Set.of(403), byRegisters)
        .orElseGet(() -> hasEntries(first) ? first : alias);
  }

  boolean hasEntries(String source) {
    return JsonText.number(target.source(source), "highest") > 0;
  }

  /** Whether the file would get another source if it were renamed. */
  boolean dependsOnFileName() throws IOException {
    return firstRow().filter(row -> !row.isEmpty() && !DATED.matcher(row).find()).isPresent();
  }

  /** Returns the name that the file gets unless another file has it. */
  private String first() throws IOException {
    return name(
        firstRow()
            .map(row -> DATED.matcher(row).find() ? row : input.fileName() + "\n" + row)
            .orElse(""));
  }

  /** It is absent if the row is bad. The load then reports that, and stores nothing. */
  private Optional<String> firstRow() throws IOException {
    input.rewind();
    try {
      Line line = input.next();
      return Optional.of(line == null ? "" : line.hashed());
    } catch (BadLineException e) {
      return Optional.empty();
    }
  }

  private String name(String content) {
    return stream + ":#" + Bookmark.sha256(content).substring(0, HASH_CHARS);
  }
}
