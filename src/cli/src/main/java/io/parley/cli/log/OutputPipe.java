package io.parley.cli.log;

import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;

import io.parley.cli.support.Backoff;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Waits until the reader of standard output has taken what was printed, so that {@code parley tail}
 * saves no cursor for entries that nobody has read. A write to a pipe succeeds once the bytes are
 * in its buffer, even if the reader, such as {@code head}, then exits without using them.
 */
final class OutputPipe {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /**
   * The wait if the reader has started this command. It is short, because such a program may read
   * only after the command has ended.
   */
  private static final Duration PARENT_TIMEOUT = Duration.ofSeconds(1);

  /** The wait after the pipe is empty, so that a reader that has had enough can exit. */
  private static final Duration EXIT_TIME = Duration.ofMillis(50);

  private final Path pipe;

  /** The reader's descriptor of the pipe, as {@code /proc/PID/fd/N}. */
  private final Path reader;

  private final Duration timeout;

  private OutputPipe(Path pipe, Path reader) {
    this.pipe = pipe;
    this.reader = reader;
    long pid = Long.parseLong(reader.getName(1).toString());
    boolean parent =
        Stream.iterate(
                ProcessHandle.current().parent(),
                Optional::isPresent,
                process -> process.flatMap(ProcessHandle::parent))
            .anyMatch(process -> process.orElseThrow().pid() == pid);
    this.timeout = parent ? PARENT_TIMEOUT : TIMEOUT;
  }

  /** Empty unless the output is a pipe whose reader can be seen. */
  static Optional<OutputPipe> find() {
    try {
      Path pipe = Files.readSymbolicLink(Path.of("/proc/self/fd/1"));
      return pipe.toString().startsWith("pipe:")
          ? OpenFiles.find(pipe, OWNER_READ).map(reader -> new OutputPipe(pipe, reader))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Waits until the reader has emptied the pipe. Returns false if it has closed its end. */
  boolean awaitReader() {
    Backoff backoff = new Backoff(timeout);
    boolean waiting = true;
    while (waiting && hasUnreadBytes() && isOpen()) {
      waiting = backoff.pause(Duration.ZERO);
    }
    // This is a single pause of at least EXIT_TIME.
    new Backoff(TIMEOUT).pause(EXIT_TIME);
    return isOpen();
  }

  private boolean isOpen() {
    return OpenFiles.holds(reader, pipe, OWNER_READ)
        || OpenFiles.find(pipe, OWNER_READ).isPresent();
  }

  private static boolean hasUnreadBytes() {
    try {
      // Either end of a pipe can tell. Closing this stream would close standard output.
      return new FileInputStream(FileDescriptor.out).available() > 0;
    } catch (IOException e) {
      return false;
    }
  }
}
