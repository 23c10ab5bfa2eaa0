package io.parley.api.response;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.problem.Problem;
import io.parley.api.problem.Problems;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sends a {@link Download}. It holds the status back, so that an early failure gets a problem. */
@NullMarked
final class DownloadOutput extends OutputStream {
  private static final System.Logger LOG = System.getLogger(DownloadOutput.class.getName());

  private static final int BUFFER_BYTES = 64 * 1024;

  /** The client's side. */
  interface Target {
    /** Sends the status and headers. Returns null if the client wants nothing more. */
    @Nullable OutputStream begin() throws IOException;

    /** Closes the connection without ending the response. */
    void abort();
  }

  /** Stops the body of a response to HEAD. */
  private static final class Unwanted extends IOException {
    private static final long serialVersionUID = 1;
  }

  private final Target target;
  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

  /** Null until the first flush has sent the status and headers. */
  private @Nullable OutputStream out;

  private DownloadOutput(Target target) {
    this.target = target;
  }

  /** Returns the problem to respond with, if it failed before anything was sent. */
  static Optional<Problem> send(Download download, Target target) throws IOException {
    DownloadOutput output = new DownloadOutput(target);
    // Unless this becomes true, the connection is aborted, so that the client cannot take a partial
    // body for a whole one.
    boolean ended = false;
    try {
      download.body().writeTo(output);
      output.flush();
      if (output.out instanceof GZIPOutputStream gzip) {
        gzip.finish();
        gzip.flush();
      }
      ended = true;
    } catch (Unwanted e) {
      ended = true;
    } catch (RuntimeException e) {
      if (output.out == null) {
        ended = true;
        return Optional.of(Problems.of(e));
      }
      LOG.log(
          System.Logger.Level.WARNING,
          "A download has failed after it began, so its client got an incomplete response and must request it again",
          e);
      output.write(download.incomplete().getBytes(UTF_8));
      output.flush();
    } finally {
      if (!ended) {
        target.abort();
      }
    }
    return Optional.empty();
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    buffer.write(bytes, from, length);
    if (buffer.size() >= BUFFER_BYTES) {
      flush();
    }
  }

  @Override
  public void flush() throws IOException {
    OutputStream open = out == null ? target.begin() : out;
    if (open == null) {
      throw new Unwanted();
    }
    out = open;
    buffer.writeTo(open);
    buffer.reset();
    open.flush();
  }
}
