package io.parley.cli.view;

import io.parley.cli.remote.Api;
import io.parley.cli.statement.StatementFile;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.UserFiles;
import io.parley.tlog.VerificationException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.TeeInputStream;
import org.apache.commons.io.output.TaggedOutputStream;

/**
 * Downloads a customer's statement file. It is parsed on the way, so that damage shows at once and
 * not when its receiver verifies it years later.
 */
record StatementDownload(Api api, String path, boolean compress, ProgressBar bar) {
  StatementFile saveAs(Path part) {
    try (FileOutputStream file = new FileOutputStream(part.toFile())) {
      GZIPOutputStream gzip = compress ? new GZIPOutputStream(file, 1 << 16) : null;
      StatementFile saved = copyTo(new TaggedOutputStream(gzip == null ? file : gzip));
      if (gzip != null) {
        gzip.finish();
      }
      file.getFD().sync();
      return saved;
    } catch (IOException e) {
      throw CommandException.file(part, e);
    }
  }

  private StatementFile copyTo(TaggedOutputStream out) throws IOException {
    // The client pushes its bytes, whereas gzip and the parser pull them.
    Pipe pipe = Pipe.open();
    AtomicReference<RuntimeException> failure = new AtomicReference<>();
    new Thread(() -> receive(Channels.newOutputStream(pipe.sink()), failure)).start();
    try (InputStream in = Channels.newInputStream(pipe.source())) {
      return StatementFile.skim(new TeeInputStream(UserFiles.unzipped(in), out), this::show);
    } catch (IOException | VerificationException e) {
      // A failure to write the file, or of the request, also stops the parser. Report those causes
      // first, and blame the response only if there is none.
      out.throwIfCauseOf(e);
      if (failure.get() instanceof CommandException expected) {
        throw expected;
      }
      String message = "the response is not a whole statement file (%s)".formatted(e.getMessage());
      throw new CommandException(Exit.UNAVAILABLE, message, e);
    }
  }

  private void receive(OutputStream pipe, AtomicReference<RuntimeException> failure) {
    try {
      api.streamWhile(
          api.request(path).header("Accept-Encoding", "gzip"),
          bytes -> {
            try {
              pipe.write(bytes);
              return true;
            } catch (IOException refusedByTheParser) {
              return false;
            }
          });
    } catch (RuntimeException e) {
      failure.set(e);
    } finally {
      IOUtils.closeQuietly(pipe);
    }
  }

  private void show(StatementFile file) {
    bar.showOf(file.entryReceipts() + file.creditReceipts(), file.entries() + file.credited());
  }
}
