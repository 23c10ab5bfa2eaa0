package io.parley.app.load.http;

import io.parley.api.route.RequestContext;
import io.parley.app.load.Loader;
import io.parley.app.load.Report;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** A request's body in a temporary file, because the reader needs several passes. */
record UploadedFile(Path file, String name) {
  /** WildFly refuses a larger body by default, so this holds on every server. */
  static final int MAX_BYTES = 10 << 20;

  /** An upload may have 100 MiB after decompression, and a million rows. */
  private static final Limits LIMITS = new Limits(100 << 20, 1_000_000);

  private static final System.Logger LOG = System.getLogger(UploadedFile.class.getName());

  /** The file is deleted when the request ends, whatever its outcome. */
  static UploadedFile receive(RequestContext call, InputStream body, String name)
      throws IOException {
    UploadedFile upload = new UploadedFile(Files.createTempFile("parley-upload", null), name);
    call.onEnd(upload::delete);
    // Files.copy would replace the file by one that other users of the machine can read.
    try (OutputStream out = Files.newOutputStream(upload.file)) {
      body.transferTo(out);
    }
    return upload;
  }

  void load(Loader loader, LoadOptions options, Report report) throws IOException {
    try (Input input = open(options)) {
      loader.load(input, report);
    }
  }

  /** A fault that keeps the file from being opened, such as a choice of sheets, is reported too. */
  JsonObject dryRun(Loader loader, LoadOptions options, Report report) throws IOException {
    requireWithinLimits(options);
    try (Input input = open(options)) {
      loader.dryRun(input, report);
      return report.json();
    } catch (LoadException e) {
      List<JsonObject> problems = e.problems().stream().map(Problem::json).toList();
      return JsonText.merged(
          report.json(), JsonText.object("compared", false, "problems", problems));
    }
  }

  /** The names of the columns, as far as these options can read the first rows. */
  Set<String> columns(LoadOptions options, int rows) {
    try (Input input = open(options)) {
      return input.columns(rows);
    } catch (LoadException | IOException e) {
      return Set.of();
    }
  }

  private Input open(LoadOptions options) throws IOException {
    return Input.open(file, name, options, LIMITS);
  }

  /** Refuses a file beyond the limits before any row is compared with the stream. */
  private void requireWithinLimits(LoadOptions options) throws IOException {
    try (Input input = open(options)) {
      input.verify();
    } catch (Limits.ExceededException e) {
      throw e;
    } catch (LoadException e) {
      LOG.log(System.Logger.Level.DEBUG, "The dry run will report this fault with the others", e);
    }
  }

  private void delete() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The temporary file "
              + file
              + " was not deleted. It holds an uploaded file, so delete it by hand",
          e);
    }
  }
}
