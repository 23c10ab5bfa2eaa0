package io.parley.app.site.service.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.EntryErasure;
import io.parley.app.site.proto.Relayed;
import io.parley.merkle.Hash;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.internal.Originals;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Forwards one site's erasure requests from headquarters to the other sites that get its streams.
 *
 * <p>Normally headquarters erases its own copy, and {@link ErasureSender} sends that erasure like
 * any other. If the copy has expired, nothing here names the copies at other sites, so the request
 * itself is forwarded:
 *
 * <ol>
 *   <li>{@link ExpiredCopyErasure} commits a scoped erasure. For a key, that holds the whole
 *       request. For an entry, {@link #storeRequest} adds a record.
 *   <li>When a site's next batch reaches the scoped erasure, {@link #forward} rebuilds the request.
 *       It is limited to the streams that the erasing site has sent, that the receiver gets, and in
 *       which entries have expired here.
 *   <li>The receiver erases the copies whose proofs name the erasing site.
 * </ol>
 *
 * <p>Each link gives a copy a new id, so the id is translated. Times and digests stay those of the
 * erasing site.
 */
record RelaySender(Host host) {
  private static final String PREFIX = "relayed/";

  /** Identifies a site's request, however often it is applied. */
  static String requestName(ErasureCell erasure, Provenance.Scope scope) {
    String request = "%s %s %s".formatted(scope.site(), scope.time(), erasure.target().hex());
    return Hash.sha256(request.getBytes(UTF_8)).hex();
  }

  /**
   * Stages what will find an entry's copies at other sites, in the commit of the scoped erasure.
   */
  static void storeRequest(WriteBatch batch, ErasureCell scoped, EntryErasure entry) {
    String name = requestName(scoped, Objects.requireNonNull(scoped.scope()));
    SharedRecords.write(
        batch,
        PREFIX + name,
        EntryErasure.newBuilder()
            .setStream(entry.getStream())
            .setDigest(Wire.bytes(Wire.hash(entry.getDigest())))
            .setSubject(entry.getSubject())
            .setHasIdentity(entry.getHasIdentity())
            .setReachValue(entry.getReachValue())
            .build());
    if (entry.hasCopies()) {
      ErasedContents.keep(batch, name, entry);
    }
  }

  /**
   * The streams in which an erasure must be forwarded to a site.
   *
   * @param received the streams that the site gets
   */
  private List<String> affectedStreams(
      ErasureCell erasure, String receiver, Collection<String> received) {
    Provenance.Scope scope = erasure.scope();
    if (scope == null || scope.site().equals(receiver) || received.isEmpty()) {
      return List.of();
    }
    String erasedStreams = Objects.requireNonNullElse(erasure.stream(), "**");
    return Received.from(host.records(), scope.site()).position().patterns().stream()
        .flatMap(sent -> Patterns.intersection(sent, erasedStreams).stream())
        .flatMap(
            sent ->
                received.stream().flatMap(pattern -> Patterns.intersection(sent, pattern).stream()))
        .filter(pattern -> ExpiredCopyErasure.hasExpiries(host, List.of(pattern)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Empty if the erasure does not concern the site. */
  Optional<Relayed> forward(ErasureCell erasure, String receiver, Collection<String> received) {
    List<String> streams = affectedStreams(erasure, receiver, received);
    if (streams.isEmpty()) {
      return Optional.empty();
    }
    Provenance.Scope scope = Objects.requireNonNull(erasure.scope());
    Relayed.Builder relayed = Relayed.newBuilder().setSite(scope.site()).addAllStreams(streams);
    if (!scope.ofEntry()) {
      return Optional.of(
          relayed.setKey(ErasureSender.ofKey(erasure, streams, scope.time())).build());
    }
    String name = requestName(erasure, scope);
    return host.records()
        .read(PREFIX + name, EntryErasure.parser())
        .latest()
        .filter(request -> !Patterns.anyCovers(erasure.except(), request.getStream()))
        .map(request -> relayed.setEntry(withReceiversId(name, request)).build());
  }

  private EntryErasure withReceiversId(String name, EntryErasure request) {
    Identity copy = Originals.identity(Provenance.HQ, Wire.hash(request.getSubject()));
    EntryErasure.Builder sent =
        request.toBuilder().setSubject(Wire.bytes(copy.hash(request.getStream())));
    ErasedContents.stored(host.records(), name)
        .map(ErasedContents::forCopies)
        .ifPresent(sent::setCopies);
    return sent.build();
  }
}
