package io.parley.cli.view;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.DashedValue;
import io.parley.cli.support.Exit;
import io.parley.text.internal.DurationText;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the entries of a view. */
final class SelectionOptions {
  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Only events from this time on: 2026-01-31T12:00:00Z, a day or a time in the view's zone, or an age such as 7d.")
  @Nullable String from;

  @Option(names = "--to", paramLabel = "TIME", description = "Only events before this time.")
  @Nullable String to;

  @Option(names = "--key", paramLabel = "KEY", description = "Only entries with this key.")
  @Nullable String key;

  @Option(names = "--site", paramLabel = "NAME", description = "Only entries from this site.")
  @Nullable String site;

  @Option(
      names = "--field",
      paramLabel = "NAME=VALUE",
      description = "Only entries whose field has this value. Repeat it for other fields.")
  List<String> fields = new ArrayList<>();

  @Option(
      names = "--missing",
      paramLabel = "NAME",
      split = ",",
      description = "Only entries that lack these: key, site, or names of fields.")
  List<String> missing = new ArrayList<>();

  @Option(
      names = "--filter",
      paramLabel = "FORMULA",
      parameterConsumer = DashedValue.class,
      description =
          "Only entries for which this is true, such as \"item like 'MUG%%' and revenue < 0\".")
  @Nullable String filter;

  @Option(
      names = {"-q", "--text"},
      paramLabel = "WORDS",
      parameterConsumer = DashedValue.class,
      description =
          "Only entries whose texts have all these words, \"phrases\" and prefixes*, and no -word.")
  @Nullable String text;

  /** An age counts from now, so all pages must use the result of one call. */
  void addTo(Query query) {
    Instant now = Instant.now();
    query.add("from", time("--from", from, now));
    query.add("to", time("--to", to, now));
    query.add("key", key);
    query.add("site", site);
    for (String field : fields) {
      String[] parts = field.split("=", 2);
      if (parts.length < 2 || parts[0].isEmpty()) {
        throw CommandException.usage("--field: got \"%s\", want NAME=VALUE".formatted(field));
      }
      if (parts[1].isEmpty()) {
        throw CommandException.usage(
            "--field: got no value for %s; for entries without one, use --missing %s"
                .formatted(parts[0], parts[0]));
      }
      query.add("field." + parts[0], parts[1]);
    }
    query.addNames("missing", missing);
    query.add("filter", notBlank("--filter", filter));
    query.add("q", notBlank("--text", text));
  }

  private static @Nullable String notBlank(String option, @Nullable String value) {
    if (value != null && value.isBlank()) {
      throw CommandException.usage(option + ": got an empty value");
    }
    return value;
  }

  /**
   * Turns an age such as {@code 7d} into a time, and leaves a date or a time for the node to read.
   */
  private static @Nullable String time(String option, @Nullable String text, Instant now) {
    if (text == null) {
      return null;
    }
    try {
      // A negative age would be a time in the future.
      if (text.contains("-")) {
        throw new DateTimeException("not an age");
      }
      return DurationText.parse(text, DurationText.UNLIMITED).before(now).toString();
    } catch (DateTimeException e) {
      // Text with four digits may be a date. The node parses it, because it knows the view's zone.
      if (text.matches(".*[0-9]{4}.*")) {
        return text;
      }
      throw new CommandException(
          Exit.USAGE,
          "%s: got \"%s\", want %s"
              .formatted(
                  option,
                  text,
                  DurationText.want(e, "a form such as 2026-01-31T12:00:00Z, 2026-01-31 or 7d")),
          e);
    }
  }
}
