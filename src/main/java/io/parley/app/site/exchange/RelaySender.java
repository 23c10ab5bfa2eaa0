package io.parley.app.site.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.EntryErasure;
import io.parley.app.site.proto.Relayed;
import io.parley.merkle.Hash;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.Provenance;
import io.parley.retention.internal.Originals;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Passes a site's erasure on to other sites when headquarters has no copy left that it could erase
 * and name. The record that has a scope then stands for it.
 */
record RelaySender(ExchangeHost host) {
  private static final String PREFIX = "relayed/";

  /** Is the same each time that one erasure is applied. */
  static String name(ErasureCell erasure, Provenance.Scope scope) {
    String request = "%s %s %s".formatted(scope.site(), scope.time(), erasure.target().hex());
    return Hash.sha256(request.getBytes(UTF_8)).hex();
  }

  /** Stages what will find an entry's copies at other sites, in the commit of its record. */
  static void describe(WriteBatch batch, ErasureCell record, EntryErasure entry) {
    String name = name(record, Objects.requireNonNull(record.scope()));
    SharedRecords.write(
        batch,
        PREFIX + name,
        EntryErasure.newBuilder()
            .setStream(entry.getStream())
            .setDigest(Wire.bytes(Wire.hash(entry.getDigest())))
            .setSubject(entry.getSubject())
            .setHasIdentity(entry.getHasIdentity())
            .build());
    if (entry.hasCopies()) {
      ErasedContents.keep(batch, name, entry);
    }
  }

  /**
   * The streams in which an erasure must be passed on to a site; mostly none.
   *
   * @param received the streams that the site gets
   */
  List<String> streams(ErasureCell erasure, String receiver, Collection<String> received) {
    Provenance.Scope scope = erasure.scope();
    if (scope == null || scope.site().equals(receiver) || received.isEmpty()) {
      return List.of();
    }
    String named = Objects.requireNonNullElse(erasure.stream(), "**");
    return Received.from(host.records(), scope.site()).position().patterns().stream()
        .flatMap(sent -> Patterns.intersection(sent, named).stream())
        .flatMap(
            sent -> received.stream().flatMap(one -> Patterns.intersection(sent, one).stream()))
        .filter(one -> Remains.hasExpiries(host, List.of(one)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Empty if the erasure does not concern the site. */
  Optional<Relayed> relay(ErasureCell erasure, String receiver, Collection<String> received) {
    List<String> streams = streams(erasure, receiver, received);
    if (streams.isEmpty()) {
      return Optional.empty();
    }
    Provenance.Scope scope = Objects.requireNonNull(erasure.scope());
    Relayed.Builder relayed = Relayed.newBuilder().setSite(scope.site()).addAllStreams(streams);
    if (!scope.ofEntry()) {
      return Optional.of(
          relayed.setKey(ErasureSender.ofKey(erasure, streams, scope.time())).build());
    }
    String name = name(erasure, scope);
    return host.records()
        .read(PREFIX + name, EntryErasure.parser())
        .latest()
        .filter(notice -> !Patterns.anyCovers(erasure.except(), notice.getStream()))
        .map(notice -> relayed.setEntry(forReceiver(name, notice)).build());
  }

  private EntryErasure forReceiver(String name, EntryErasure notice) {
    Identity copy = Originals.identity(Provenance.HQ, Wire.hash(notice.getSubject()));
    EntryErasure.Builder sent =
        notice.toBuilder().setSubject(Wire.bytes(copy.hash(notice.getStream())));
    ErasedContents.stored(host.records(), name)
        .map(ErasedContents::forCopies)
        .ifPresent(sent::setCopies);
    return sent.build();
  }
}
