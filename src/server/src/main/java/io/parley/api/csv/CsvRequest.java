package io.parley.api.csv;

import io.parley.api.http.AcceptHeader;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.RequestException;
import io.parley.api.response.Download;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request for a result as CSV.
 *
 * @param raw whether the file is for a program, and needs no precautions for spreadsheets
 */
public record CsvRequest(Separator separator, boolean raw) {
  public static final String MEDIA_TYPE = "text/csv;charset=utf-8";

  /**
   * The last line of a failed download. Its quote is never closed, so that a program that reads the
   * saved file fails too.
   */
  private static final String INCOMPLETE = "\"INCOMPLETE: the download failed here";

  /** Writes a header and all rows. */
  @FunctionalInterface
  public interface Table {
    void writeTo(CsvWriter csv) throws IOException;

    /** As {@link Download.Body#headers}. */
    default Map<String, String> headers() {
      return Map.of();
    }
  }

  /** Empty unless the client prefers CSV to JSON. */
  public static Optional<CsvRequest> of(
      AcceptHeader accept, @Nullable String separator, @Nullable String raw) {
    if (accept.prefers(MEDIA_TYPE, MediaTypes.JSON)) {
      return Optional.of(new CsvRequest(Separator.of(separator), QueryFlag.of("raw", raw)));
    }
    if (separator != null) {
      throw RequestException.invalid(
          "separator: applies only to CSV; send Accept: text/csv, or leave the parameter out");
    }
    if (raw != null) {
      throw RequestException.invalid(
          "raw: applies only to CSV; send Accept: text/csv, or leave the parameter out");
    }
    return Optional.empty();
  }

  /**
   * Sends a table as a file.
   *
   * @param name of the file, without its extension
   */
  public Download download(String name, Table table) {
    Download.Body body =
        new Download.Body() {
          @Override
          public void writeTo(OutputStream out) throws IOException {
            table.writeTo(new CsvWriter(out, separator, raw));
          }

          @Override
          public Map<String, String> headers() {
            return table.headers();
          }
        };
    return new Download(MEDIA_TYPE, name + ".csv", body, INCOMPLETE);
  }
}
