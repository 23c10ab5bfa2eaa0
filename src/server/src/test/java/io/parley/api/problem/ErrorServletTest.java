package io.parley.api.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorServletTest {
  @ParameterizedTest
  @CsvSource({
    "default, 404, /parley/api/v1/streams/a.b/entries, 503",
    ", 404, /parley/api/v1/streams/a.b/entries, 503",
    ", 404, /parley/nothing, 404",
    "default, 400, /parley/api/v1/streams/a.b/entries, 400",
    "default, 404, /parley/api/v2/streams, 404",
    "default, 404, /parley/api/v1/%2e%2e/other, 404",
    "io.parley.api.ParleyApplication, 404, /parley/api/v1/nothing, 404"
  })
  void onlyARequestThatPrecedesTheApiIsWorthARetry(
      String servlet, int status, String path, int wanted) {
    HttpServletRequest request =
        (HttpServletRequest)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                (proxy, method, arguments) ->
                    method.getName().equals("getContextPath") ? "/parley" : servlet);
    assertEquals(wanted, ErrorServlet.problem(request, status, path).status());
  }
}
