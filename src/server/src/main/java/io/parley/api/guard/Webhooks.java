package io.parley.api.guard;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.api.http.Paths;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The handshake of CloudEvents' HTTP webhooks (section 4, "Abuse Protection"). */
final class Webhooks {
  static final String REQUEST_ORIGIN = "WebHook-Request-Origin";

  /**
   * Matches a sender's DNS name, but never a browser's origin, which has a scheme or is the word
   * {@code null}.
   */
  private static final Pattern SENDER = Pattern.compile("(?i)(?!null$)[a-z0-9*._-]{1,253}");

  private Webhooks() {}

  /**
   * The headers that agree to a sender's deliveries; none unless the caller may make them.
   *
   * @param path within the application, as it was sent
   * @param userRate the calls that a user may make in a second; 0 for no limit
   */
  static Map<String, String> consent(String path, String sender, Caller caller, int userRate) {
    boolean allowed =
        caller.may(Role.WRITER) && stream(path).filter(caller.rights()::mayAppend).isPresent();
    return allowed
        ? Map.of(
            "WebHook-Allowed-Origin",
            SENDER.matcher(sender).matches() ? sender : "*",
            "WebHook-Allowed-Rate",
            // The header counts requests a minute.
            userRate == 0 ? "*" : Long.toString(60L * userRate))
        : Map.of();
  }

  /**
   * Whether the {@code Origin} header comes from a webhook sender that posts events, and not from a
   * browser. Before version 1.0.2, the specification had senders put their DNS name there.
   */
  static boolean isDelivery(String path, String origin) {
    return SENDER.matcher(origin).matches() && stream(path).isPresent();
  }

  private static Optional<String> stream(String path) {
    return Optional.of(path)
        .filter(whole -> whole.startsWith(Paths.BASE + "/"))
        .flatMap(whole -> Paths.segments(whole.substring(Paths.BASE.length())))
        .filter(parts -> parts.size() == 3)
        .filter(parts -> parts.get(0).equals("streams") && parts.get(2).equals("events"))
        .map(parts -> parts.get(1));
  }
}
