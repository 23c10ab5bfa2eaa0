package io.parley.api.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.Problem;
import io.parley.node.config.AccessSettings;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrustedProxiesTest {
  private static final String HERE = "192.0.2.1";
  private static final String STRANGER = "198.51.100.7";

  /** The headers that proxies use to report encryption or the original address. */
  private static final Map<String, List<String>> CLAIMS =
      Map.of(
          "x-forwarded-proto", List.of("https"),
          "x-forwarded-ssl", List.of("on"),
          "x-forwarded-for", List.of("127.0.0.1", "10.0.0.1"),
          "x-real-ip", List.of("10.0.0.1"),
          "forwarded", List.of("for=10.0.0.1;proto=https"));

  private final TrustedProxies proxies =
      new TrustedProxies(AccessSettings.PROXIES.value("10.0.0.1,fd00::1,10.244.0.0/16,fd01::/64"));

  private static HttpServletRequest call(
      boolean secure, String local, String remote, Map<String, List<String>> headers) {
    return (HttpServletRequest)
        Proxy.newProxyInstance(
            HttpServletRequest.class.getClassLoader(),
            new Class<?>[] {HttpServletRequest.class},
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "getProtocol" -> headers.containsKey(":scheme") ? "HTTP/2.0" : "HTTP/1.1";
                  case "getAttribute" -> null;
                  case "isSecure" -> secure;
                  case "getScheme" -> secure ? "https" : "http";
                  case "getLocalAddr" -> local;
                  case "getRemoteAddr" -> remote;
                  case "getHeader" ->
                      Optional.ofNullable(headers.get(name(arguments)))
                          .map(h -> h.get(0))
                          .orElse(null);
                  case "getHeaders" ->
                      Collections.enumeration(headers.getOrDefault(name(arguments), List.of()));
                  default -> throw new AssertionError(method);
                });
  }

  private static String name(Object... arguments) {
    return arguments[0].toString().toLowerCase(Locale.ROOT);
  }

  @Test
  void inClearNoHeaderOpensWhatIsForThisMachineAndTheProxies() {
    Problem refused = proxies.problem(call(false, HERE, STRANGER, CLAIMS)).orElseThrow();
    assertEquals(403, refused.status());
    assertEquals(
        "connection: got one without TLS, want https, or a proxy of parley.http.proxies; without"
            + " TLS only the loopback address is served",
        refused.detail());
    TrustedProxies none = new TrustedProxies(Set.of());
    assertTrue(none.problem(call(false, HERE, "10.0.0.1", CLAIMS)).isPresent());

    assertEquals(Optional.empty(), proxies.problem(call(true, HERE, STRANGER, Map.of())));
    assertEquals(Optional.empty(), proxies.problem(call(false, HERE, "10.0.0.1", Map.of())));
    assertEquals(Optional.empty(), proxies.problem(call(false, HERE, "fd00:0:0::1", Map.of())));
    for (String loopback : List.of("127.0.0.1", "127.8.8.8", "0:0:0:0:0:0:0:1")) {
      assertEquals(Optional.empty(), none.problem(call(false, loopback, loopback, Map.of())));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // Headers count only if they come from a proxy.
        "198.51.100.7 | 203.0.113.1                        | 198.51.100.7",
        "198.51.100.7 | 203.0.113.1, 10.0.0.1              | 198.51.100.7",
        // The proxy saw the last address. The client may have forged the earlier ones.
        "10.0.0.1     | 203.0.113.1                        | 203.0.113.1",
        "10.0.0.1     | 127.0.0.1, rubbish, 203.0.113.1    | 203.0.113.1",
        "10.0.0.1     | 127.0.0.1; 203.0.113.1             | 203.0.113.1",
        "10.0.0.1     | 127.0.0.1, 203.0.113.1, fd00::1    | 203.0.113.1",
        "10.0.0.1     | fd00::1                            | fd00:0:0:0:0:0:0:1",
        // Every address of a range is a proxy.
        "10.244.3.9   | 127.0.0.1, 203.0.113.1, fd01::7    | 203.0.113.1",
        "10.245.0.0   | 203.0.113.1                        | 10.245.0.0",
        // One client is one address, however it is written.
        "10.0.0.1     | 203.0.113.1:50123                  | 203.0.113.1",
        "10.0.0.1     | ::ffff:203.0.113.1                 | 203.0.113.1",
        "10.0.0.1     | 2001:DB8::1                        | 2001:db8:0:0:0:0:0:1",
        "10.0.0.1     | [2001:db8::1]:50123                | 2001:db8:0:0:0:0:0:1",
        // If the value is not an address, the proxy is the last known hop.
        "10.0.0.1     | ''                                 | 10.0.0.1",
        "10.0.0.1     | 203.0.113.1,                       | 10.0.0.1",
        "10.0.0.1     | 203.0.113.1, unknown               | 10.0.0.1",
        "10.0.0.1     | 203.0.113.1, localhost             | 10.0.0.1",
        "10.0.0.1     | 203.0.113.256                      | 10.0.0.1",
        "10.0.0.1     | 203.0.113                          | 10.0.0.1",
        "10.0.0.1     | 1:2                                | 10.0.0.1",
        "10.0.0.1     | ::::::::                           | 10.0.0.1",
        "10.0.0.1     | rubbish, fd00::1                   | fd00:0:0:0:0:0:0:1",
      })
  void aCallComesFromWhereTheLastProxySaysThatIsKnown(String remote, String lines, String from) {
    // Repeated header lines form one list. Here a semicolon separates them.
    Map<String, List<String>> headers = Map.of("x-forwarded-for", List.of(lines.split("; ", -1)));
    assertEquals(from, proxies.origin(call(false, HERE, remote, headers)));
  }

  @Test
  void withoutTheHeaderACallComesFromTheProxy() {
    assertEquals("10.0.0.1", proxies.origin(call(false, HERE, "10.0.0.1", Map.of())));
  }

  @Test
  void theSchemeThatAnHttp2ClientStatesIsNotTls() {
    assertTrue(
        proxies
            .problem(call(true, HERE, STRANGER, Map.of(":scheme", List.of("https"))))
            .isPresent());
  }
}
