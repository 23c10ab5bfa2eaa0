package io.parley.cli.log;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.Payloads;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.util.List;
import java.util.stream.Stream;

/** Prints one entry on each line. Columns widen as longer names arrive. */
final class EntryPrinter {
  private static final int MAX_PADDING = 32;

  private final Terminal terminal;
  private final boolean json;
  private final boolean raw;
  private int streamWidth = 1;
  private int keyWidth = 1;

  EntryPrinter(Terminal terminal, boolean json, boolean raw) {
    this.terminal = terminal;
    this.json = json;
    this.raw = raw;
  }

  void print(List<Fields> entries) {
    for (Fields entry : entries) {
      streamWidth = widened(streamWidth, entry.text("stream"));
      keyWidth = widened(keyWidth, entry.text("key"));
    }
    for (Fields entry : entries) {
      if (json) {
        terminal.json(entry.toString());
      } else if (raw) {
        Payloads.text(entry).ifPresent(terminal.interactive() ? terminal::print : terminal::data);
      } else if (terminal.interactive()) {
        terminal.print(row(entry));
      } else {
        terminal.data(Terminal.escaped(row(entry)));
      }
    }
  }

  private static int widened(int width, String text) {
    return Math.min(MAX_PADDING, Math.max(width, text.length()));
  }

  private String row(Fields entry) {
    return ("%s  %-" + streamWidth + "s  %-" + keyWidth + "s  %s")
        .formatted(
            Units.time(entry.text("timestamp")),
            entry.text("stream"),
            entry.has("key") ? entry.text("key") : "-",
            Payloads.withSite(entry, Payloads.withCorrection(entry, payload(entry))));
  }

  private static String payload(Fields entry) {
    return entry.object("correction").has("reason")
        ? Payloads.replacement(entry).orElse("")
        : Payloads.text(entry).orElseGet(() -> absence(entry));
  }

  private static String absence(Fields entry) {
    return "("
        + Stream.of("erased", "expired", "lost").filter(entry::has).findFirst().orElse("no body")
        + ")";
  }
}
