package io.parley.cli.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.ValueBytes;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Table;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints a checkpoint's values or differences, which the node streams as lines of JSON, while they
 * arrive. An instance prints one response.
 */
final class ValueTable {
  private static final int ROWS_AT_ONCE = 1000;

  private final Terminal terminal;
  private final boolean json;
  private final ProgressBar bar;
  private final Predicate<Fields> shown;
  private final Table table;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long rows;

  /**
   * The summary in the response's last line. It is null until then, and so if the response broke
   * off.
   */
  private @Nullable Fields end;

  /** The problem with which the node has ended the response early, if it has. */
  private @Nullable Fields error;

  ValueTable(
      Terminal terminal,
      boolean json,
      ProgressBar bar,
      Predicate<Fields> shown,
      String... valueHeadings) {
    this.terminal = terminal;
    this.json = json;
    this.bar = bar;
    this.shown = shown;
    this.table =
        new Table(
            Stream.concat(Stream.of("TYPE", "NAME", "KEY"), Stream.of(valueHeadings))
                .toArray(String[]::new));
  }

  /**
   * Returns the summary in the last line.
   *
   * @param transfer passes the response's bytes to its argument
   */
  Fields print(Consumer<Consumer<byte[]>> transfer) {
    try {
      transfer.accept(this::receive);
    } catch (CommandException e) {
      // The node closes the connection after a line that says why.
      if (error == null) {
        throw e;
      }
    } finally {
      flush();
    }
    if (end == null) {
      throw new CommandException(
          Exit.UNAVAILABLE,
          "the response has ended early%s. It is safe to run the command again"
              .formatted(error == null ? "" : " (" + error.text("detail") + ")"));
    }
    terminal.requireOutput();
    return end;
  }

  private void receive(byte[] bytes) {
    int from = 0;
    for (int at = 0; at < bytes.length; at++) {
      if (bytes[at] == '\n') {
        line.write(bytes, from, at - from);
        take(Fields.parse(line.toString(UTF_8)).orElseGet(Fields::of));
        line.reset();
        from = at + 1;
      }
    }
    line.write(bytes, from, bytes.length - from);
  }

  private void take(Fields fields) {
    if (fields.has("percent")) {
      bar.show(fields.number("percent"), () -> "");
    } else if (fields.has("error")) {
      error = fields.object("error");
    } else if (fields.has("end")) {
      end = fields.object("end");
      if (json) {
        terminal.json(fields.toString());
      }
    } else if (fields.has("type") && shown.test(fields)) {
      item(fields);
    }
  }

  private void item(Fields item) {
    if (json) {
      terminal.json(item.toString());
      return;
    }
    List<String> cells =
        new ArrayList<>(List.of(item.text("type"), item.text("name"), item.text("key")));
    for (String side : List.of("values", "before", "after")) {
      if (item.has(side)) {
        cells.add(
            item.objects(side).stream().map(ValueTable::text).collect(Collectors.joining(" | ")));
      }
    }
    if (item.has("skipped")) {
      cells.add("not reverted: " + item.text("detail"));
    }
    table.row(cells.toArray(String[]::new));
    if (++rows % ROWS_AT_ONCE == 0) {
      flush();
    }
  }

  private void flush() {
    if (rows > 0) {
      bar.close();
      table.flush(terminal);
    }
  }

  private static String text(Fields value) {
    String text = value.has("value") ? value.text("value") : "(member)";
    if (value.has("mediaType")) {
      byte[] bytes =
          value.has("base64")
              ? Base64.getDecoder().decode(value.text("base64"))
              : value.text("text").getBytes(UTF_8);
      text = bytes.length == 0 ? "(empty)" : new ValueBytes(bytes).summary();
    }
    return value.has("expires") ? text + " until " + Units.time(value.text("expires")) : text;
  }
}
