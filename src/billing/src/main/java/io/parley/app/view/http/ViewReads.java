package io.parley.app.view.http;

import io.parley.access.Scope;
import io.parley.api.csv.CsvRequest;
import io.parley.api.response.Downloads;
import io.parley.api.response.PageBudget;
import io.parley.api.route.RequestContext;
import io.parley.node.writer.Bulkhead;
import io.parley.replica.EntryFilter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Responds to the reads of views and of their statements, which share one limit. */
@ApplicationScoped
public class ViewReads {
  /**
   * Limits concurrent reads, since each may hold a server thread for seconds. A server has at least
   * 16 threads for each processor, so half of them stay free.
   */
  private final Bulkhead places =
      new Bulkhead("reads of views", 8 * Runtime.getRuntime().availableProcessors());

  @Inject private PageBudget budget;
  @Inject private Downloads downloads;

  /** Selects the streams that the caller may read. */
  public static EntryFilter rights(HttpServletRequest request) {
    return RequestContext.of(request).caller().rights().narrow(EntryFilter.ALL);
  }

  /** The limits of the caller's customer link; null for any other caller. */
  public static @Nullable Scope scope(HttpServletRequest request) {
    return RequestContext.of(request).caller().scope();
  }

  /** Runs a read that may wait for a view. */
  public <T> T limited(HttpServletRequest request, Supplier<T> read) {
    Bulkhead.Permit place = places.take(RequestContext.of(request).caller().name());
    try (place) {
      return read.get();
    }
  }

  /**
   * Responds with a page.
   *
   * @param read waits for the view. Its result makes the JSON
   */
  public Response json(HttpServletRequest request, Supplier<Supplier<byte[]>> read) {
    // The wait for a view that is filling must not hold the budget of all other pages.
    return limited(request, () -> budget.page(request, read.get()));
  }

  /**
   * As {@link #json}, or returns null and sends a table if the client prefers CSV.
   *
   * @param name the name of the download. It is not escaped, so if it comes from an invalid
   *     request, the table must fail before its first flush
   */
  public @Nullable Response jsonOrCsv(
      HttpServletRequest request,
      @Nullable String separator,
      @Nullable String raw,
      String name,
      Supplier<Supplier<byte[]>> read,
      Supplier<CsvRequest.Table> table) {
    Optional<CsvRequest> csv = CsvRequest.of(RequestContext.of(request).accept(), separator, raw);
    if (csv.isPresent()) {
      downloads.respond(request, csv.get().download(name, table.get()));
      return null;
    }
    Response page = json(request, read);
    page.getHeaders().add(HttpHeaders.VARY, HttpHeaders.ACCEPT);
    return page;
  }
}
