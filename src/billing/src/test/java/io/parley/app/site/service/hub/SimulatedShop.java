package io.parley.app.site.service.hub;

import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.service.link.Transport;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** A shop of one node in the test's JVM, with a signing key of its own, that links to a server. */
@NullMarked
public final class SimulatedShop {
  private final LinkedCluster cluster;

  public SimulatedShop(String token, Transport headquarters) {
    Secret secret = Secret.parse(token).orElseThrow();
    cluster = new LinkedCluster(secret.site(), now(), secret.site().hashCode());
    cluster.token = secret;
    cluster.transport =
        (route, credential, body) ->
            headquarters.post(route, credential, route.equals("down") ? withoutWait(body) : body);
    cluster.with(1);
  }

  private static long now() {
    return TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
  }

  /** The link works in the test's thread, which a waiting poll would block. */
  private static byte[] withoutWait(byte[] poll) {
    return Wire.encode(
        Wire.decode(DownRequest.parser(), poll, Wire.MAX_BYTES).toBuilder().setWait(false).build());
  }

  public void sell(String stream, String customer, String json) {
    cluster.first().node.append(stream, customer, null, json);
  }

  /** Signs the log, and makes the exchanges with headquarters that are due. */
  public void exchange() {
    cluster.network.advanceTo(Math.max(now(), cluster.network.time()));
    cluster.second();
  }
}
