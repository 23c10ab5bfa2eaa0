package io.parley.run.shop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Set;

/**
 * A demonstration site that the launcher links to its main cluster, which is the headquarters. The
 * shop's one node reads its token from {@code tokenFile}.
 */
public record Shop(String name, Api api, Path tokenFile) {
  private static final String TEMPLATE =
      """
      {"up":{"streams":["sales.{site}"]},"down":{"streams":["catalog"],"registers":["price/"]}}""";

  /** Waiting does not change these states. */
  private static final Set<String> SETTLED = Set.of("connected", "paused", "forked");

  private static final Duration POLL_EVERY = Duration.ofMillis(250);

  /** Creates the site at headquarters and saves its token, unless the site exists. */
  public void invite(Api headquarters) throws IOException, InterruptedException {
    headquarters.create("/site-templates/shop", Api.JSON, TEMPLATE);
    Api.Response site = headquarters.create("/sites/" + name, Api.JSON, "{\"template\":\"shop\"}");
    if (site.status() == 201) {
      saveToken(site);
    }
  }

  /** Waits for the link and returns its state. After the timeout, that includes the cause. */
  public String awaitLink(Api headquarters, Duration timeout)
      throws IOException, InterruptedException {
    Api.Response site = headquarters.call("GET", "/sites/" + name).requireSuccess();
    if (site.member("state").equals("revoked")) {
      return "revoked";
    }
    boolean issued = false;
    long start = System.nanoTime();
    while (true) {
      Api.Response link = api.call("GET", "/link").requireSuccess();
      String state = link.member("state");
      if (!issued
          && (Files.notExists(tokenFile) || link.member("type").equals("unauthenticated"))) {
        // The shop's token file or database was deleted, or belongs to another headquarters.
        saveToken(headquarters.call("POST", "/sites/" + name + "/token").requireSuccess());
        issued = true;
      } else if (SETTLED.contains(state)) {
        return state;
      } else if (System.nanoTime() - start >= timeout.toNanos()) {
        String cause = link.member("message");
        return cause.isEmpty() ? state : state + ": " + cause;
      }
      Thread.sleep(POLL_EVERY.toMillis());
    }
  }

  private void saveToken(Api.Response site) throws IOException {
    String token = site.member("token");
    if (token.isEmpty()) {
      throw new IOException(site.request() + " returned no token");
    }
    // Only its owner can read a temporary file, and the running node never sees half a token.
    Path fresh = Files.createTempFile(tokenFile.toAbsolutePath().getParent(), "token", ".new");
    Files.writeString(fresh, token + "\n");
    Files.move(fresh, tokenFile, StandardCopyOption.ATOMIC_MOVE);
  }
}
