package io.parley.api.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.access.Caller;
import io.parley.api.route.RequestContext;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CallerRequestTest {
  private static final class ThreeBytes extends ServletInputStream {
    private int left = 3;

    @Override
    public int read() {
      return left-- > 0 ? 0 : -1;
    }

    @Override
    public int read(byte[] target, int from, int length) {
      return read() < 0 ? -1 : 1;
    }

    @Override
    public boolean isFinished() {
      return left <= 0;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setReadListener(ReadListener listener) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void theThreadStopsWaitingWhenTheBodyIsComplete() throws IOException {
    HttpServletRequest request =
        (HttpServletRequest)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                (proxy, method, arguments) ->
                    method.getName().equals("getInputStream") ? new ThreeBytes() : null);
    AtomicInteger arrived = new AtomicInteger();
    AtomicInteger ended = new AtomicInteger();
    RequestContext context = new RequestContext("POST", "", "/api/v1/batch");
    context.setCaller(new Caller("ann", Set.of(), () -> true));
    context.onBodyRead(ended::incrementAndGet);
    InputStream body = new CallerRequest(request, context, arrived::addAndGet).getInputStream();

    assertEquals(3, body.readNBytes(new byte[3], 0, 3));
    assertEquals(3, arrived.get());
    assertEquals(0, ended.get());
    assertEquals(-1, body.read());
    assertEquals(1, ended.get());
  }
}
