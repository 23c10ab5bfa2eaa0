package io.parley.api.guard;

import io.parley.api.http.Framing;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.AddressRange;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The proxies that terminate TLS in front of this server. Only they may connect over a network
 * without TLS. Only they are trusted to report a client's address.
 */
public record TrustedProxies(Set<AddressRange> ranges) {
  /** Each proxy appends the address of its caller. */
  private static final String FORWARDED_FOR = "X-Forwarded-For";

  private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})";
  private static final String IPV4 = BYTE + "(\\." + BYTE + "){3}";
  private static final String IPV6 = "[0-9A-Fa-f]{0,4}:[0-9A-Fa-f:.]{1,41}";

  /** Some proxies add the port, which differs for each connection. */
  private static final Pattern FORWARDED =
      Pattern.compile("(" + IPV4 + "|\\[" + IPV6 + "]|" + IPV6 + ")(:[0-9]{1,5})?");

  /** Why a connection is refused; empty if it is encrypted, local, or from a trusted proxy. */
  Optional<Problem> problem(HttpServletRequest request) {
    if (isEncrypted(request)
        || address(request.getLocalAddr()).filter(InetAddress::isLoopbackAddress).isPresent()
        || contains(request.getRemoteAddr())) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.of(
            ProblemKind.TLS_REQUIRED,
            "connection: got one without TLS, want https, or a proxy of "
                + AccessSettings.PROXIES.name()
                + "; without TLS only the loopback address is served"));
  }

  /** The address of the client: the last one that is not a trusted proxy's. */
  public String origin(HttpServletRequest request) {
    String from = request.getRemoteAddr();
    if (!contains(from)) {
      return from;
    }
    String[] forwarded =
        String.join(",", Collections.list(request.getHeaders(FORWARDED_FOR))).split(",", -1);
    for (int i = forwarded.length - 1; i >= 0 && contains(from); i--) {
      Matcher form = FORWARDED.matcher(forwarded[i].strip());
      Optional<InetAddress> before = form.matches() ? address(form.group(1)) : Optional.empty();
      if (before.isEmpty()) {
        return from;
      }
      from = before.get().getHostAddress();
    }
    return from;
  }

  private boolean contains(String remote) {
    return !ranges.isEmpty()
        && address(remote).filter(a -> ranges.stream().anyMatch(r -> r.contains(a))).isPresent();
  }

  /** Parses an IP address. The text is never a host name, so there is no DNS lookup. */
  private static Optional<InetAddress> address(String text) {
    try {
      return text == null || text.isEmpty()
          ? Optional.empty()
          : Optional.of(InetAddress.getByName(text));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /**
   * Whether the connection uses TLS. In HTTP/2, {@code isSecure} can reflect the scheme that the
   * client claims, so the connection must also have a cipher suite.
   */
  private static boolean isEncrypted(HttpServletRequest request) {
    return request.isSecure()
        && (!Framing.isHttp2(request)
            || request.getAttribute("jakarta.servlet.request.cipher_suite") != null);
  }
}
