package io.parley.api.response;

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
    RequestContext call = RequestContext.of(current);
    call.onEnd(places.take(call.caller().name())::close);
    transfers.respond(
        current,
        (request, response) -> {
          Runnable abort = () -> transfers.abort(request);
          call.onCutOff(abort);
          Optional<Problem> problem =
              DownloadOutput.send(download, new Client(call, download, response, abort));
          if (problem.isPresent()) {
            ServletProblems.send(response, problem.get(), call.path());
          }
        });
  }

  private record Client(
      RequestContext call, Download download, HttpServletResponse response, Runnable connection)
      implements DownloadOutput.Target {
    @Override
    public @Nullable OutputStream begin() throws IOException {
      response.setStatus(HttpServletResponse.SC_OK);
      response.setContentType(download.mediaType());
      response.addHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT);
      response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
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
      return out;
    }

    @Override
    public void abort() {
      connection.run();
    }
  }
}
