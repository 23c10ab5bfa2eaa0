package io.parley.app.site.http;

import io.parley.access.Caller;
import io.parley.access.Login;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.api.guard.SiteLogin;
import io.parley.api.route.RequestContext;
import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.service.hub.Hub;
import io.parley.entry.Original;
import io.parley.node.Service;
import io.parley.node.error.ReplicationException;
import io.parley.replica.StoreException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Authenticates a site's requests at headquarters, by the token or credential in their {@code
 * Authorization} header.
 */
@ApplicationScoped
public class HubLogin implements SiteLogin {
  private static final Rights NOTHING = new Rights(List.of(), List.of(), List.of(), List.of());

  private static final int STOP_SECONDS = 2;

  @Inject private Service<Hub> hub;

  /** The requests of sites that are under way. */
  private final AtomicInteger open = new AtomicInteger();

  /** The token or credential in the lines of an {@code Authorization} header. */
  static Optional<Secret> secret(List<String> authorization) {
    String prefix = Secret.SCHEME + " ";
    return Optional.of(authorization)
        .filter(lines -> lines.size() == 1)
        .map(lines -> lines.get(0).strip())
        .filter(line -> line.regionMatches(true, 0, prefix, 0, prefix.length()))
        .flatMap(line -> Secret.parse(line.substring(prefix.length()).strip()));
  }

  @Override
  public String scheme() {
    return Secret.SCHEME;
  }

  @Override
  public Login check(RequestContext context, List<String> authorization) {
    Secret secret = secret(authorization).orElse(null);
    if (secret == null) {
      return new Login.Refused(
          "Authorization: want %s and a site's secret".formatted(Secret.SCHEME));
    }
    try {
      boolean enrolling = context.path().endsWith("/enrol");
      String name = Original.writer(hub.get().authenticate(secret, enrolling).name());
      open.incrementAndGet();
      context.onEnd(open::decrementAndGet);
      // The hub checks the secret again before each write, and while a poll waits.
      return new Login.Accepted(new Caller(name, Set.of(Role.WRITER), NOTHING, () -> true));
    } catch (LinkException e) {
      return new Login.Refused(String.valueOf(e.getMessage()));
    } catch (StoreException e) {
      return new Login.Busy("store: it cannot be read now; try again");
    }
  }

  @Override
  public void start() {}

  /** Ends the sites' waiting requests, and gives their responses a moment to be written. */
  @Override
  public void stop() {
    if (open.get() == 0) {
      return;
    }
    try {
      hub.get().stop();
    } catch (ReplicationException e) {
      // The node has stopped, and has ended them.
    }
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_SECONDS);
    while (open.get() > 0 && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(1_000_000);
    }
  }
}
