package io.parley.api.response;

import io.parley.api.http.ContentCodings;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ServletProblems;
import io.parley.api.route.RequestContext;
import io.parley.node.writer.Bulkhead;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Responds with {@link Download}s. Each holds a thread of its own and about a page of memory. */
@NullMarked
@ApplicationScoped
public class Downloads {
  private final Bulkhead places = new Bulkhead("downloads", 8);

  @Inject private LongTransfers transfers;

  /** The resource method must return nothing. */
  public void respond(HttpServletRequest current, Download download) {
    respond(current, download, false);
  }

  private void respond(HttpServletRequest current, Download download, boolean gzip) {
    RequestContext call = RequestContext.of(current);
    call.onEnd(places.take(call.caller().name())::close);
    transfers.respond(
        current,
        (request, response) -> {
          Runnable abort = () -> transfers.abort(request);
          call.onCutOff(abort);
          Optional<Problem> problem =
              DownloadOutput.send(download, new Client(call, download, response, gzip, abort));
          if (problem.isPresent()) {
            ServletProblems.send(response, problem.get(), call.path());
          }
        });
  }

  /** As {@link #respond}, but with gzip if the request accepts it. */
  public void respondCompressed(HttpServletRequest current, Download download) {
    List<String> accepted = Collections.list(current.getHeaders(HttpHeaders.ACCEPT_ENCODING));
    respond(current, download, ContentCodings.acceptsGzip(accepted));
  }

  private record Client(
      RequestContext call,
      Download download,
      HttpServletResponse response,
      boolean gzip,
      Runnable connection)
      implements DownloadOutput.Target {
    @Override
    public @Nullable OutputStream begin() throws IOException {
      response.setStatus(HttpServletResponse.SC_OK);
      response.setContentType(download.mediaType());
      response.addHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT);
      response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
      if (gzip) {
        response.setHeader(ContentCodings.HEADER, "gzip");
        response.addHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
      }
      download.body().headers().forEach(response::setHeader);
      if (download.fileName() != null) {
        response.setHeader(
            HttpHeaders.CONTENT_DISPOSITION,
            "attachment; filename=\"" + download.fileName() + "\"");
      }
      OutputStream out = response.getOutputStream();
      if (call.method().equals("HEAD")) {
        out.flush();
        return null;
      }
      return gzip ? ContentCodings.gzip(out) : out;
    }

    @Override
    public void abort() {
      connection.run();
    }
  }
}
