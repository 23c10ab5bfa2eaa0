package io.parley.cli.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.support.Terminal;
import io.parley.text.Utf8;
import java.io.ByteArrayOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies CSV to standard output as it arrives. A terminal gets it with its control characters
 * escaped. Thread-safe.
 */
final class CsvPrinter {
  /**
   * Ends the output of a broken transfer. A spreadsheet shows this text, and its unclosed quote
   * makes a strict parser fail.
   */
  private static final String BROKEN = "\r\n\"ERROR: the transfer broke off, so rows are missing";

  private final Terminal terminal;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private boolean begun;
  private boolean ended;

  CsvPrinter(Terminal terminal) {
    this.terminal = terminal;
  }

  synchronized void print(byte[] bytes) {
    if (ended) {
      return;
    }
    begun |= bytes.length > 0;
    if (terminal.interactive()) {
      for (byte next : bytes) {
        if (next == '\n') {
          printLine();
        } else {
          line.write(next);
        }
      }
    } else {
      terminal.out().writeBytes(bytes);
    }
    terminal.requireOutput();
  }

  private void printLine() {
    String text = Utf8.withoutBom(line.toString(UTF_8)).replaceFirst("\r\\z", "");
    line.reset();
    terminal
        .out()
        .println(
            Stream.of(text.split("\t", -1))
                .map(Terminal::escaped)
                .collect(Collectors.joining("\t")));
  }

  /** After a whole transfer. */
  synchronized void finish() {
    if (line.size() > 0) {
      printLine();
    }
  }

  /**
   * After a failed transfer. Standard output may be a file, which must not pass for a whole one.
   *
   * @return whether anything was printed
   */
  synchronized boolean abort() {
    ended = true;
    if (begun && !terminal.interactive()) {
      terminal.data(BROKEN);
    }
    return begun;
  }
}
