package io.parley.api.guard;

import io.parley.access.Caller;
import io.parley.api.http.ContentCodings;
import io.parley.api.http.Framing;
import io.parley.api.http.Queries;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.route.RequestContext;
import io.parley.api.route.Route;
import io.parley.api.server.AnsweredListener;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The request as the resources see it, once the guard has admitted it.
 *
 * <ul>
 *   <li>Reading the body, which may take minutes, fails once the caller's login is no longer valid.
 *   <li>Headers that servers would handle differently are hidden, as are empty query parameters.
 *   <li>If the request becomes asynchronous, its {@link RequestContext} ends with the response.
 * </ul>
 */
final class CallerRequest extends HttpServletRequestWrapper {
  private final RequestContext context;
  private final IntConsumer body;
  private @Nullable ServletInputStream input;

  /** Tells {@code body} how many bytes each read brings. It may throw to refuse the request. */
  CallerRequest(HttpServletRequest request, RequestContext context, IntConsumer body) {
    super(request);
    this.body = body;
    this.context = context;
  }

  /**
   * Servers negotiate differently, so only the request's context has {@code Accept}. Some would
   * also decompress a body, without Parley's limits.
   */
  private boolean isHidden(String header) {
    // A route that takes files does not see the Content-Type. By default, curl labels a file as a
    // form, and Jersey would then consume the first byte of the body.
    return HttpHeaders.ACCEPT.equalsIgnoreCase(header)
        || ContentCodings.HEADER.equalsIgnoreCase(header)
        || (HttpHeaders.CONTENT_TYPE.equalsIgnoreCase(header)
            && context.route().is(Route.Trait.UNLIMITED_BODY));
  }

  @Override
  public @Nullable String getHeader(String name) {
    return isHidden(name) ? null : super.getHeader(name);
  }

  @Override
  public Enumeration<String> getHeaders(String name) {
    return isHidden(name) ? Collections.emptyEnumeration() : super.getHeaders(name);
  }

  @Override
  public Enumeration<String> getHeaderNames() {
    List<String> names = Collections.list(super.getHeaderNames());
    names.removeIf(this::isHidden);
    return Collections.enumeration(names);
  }

  /** JAX-RS reads the query from here, so no resource sees an empty parameter. */
  @Override
  public @Nullable String getQueryString() {
    return Queries.withoutEmptyValues(context.path(), super.getQueryString());
  }

  @Override
  public AsyncContext startAsync() {
    return endContextWith(super.startAsync());
  }

  @Override
  public AsyncContext startAsync(ServletRequest request, ServletResponse response) {
    return endContextWith(super.startAsync(request, response));
  }

  /**
   * Adds the listener before the call can be answered. After that, the server may reuse the
   * request.
   */
  private AsyncContext endContextWith(AsyncContext async) {
    async.addListener(new AnsweredListener(context::end));
    return async;
  }

  @Override
  public ServletInputStream getInputStream() throws IOException {
    if (input == null) {
      long length = Framing.isEndless(this) ? Math.max(0, getContentLengthLong()) : Long.MAX_VALUE;
      input =
          new Input(
              super.getInputStream(), length, Framing.isHttp2(this) ? getContentLengthLong() : -1);
    }
    return input;
  }

  private final class Input extends ServletInputStream {
    private final ServletInputStream in;

    /**
     * The Content-Length of an HTTP/2 request, or negative if there is none to check. The server
     * does not compare it with the body, as RFC 9113, section 8.1.1, demands, so this stream does.
     */
    private final long announced;

    private long arrived;

    /** The bytes that may still be read before this stream reports its end. */
    private long left;

    /** Whether the end was reached before, so that its checks run only once. */
    private boolean ended;

    Input(ServletInputStream in, long length, long announced) {
      this.announced = announced;
      this.in = in;
      this.left = length;
    }

    private int requireCurrentLogin(int read) {
      Caller caller = context.caller();
      if (!caller.isCurrent()) {
        throw new RequestException(
            ProblemKind.UNAUTHENTICATED,
            "The login of %s ended while the request's body was arriving: the user was changed or removed, or the token has expired. Log in again, and repeat the request."
                .formatted(caller.name()));
      }
      return read;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
      int n = left == 0 ? -1 : in.read(target, from, (int) Math.min(length, left));
      if (n > 0) {
        left -= n;
        arrived += n;
        body.accept(n);
      } else if (n < 0 && !ended) {
        ended = true;
        if (announced >= 0 && arrived != announced) {
          throw RequestException.invalid(
              "body: got %d bytes, want the %d of its Content-Length"
                  .formatted(arrived, announced));
        }
        context.bodyRead();
      }
      return requireCurrentLogin(n);
    }

    @Override
    public int available() throws IOException {
      return (int) Math.min(left, in.available());
    }

    @Override
    public boolean isFinished() {
      return left == 0 || in.isFinished();
    }

    @Override
    public boolean isReady() {
      return in.isReady();
    }

    @Override
    public void setReadListener(ReadListener listener) {
      in.setReadListener(listener);
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
