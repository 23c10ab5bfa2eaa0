package io.parley.api.body;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** A request whose body was buffered before the call resumed. */
public final class BufferedRequest extends HttpServletRequestWrapper {
  private final BufferedBody body;
  private final String uri;
  private final String url;
  private @Nullable ServletInputStream input;

  public BufferedRequest(HttpServletRequest request, BufferedBody body) {
    super(request);
    this.body = body;
    this.uri = request.getRequestURI();
    this.url = request.getRequestURL().toString();
  }

  /** The original URI. After a redispatch, a server knows only part of an absolute target. */
  @Override
  public String getRequestURI() {
    return uri;
  }

  @Override
  public StringBuffer getRequestURL() {
    return new StringBuffer(url);
  }

  @Override
  public ServletInputStream getInputStream() {
    if (input == null) {
      input = new Input(body.content());
    }
    return input;
  }

  private static final class Input extends ServletInputStream {
    private final InputStream in;
    private boolean finished;

    Input(InputStream in) {
      this.in = in;
    }

    private int noted(int read) {
      finished |= read < 0;
      return read;
    }

    @Override
    public int read() throws IOException {
      return noted(in.read());
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
      return length == 0 ? 0 : noted(in.read(target, from, length));
    }

    @Override
    public int available() throws IOException {
      return in.available();
    }

    @Override
    public boolean isFinished() {
      return finished;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setReadListener(ReadListener listener) {
      throw new IllegalStateException("The body is here already");
    }
  }
}
