package io.parley.cli.log;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;

/** A line of the input cannot become an entry. */
final class BadLineException extends CommandException {
  BadLineException(long line, String reason) {
    super(Exit.USAGE, "line " + line + ": " + reason);
  }
}
