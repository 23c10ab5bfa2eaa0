package io.parley.api.guard;

import io.parley.access.Caller;
import io.parley.access.Login;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.node.site.Hub;
import io.parley.replica.StoreException;
import io.parley.site.LinkException;
import io.parley.site.Original;
import io.parley.site.Secret;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Identifies a site. It is no user, and can call only the routes of the link. */
public final class SiteLogin {
  private static final Rights NOTHING = new Rights(List.of(), List.of(), List.of(), List.of());

  private SiteLogin() {}

  /** The token or credential in the lines of an {@code Authorization} header. */
  public static Optional<Secret> secret(List<String> authorization) {
    String prefix = Secret.SCHEME + " ";
    return Optional.of(authorization)
        .filter(lines -> lines.size() == 1)
        .map(lines -> lines.get(0).strip())
        .filter(line -> line.regionMatches(true, 0, prefix, 0, prefix.length()))
        .flatMap(line -> Secret.parse(line.substring(prefix.length()).strip()));
  }

  /**
   * @param token whether the secret must be the site's token, and not its credential
   */
  static Login check(Hub hub, List<String> authorization, boolean token) {
    Secret secret = secret(authorization).orElse(null);
    if (secret == null) {
      return new Login.Refused(
          "Authorization: want %s and a site's secret".formatted(Secret.SCHEME));
    }
    try {
      String name = Original.writer(hub.authenticate(secret, token).name());
      // The hub checks the secret again before each write, and while a poll waits.
      return new Login.Accepted(new Caller(name, Set.of(Role.WRITER), NOTHING, () -> true));
    } catch (LinkException e) {
      return new Login.Refused(String.valueOf(e.getMessage()));
    } catch (StoreException e) {
      return new Login.Busy("store: it cannot be read now; try again");
    }
  }
}
