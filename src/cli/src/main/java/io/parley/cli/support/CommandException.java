package io.parley.cli.support;

import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An expected failure, which the user sees as one line. */
public class CommandException extends RuntimeException {
  public final Exit exit;

  public CommandException(Exit exit, String message) {
    this(exit, message, null);
  }

  public CommandException(Exit exit, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.exit = exit;
  }

  /** The lines that follow the message. */
  public List<String> details() {
    return List.of();
  }

  public static CommandException usage(String message) {
    return new CommandException(Exit.USAGE, message);
  }

  /** Fails with a usage error if the arguments are wrong. */
  public static void refuse(boolean wrong, String message) {
    if (wrong) {
      throw usage(message);
    }
  }

  /** A file of the user's cannot be read, parsed or written. */
  public static CommandException file(Path file, Exception cause) {
    return new CommandException(Exit.USAGE, file + ": " + reason(cause), cause);
  }

  /** Some exceptions have only a path or a host as their message. */
  public static String reason(Exception cause) {
    return switch (cause) {
      case NoSuchFileException _ -> "no such file or folder";
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException _ -> "already exists";
      case UnknownHostException _ -> "unknown host";
      default -> Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    };
  }
}
