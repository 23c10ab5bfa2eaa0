package io.parley.app.site.service.link;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.EnrolRequest;
import io.parley.app.site.proto.Nonce;
import io.parley.app.site.proto.SiteKey;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.head.PublicKeys;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Calls headquarters as this site, and enrols it whenever headquarters does not know it. */
final class Session {
  private static final String NONCE = "link/nonce";
  private static final int NONCE_BYTES = 32;

  private final Host host;
  private final Transport transport;
  private final Supplier<Secret> token;
  private final RandomGenerator random;
  private volatile @Nullable Secret credential;

  /**
   * @param token reads the file, which may change
   */
  Session(Host host, Transport transport, Supplier<Secret> token, RandomGenerator random) {
    this.host = host;
    this.transport = transport;
    this.token = token;
    this.random = random;
  }

  /** This site's name. */
  String site() {
    return credential().site();
  }

  <M> M call(String route, MessageLite request, Parser<M> response) {
    try {
      return Wire.decode(
          response, transport.post(route, credential(), Wire.encode(request)), Wire.MAX_BYTES);
    } catch (LinkException e) {
      if (e.type().equals(LinkException.UNAUTHENTICATED)) {
        credential = null;
      }
      throw e;
    }
  }

  private Secret credential() {
    Secret known = credential;
    return known != null ? known : enrolled();
  }

  /** Enrolling again with the same nonce changes nothing, so a lost response does no harm. */
  private synchronized Secret enrolled() {
    Secret known = credential;
    if (known != null) {
      return known;
    }
    Secret own = token.get();
    EnrolRequest.Builder request = EnrolRequest.newBuilder().setVersion(Wire.VERSION);
    for (PublicKeys keys : host.heads().get().keys()) {
      request.addKeys(SiteKey.newBuilder().setSigner(keys.node()).setVkey(keys.log().toString()));
    }
    for (Iterator<Nonce> nonces = nonces().iterator(); ; ) {
      Secret next = own.credential(nonces.next().getValue());
      try {
        var _ =
            transport.post(
                "enrol", own, Wire.encode(request.setCredentialHash(next.hash()).build()));
        credential = next;
        return next;
      } catch (LinkException e) {
        if (!nonces.hasNext() || !e.type().equals(LinkException.UNAUTHENTICATED)) {
          throw e;
        }
      }
    }
  }

  /**
   * The random values from which the credential is derived. Two nodes may each have made one, and
   * both are kept, because either may have been used to enrol.
   */
  private List<Nonce> nonces() {
    List<Nonce> stored = host.records().get(NONCE, Nonce.parser()).all();
    if (!stored.isEmpty()) {
      return stored;
    }
    byte[] bytes = new byte[NONCE_BYTES];
    random.nextBytes(bytes);
    Nonce fresh = Nonce.newBuilder().setValue(ByteString.copyFrom(bytes)).build();
    return host.commit(
        batch -> {
          if (SharedRecords.read(batch, NONCE, Nonce.parser()).all().isEmpty()) {
            SharedRecords.write(batch, NONCE, fresh);
          }
          return SharedRecords.read(batch, NONCE, Nonce.parser()).all();
        },
        0);
  }
}
