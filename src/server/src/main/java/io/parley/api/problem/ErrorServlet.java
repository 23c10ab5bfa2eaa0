package io.parley.api.problem;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.regex.Pattern;

/** The application's error page. Turns the server's own errors into problems. */
@WebServlet(urlPatterns = ErrorServlet.PATH, asyncSupported = true)
public class ErrorServlet extends HttpServlet {
  private static final long serialVersionUID = 1;

  private static final System.Logger LOG = System.getLogger(ErrorServlet.class.getName());

  /** Named by the error page in web.xml. */
  static final String PATH = "/error";

  /**
   * Matches {@code /..}, also encoded. Such a path can lead out of the API, so its 404 does not
   * show that the node is starting.
   */
  private static final Pattern PARENT = Pattern.compile("/(\\.|%2[eE]){2}");

  @Override
  protected void service(HttpServletRequest request, HttpServletResponse response) {
    try {
      answer(request, response);
    } catch (IOException e) {
      // The client has gone.
      LOG.log(System.Logger.Level.DEBUG, "A problem was not sent", e);
    }
  }

  private static void answer(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    Object status = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE);
    Object path = request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI);
    if (status instanceof Integer code && path instanceof String instance) {
      ServletProblems.send(response, problem(request, code, instance), instance);
    } else {
      ServletProblems.send(response, Problems.of(404), request.getRequestURI());
    }
  }

  /**
   * The problem for a status. A 404 from the server's default servlet for a path of the API means
   * that the API is not mapped yet. That becomes a 503, because clients would take a 404 as final.
   */
  static Problem problem(HttpServletRequest request, int status, String path) {
    // Payara names no servlet until it has registered the default one.
    Object servlet = request.getAttribute(RequestDispatcher.ERROR_SERVLET_NAME);
    boolean early =
        status == 404
            && (servlet == null || servlet.equals("default"))
            && path.startsWith(request.getContextPath() + "/api/v1/")
            && !PARENT.matcher(path).find();
    return early
        ? Problem.of(ProblemKind.REPLICATION, "This node is starting; retry, or ask another node")
        : Problems.of(status);
  }
}
