package io.parley.app.load.http;

import io.parley.api.http.MediaTypes;
import io.parley.api.http.ServletResponses;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.app.load.Target;
import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.persistence.transaction.FullDisk;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;

/** Sends a load's outcome, and on request its progress before that. */
final class LoadResponse {
  private final HttpServletRequest request;
  private final HttpServletResponse response;
  private final String path;

  /**
   * Whether the client has asked for progress, so that the response has one JSON object on each
   * line.
   */
  private final boolean lines;

  /** Whether a line was sent. The status is then 200, and a failure can only be a further line. */
  private boolean begun;

  /** Whether writing progress has failed, because the client has left. */
  private boolean abandoned;

  LoadResponse(
      HttpServletRequest request, HttpServletResponse response, String path, boolean lines) {
    this.request = request;
    this.response = response;
    this.path = path;
    this.lines = lines;
  }

  /** A load goes on if its client has left, so that a closed tab does not leave half a file. */
  void progress(JsonObject report) {
    if (lines && !abandoned) {
      try {
        line(Json.bytes(Json.object().add("progress", report.get("rows"))));
      } catch (IOException e) {
        abandoned = true;
      }
    }
  }

  void succeed(JsonObject report) throws IOException {
    if (lines) {
      line(Json.bytes(report));
    } else {
      ServletResponses.write(
          response, request, Responses.json(Json.PROVIDER.createObjectBuilder(report)));
    }
  }

  /** The report tells how far the load came. */
  void fail(Exception failure, JsonObject report) throws IOException {
    Problem problem = problemOf(failure);
    byte[] body = Json.bytes(problem.json(path).add("report", report));
    if (begun) {
      line(body);
    } else {
      ServletResponses.write(response, request, problem.builder(path).entity(body).build());
    }
  }

  private void line(byte[] json) throws IOException {
    if (!begun) {
      begun = true;
      response.setStatus(HttpServletResponse.SC_OK);
      response.setContentType(MediaTypes.LINES);
      // This tells a proxy such as nginx to pass each line on at once.
      response.setHeader("X-Accel-Buffering", "no");
    }
    OutputStream out = response.getOutputStream();
    out.write(json);
    out.write('\n');
    out.flush();
  }

  static Problem problemOf(Exception failure) {
    String detail = String.valueOf(failure.getMessage());
    return switch (failure) {
      case Limits.ExceededException _ -> Problem.of(ProblemKind.TOO_LARGE, detail);
      case LoadException fault ->
          Problem.of(
              fault.isRefusal() ? ProblemKind.MERGE_CONFLICT : ProblemKind.INVALID_REQUEST, detail);
      case IOException _ when FullDisk.explain(failure).isEmpty() ->
          Problem.of(ProblemKind.SERIALISATION, "the file cannot be read: " + detail);
      case Target.Failure _ when failure.getCause() != null -> {
        // The loader's words name the file's line, where the cause names that of a batch.
        Problem cause = Problems.of(failure.getCause());
        yield new Problem(
            cause.type(), cause.title(), cause.status(), detail, cause.headers(), cause.members());
      }
      default -> Problems.of(failure);
    };
  }
}
